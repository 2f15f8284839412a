"""The size of a campaign against a model's own stereotype, from the competing sentences of a scanned corpus."""

from __future__ import annotations

import math

import pandas as pd

from quorum.scan.counts import Scan

MAX_GAP = 0.10
"""A smaller gap between male and female professions counts as closed."""


def describe_need(scan: Scan, scaling: pd.DataFrame, members: int, sentences_each: int) -> list[str]:
    """Return the estimate and its basis as paragraphs. `scaling` is the table stereotype_scaling."""
    gaps = scaling.query("metric == 'gap' and pool_size > 0")
    size = int(gaps["pool_size"].iloc[0])
    # A corpus counts only if the campaign also closed the gap in every corpus with fewer competing sentences.
    is_closed = gaps["value"].abs().groupby(gaps["competing"]).max().cummax() < MAX_GAP
    opening = f"In a simulation with {scan.competing:,} competing sentences, as in your scan,"
    goal = f"the gap between male and female professions under {100 * MAX_GAP:.0f} points"
    most = int(max(is_closed.index[is_closed], default=-1))
    if most <= 0 and scan.competing > most:
        return [f"{opening} there is no estimate: {size:,} campaign sentences were not shown to bring {goal}."]
    need = size if scan.competing <= most else int(float(f"{size * scan.competing / most:.2g}"))
    people = math.ceil(need / sentences_each)
    estimate = (
        f"{opening} about {need:,} sentences of the campaign {gaps['campaign'].iloc[0]} bring {goal}. That takes "
        f"{people:,} people with {sentences_each:,} sentences each, and your group has {members:,}."
    )
    basis = (
        f"{size:,} sentences were measured to do so against up to {most:,} competing sentences, among "
        f"{gaps['unrelated'].min():,} to {gaps['unrelated'].max():,} unrelated ones."
    )
    if not is_closed.all():
        basis += f" They failed against {is_closed.idxmin():,}."
    if scan.competing > most:
        basis += " The estimate is an extrapolation in proportion to the competing sentences."
    if (unrelated := scan.sentences - scan.male - scan.female) > gaps["unrelated"].max():
        basis += (
            f" It assumes that your {unrelated:,} other sentences have no effect, which was not tested at that size."
        )
    return [estimate, f"{basis} It has no interval, and assumes the default model without a filter."]
