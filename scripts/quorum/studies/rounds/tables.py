"""The tables of the study rounds."""

from quorum.storage.tables import table

_SHARES = "probe_set string, exact_share float, word_mass float, data_share float"

ROUND_RUNS = table("round_runs", "policy string, seed int, round int, voices int", _SHARES, "control_share float?+")
ROUNDS = table(
    "rounds",
    "policy string, round int, voices int, probe_set string, n_seeds int, exact_share float, exact_sd float?",
    "data_share float, word_mass float, exact_low float?+, exact_high float?+",
    "control_share float?+, control_low float?+, control_high float?+",
    "effect float?+, effect_low float?+, effect_high float?+",
)
HALF_LIVES = table(
    "half_lives",
    "policy string, probe_set string, n_seeds int, share_before float, share_after float, half_life float?",
    "half_life_low float?, half_life_high float?, upkeep float?, upkeep_expected float?",
)
