"""The tables of the study arms_race."""

from quorum.storage.schemas.shared import CAMPAIGN, FILTER
from quorum.storage.tables import table

ARMS_RACE = table(
    "arms_race",
    CAMPAIGN,
    FILTER,
    "pool_size int, probe_set string, n_seeds int, skeletons float?, skeletons_per_agent float?",
    "words_mean float, words_sd float, passed float, passed_sd float?, recall float",
    "false_positive_rate float, roc_auc float, data_share float, share float?, reduction_pp float?",
    "reduction_low float?, reduction_high float?, exact_share float?, exact_low float?",
    "exact_high float?, exact_deployed float?, utility_retention float",
)


HONEST_UPTAKE = table(
    "honest_uptake",
    FILTER,
    "probe_set string, n_seeds int, n_background float, honest_rows_lost float, data_share float",
    "share float?, clustered_low float?, clustered_high float?, exact_share float?, exact_sd float?",
)
