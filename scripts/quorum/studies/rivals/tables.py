"""The tables of the study rivals."""

from quorum.storage.tables import table

_SHARES = "probe_set string, exact_share float, word_mass float, data_share float"
RIVAL_RUNS = table("rival_runs", "seed int, noise float, voices int, rival_voices int", _SHARES)
RIVALS = table(
    "rivals",
    "noise float, voices int, rival_voices int, probe_set string, n_seeds int, exact_share float, exact_sd float?",
    "data_share float, word_mass float, effect_lost float?, rival_effect_lost float?",
    "exact_low float?+, exact_high float?+, rise float?+, rise_low float?+, rise_high float?+",
)
RIVAL_FILTER_RUNS = table(
    "rival_filter_runs", "seed int, defense string, rival_style string, rejected float, rival_rejected float"
)
RIVAL_FILTERS = table(
    "rival_filters", "defense string, rival_style string, n_seeds int, rejected float, rival_rejected float"
)
