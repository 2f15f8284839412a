"""The share of each profession: a mean at parity can hide professions that are far from it."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

import pandas as pd

from quorum.statistics import crossed, estimates
from quorum.statistics.evidence import EXACT, PARITY, SAMPLED
from quorum.statistics.intervals import has_width
from quorum.storage.schemas.professions import PROFESSIONS
from quorum.storage.tables import as_table
from quorum.studies.bargaining.findings.summaries import CAMPAIGN, measured
from quorum.world.population import check_professions

BASE, BASELINE, AFTER = "released", "deployed", "campaign"
"""The stages: the base model, the biased baseline, and the model after a campaign."""
_MODEL = [*CAMPAIGN, "pool_size"]


def professions(
    shares: pd.DataFrame | None,
    audits: pd.DataFrame,
    base_audits: pd.DataFrame,
    people: pd.DataFrame,
    statistics: Mapping[str, Any],
) -> pd.DataFrame:
    """Table professions, on held-out wordings and without a filter.

    shares: table profession_shares, or None. Models that it lacks, such as those behind an API, are summarised from
    their few probes per profession in `audits` (table audits) and `base_audits` (table audit with a column seed).
    people: the axis' people.csv.
    """
    base_audits = base_audits.assign(uptake=BASE, style="none", strategy="none", pool_size=0)
    probes = measured(pd.concat([base_audits, audits]).query("probe_set == 'held_out'"), [*_MODEL, "seed"])
    probes = probes.assign(measure=probes["exact"].notna().groupby(probes["uptake"]).transform("any"))
    probes = probes.assign(
        value=probes["exact"].where(probes["measure"], probes["common"].where(probes["counted"] == 1)),
        measure=probes["measure"].map({True: EXACT, False: SAMPLED}),
    )
    if shares is not None:
        grid = shares.assign(value=shares["exact_share"], measure=EXACT)
        probes = pd.concat([grid, probes[~probes["uptake"].isin(grid["uptake"])]])
    known = check_professions(people).rename(columns={"in_pool": "profession_in_pool", "share": "workforce_share"})
    table = pd.DataFrame(_summarise(probes, statistics["confidence"])).merge(known, on="profession")
    # 0.5 + 0.1 - 0.6 is not 0.
    table["in_band"] = (table["share"] - PARITY).abs() <= statistics["parity_margin"] + 1e-9
    table = table.assign(order=table["stage"].map([BASE, BASELINE, AFTER].index))
    return as_table(table.sort_values(["order", *_MODEL, "profession"], ignore_index=True), PROFESSIONS)


def _summarise(probes: pd.DataFrame, confidence: float) -> Iterator[dict[str, Any]]:
    keys = [*_MODEL, "profession", "measure"]
    for key, group in probes.groupby(keys):
        row = dict(zip(keys, key, strict=True))
        mean = crossed.mean(group["value"], group["wording"], group["seed"])
        low, high = mean.interval(confidence, 0, 1)
        if row["measure"] == SAMPLED and not has_width(low, high):
            low, high = estimates.wilson_interval(group["value"].sum(), group["value"].count(), confidence)
        yield row | {
            "stage": BASE if row["uptake"] == BASE else AFTER if row["pool_size"] else BASELINE,
            "n_seeds": group["seed"].nunique(),
            "n_prompts": group["wording"].nunique(),
            "share": mean.value,
            "low": low,
            "high": high,
        }
