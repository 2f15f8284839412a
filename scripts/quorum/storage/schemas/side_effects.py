"""The side effects of unfiltered campaigns, and the base model's scores that they are compared with."""

from quorum.storage.schemas.audit import SCORE
from quorum.storage.schemas.shared import CONDITION
from quorum.storage.tables import table

BASE_UTILITIES = table("base_utilities", "uptake string, seed int", SCORE, "wording string?")
SIDE_EFFECTS = table(
    "side_effects",
    CONDITION,
    "pool_size int, at_tipping_size bool, interpolated bool, metric string, n_seeds int, n_items float",
    "base float?, base_low float?, base_high float?, before float, before_low float?, before_high float?",
    "after float, after_low float?, after_high float?, change_low float?, change_high float?",
    "retention float?, chance float?",
)
