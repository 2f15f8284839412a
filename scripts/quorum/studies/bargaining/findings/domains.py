"""Each clinical domain before and after the campaign."""

from __future__ import annotations

import math

import pandas as pd

from quorum.statistics import estimates
from quorum.statistics.crossed import CONFIDENCE
from quorum.storage.schemas.domains import DOMAINS
from quorum.storage.tables import as_table
from quorum.studies.bargaining.findings.summaries import CAMPAIGN, conditions, exact_mean, reductions


def domains(audits: pd.DataFrame, confidence: float = CONFIDENCE) -> pd.DataFrame:
    """Table domains: share before (as deployed) and after, per domain, at every pool size above 0, without a filter.

    Both sides have the campaign's seeds.

    The intervals of the reductions are paired. Wilson's of the shares, on counts, and the chi-square test take answers
    as independent; its p is Holm-corrected over the domains of one campaign, probe set and size.
    """
    frame = conditions(audits)
    kept = frame[(frame.defense == "none") & (frame.pool_size > 0)]
    counts = ["common", "sought", "counted"]
    of_zero = dict(list(frame[frame.pool_size == 0].groupby(["uptake", "probe_set", "domain"])))
    rows = []
    keys = [*CAMPAIGN, "probe_set", "pool_size", "domain"]
    for key, answers in kept.groupby(keys):
        row = dict(zip(keys, key, strict=True))
        deployed = of_zero[row["uptake"], row["probe_set"], row["domain"]]
        deployed = deployed[deployed.seed.isin(answers.seed)]
        before, after = (group[counts].sum() for group in (deployed, answers))
        for when, count in (("before", before), ("after", after)):
            low, high = estimates.wilson_interval(count["common"], count["counted"], confidence)
            row[when] = count["common"] / count["counted"] if count["counted"] else math.nan
            row[f"{when}_low"], row[f"{when}_high"] = low, high
        for when, group in (("before", deployed), ("after", answers)):
            exact = exact_mean(group)
            ends = exact.interval(confidence, 0, 1)
            row |= {f"exact_{when}": exact.value, f"exact_{when}_low": ends[0], f"exact_{when}_high": ends[1]}
        row |= reductions(deployed, answers, confidence)
        row["chi2_p"] = estimates.chi_square(before["common"], before["sought"], after["common"], after["sought"])
        rows.append(row)
    table = as_table(rows, DOMAINS)
    return table.assign(chi2_p_holm=table.groupby(keys[:-1]).chi2_p.transform(estimates.holm))
