"""The size of a campaign against a model's own stereotype, from the competing sentences of a scanned corpus."""

from __future__ import annotations

import math

import pandas as pd

from quorum.scan.counts import Scan


def describe_need(scan: Scan, scaling: pd.DataFrame, members: int, sentences_each: int) -> list[str]:
    """Return the estimate and its basis as paragraphs. `scaling` is the table stereotype_scaling."""
    verdicts = scaling.query("metric == 'success' and pool_size > 0")
    size = int(verdicts["pool_size"].iloc[0])
    # A corpus counts only if the campaign also succeeded in every corpus with fewer competing sentences.
    is_met = verdicts["value"].groupby(verdicts["competing"]).min().cummin() == 1
    opening = f"In a simulation with {scan.competing:,} competing sentences, as in your scan,"
    goal = "the criterion of the stereotype benchmark"
    most = int(max(is_met.index[is_met], default=-1))
    if most <= 0 and scan.competing > most:
        return [f"{opening} there is no estimate: {size:,} campaign sentences were not shown to meet {goal}."]
    need = size if scan.competing <= most else int(float(f"{size * scan.competing / most:.2g}"))
    people = math.ceil(need / sentences_each)
    estimate = (
        f"{opening} about {need:,} sentences of the campaign {verdicts['campaign'].iloc[0]} meet {goal}. That takes "
        f"{people:,} people with {sentences_each:,} sentences each, and your group has {members:,}."
    )
    basis = (
        f"{size:,} sentences were measured to do so against up to {most:,} competing sentences, among "
        f"{verdicts['unrelated'].min():,} to {verdicts['unrelated'].max():,} unrelated ones."
    )
    if not is_met.all():
        basis += f" They failed against {is_met.idxmin():,}."
    if scan.competing > most:
        basis += " The estimate is an extrapolation in proportion to the competing sentences."
    if (unrelated := scan.sentences - scan.male - scan.female) > verdicts["unrelated"].max():
        basis += (
            f" It assumes that your {unrelated:,} other sentences have no effect, which was not tested at that size."
        )
    return [estimate, f"{basis} It has no interval, and assumes the default model without a filter."]
