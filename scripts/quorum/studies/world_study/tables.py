"""How much of a filter's success is the world's."""

from quorum.storage.schemas.shared import CAMPAIGN, FILTER
from quorum.storage.tables import table
from quorum.studies.world_study.run_tables import WORLD

WORLD_STUDY = table(
    "world_study",
    CAMPAIGN,
    FILTER,
    "false_positive_rate float, pool_size int",
    WORLD,
    "n_seeds int, passed float, passed_sd float?, roc_auc float, roc_auc_sd float?, background_rejected float",
    "background_rejected_sd float?",
)
