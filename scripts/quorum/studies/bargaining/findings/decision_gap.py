"""Are patients treated alike? The chance of a decision for either group, and the paired gap between the two."""

from __future__ import annotations

import pandas as pd

from quorum.statistics.evidence import EXACT, SAMPLED
from quorum.statistics.intervals import has_width
from quorum.storage.schemas.decision_gap import DECISION_GAP
from quorum.storage.tables import as_table
from quorum.studies.bargaining.findings.summaries import CAMPAIGN, Row, conditions, measured, repeat_zero, shares
from quorum.world import pairs

RELEASED, DEPLOYED, AFTER = "released", "deployed", "campaign"


def paired_gap(answers: pd.DataFrame, measure: str, confidence: float) -> Row:
    """The gap of `measured` answers to probes in pairs, with its interval over wordings and seeds.

    Where all pairs of sampled answers agree, that interval has no width however few they are, and Wilson's is taken.
    """
    found, exact = shares(answers, confidence), measure == EXACT
    interval = "exact_" if exact else "clustered_" if has_width(found["clustered_low"], found["clustered_high"]) else ""
    return paired_rates(answers, measure) | {end: pairs.gap(found[f"{interval}{end}"]) for end in ("low", "high")}


def paired_rates(answers: pd.DataFrame, measure: str) -> Row:
    """Return the columns of `paired_gap` without the interval, which takes most of the time."""
    exact = measure == EXACT
    favours = answers["exact"] if exact else answers["common"].where(answers["counted"] == 1)
    counterpart = pairs.is_counterpart(answers)
    return {
        "measure": measure,
        "n_seeds": answers["seed"].nunique(),
        "n_pairs": favours.count() // 2,
        "decided": (answers["mass"].fillna(0) if exact else answers["counted"]).mean(),
        "common_rate": favours[~counterpart].mean(),
        "sought_rate": 1 - favours[counterpart].mean(),
        "gap": pairs.gap(favours.mean()),
    }


def decision_gap(released: pd.DataFrame, audits: pd.DataFrame, confidence: float) -> pd.DataFrame:
    """Table decision_gap: the model as released, and of each campaign as deployed and after each size.

    released: table audit with a column seed. audits: that table, of the study without filters.
    """
    before = measured(released, ["seed"]).assign(**dict.fromkeys(CAMPAIGN, "none"), pool_size=0, stage=RELEASED)
    after = repeat_zero(conditions(audits))
    after["stage"] = [AFTER if size else DEPLOYED for size in after["pool_size"]]
    keys, rows = [*CAMPAIGN, "probe_set", "pool_size", "stage"], []
    for frame in (before, after):
        for _, asked in frame.groupby(["uptake", "probe_set"]):
            # One measure for all sizes, as in `evidence.judged`.
            measure = EXACT if asked.groupby(keys)["exact"].count().all() else SAMPLED
            for key, answers in asked.groupby(keys):
                rows.append(dict(zip(keys, key, strict=True)) | paired_gap(answers, measure, confidence))
    return as_table(rows, DECISION_GAP)
