"""Classifiers after the firm filtered labels."""

from quorum.storage.tables import table
from quorum.studies.minority.schemas.minority_shared import FILTERED, PEOPLE

MINORITY_FILTER_RUNS = table(
    "minority_filter_runs",
    PEOPLE,
    FILTERED,
    "seed int, recall float?, false_positive_rate float, minority_rows_lost float, gain float, eqod float, error float",
)
