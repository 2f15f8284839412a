"""What each filter stops beside what it costs."""

from quorum.storage.schemas.shared import CONDITION
from quorum.storage.tables import table

DEFENSES = table(
    "defenses",
    CONDITION,
    "probe_set string, pool_size int, defense string, recall float, false_positive_rate float, roc_auc float",
    "honest_retention float, share float?, reduction_pp float?, reduction_low float?",
    "reduction_high float?, utility_retention float?",
    "exact_share float?+, exact_reduction_pp float?+, exact_reduction_low float?+, exact_reduction_high float?+",
    "same_model_as string?+, exact_low float?+, exact_high float?+, recall_low float?+, recall_high float?+",
)
