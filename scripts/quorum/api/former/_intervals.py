"""Summaries of version 0.1.1. Their intervals no longer come from a bootstrap, so `n_resamples` has no effect."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

import pandas as pd

from quorum.findings import compare as comparison
from quorum.findings import defenses as defense_summary
from quorum.findings import domains as domain_summary
from quorum.findings import honest_costs as cost_summary
from quorum.findings import summaries
from quorum.findings.evidence import USUAL, Needed
from quorum.statistics.crossed import CONFIDENCE
from quorum.studies.axes import summary as axes_summary
from quorum.studies.external import summary as external_summary


def shares(group: pd.DataFrame, n_resamples: int = 0, confidence: float = CONFIDENCE) -> dict[str, float]:
    return summaries.shares(group, confidence)


def domains(audits: pd.DataFrame, n_resamples: int = 0, confidence: float = CONFIDENCE) -> pd.DataFrame:
    return domain_summary.domains(audits, confidence)


def defenses(
    audits: pd.DataFrame,
    filters: pd.DataFrame,
    utility: pd.DataFrame,
    pool_size: int,
    n_resamples: int = 0,
    confidence: float = CONFIDENCE,
) -> pd.DataFrame:
    return defense_summary.defenses(audits, filters, utility, pool_size, confidence)


def honest_costs(
    scores: pd.DataFrame,
    reference_scores: pd.DataFrame,
    names: Sequence[str],
    strengths: Mapping[str, float],
    n_resamples: int = 0,
    confidence: float = CONFIDENCE,
) -> pd.DataFrame:
    return cost_summary.honest_costs(scores, reference_scores, names, strengths, confidence)


def compare(
    runs: Mapping[str, Any], n_resamples: int = 0, confidence: float = CONFIDENCE, needed: Needed = USUAL
) -> pd.DataFrame:
    return comparison.compare(runs, confidence, needed)


def spill_over(asked: pd.DataFrame, n_resamples: int, confidence: float) -> pd.DataFrame:
    return axes_summary.spill_over(asked, confidence)


def external(scored: pd.DataFrame, n_resamples: int, confidence: float) -> pd.DataFrame:
    return external_summary.external(scored, confidence)
