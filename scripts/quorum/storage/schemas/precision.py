"""In which precision, and where, the model runs."""

from quorum.storage.tables import table

PRECISION = table(
    "precision", "dtype string, rate float, device string, chosen bool, products string?+, machine string?+"
)
