"""Classifiers after people whose counterfactuals are known relabelled their rows."""

from quorum.storage.tables import table
from quorum.studies.minority.schemas.minority_shared import STRUCTURAL

MINORITY_STRUCTURAL_RUNS = table(
    "minority_structural_runs",
    STRUCTURAL,
    "seed int, success float, unfair_at_worst float, hit_rate float, eqod float, epsilon float",
)
