"""Classifiers after a signal was planted."""

from quorum.storage.tables import table
from quorum.studies.minority.schemas.minority_shared import PEOPLE, SIGNAL

MINORITY_SIGNAL_RUNS = table(
    "minority_signal_runs", PEOPLE, SIGNAL, "seed int, success float, xi float, delta float, bound float"
)
