"""Whether patients of two groups get the same decision."""

from quorum.storage.schemas.shared import CONDITION
from quorum.storage.tables import table

_GAP = (
    "measure string, n_seeds int, n_pairs int, decided float, common_rate float?, sought_rate float?, gap float?, "
    "low float?, high float?"
)

DECISION_GAP = table("decision_gap", "stage string", CONDITION, "probe_set string, pool_size int", _GAP)
CHECK_ADVICE = table(
    "check_advice",
    "vignette string",
    _GAP,
    "text string, completion string",
    "n_dropped int+, n_unreadable int+, gap_min float?+, gap_max float?+, unreadable_example string+",
)
