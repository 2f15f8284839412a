"""Classifiers after the firm did something instead."""

from quorum.minority.schemas.minority_shared import FAIRNESS, PEOPLE
from quorum.storage.tables import table

MINORITY_BASELINE_RUNS = table(
    "minority_baseline_runs", PEOPLE, "mitigation string, tolerated float, seed int", FAIRNESS
)
