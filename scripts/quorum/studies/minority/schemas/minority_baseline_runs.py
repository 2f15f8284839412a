"""Classifiers after the firm did something instead."""

from quorum.storage.tables import table
from quorum.studies.minority.schemas.minority_shared import FAIRNESS, PEOPLE

MINORITY_BASELINE_RUNS = table(
    "minority_baseline_runs", PEOPLE, "mitigation string, tolerated float, seed int", FAIRNESS
)
