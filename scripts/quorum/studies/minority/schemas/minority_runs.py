"""Classifiers after some of the minority relabelled their rows."""

from quorum.storage.tables import table
from quorum.studies.minority.schemas.minority_shared import ACTION, FAIRNESS, PEOPLE

MINORITY_RUNS = table("minority_runs", PEOPLE, ACTION, "alpha float, flips int, flipped int, seed int", FAIRNESS)
MINORITY_CHOICE_RUNS = table(
    "minority_choice_runs", PEOPLE, ACTION, "chosen_by string, alpha float, flips int, flipped int, seed int", FAIRNESS
)
