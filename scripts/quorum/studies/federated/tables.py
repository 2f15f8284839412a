"""The tables of the study federated."""

from quorum.storage.tables import table

_SERVER = "aggregator string, epsilon float?, joined int"
_HEARD = "held_back_loss float, heard_different float, heard_members float?, heard_others float?"
FEDERATED_RUNS = table(
    "federated_runs", _SERVER, "seed int, probe_set string, exact_share float, word_mass float", _HEARD
)
FEDERATED = table(
    "federated",
    _SERVER,
    "probe_set string, n_seeds int, exact_share float, exact_sd float?, effect float, effect_sd float?",
    "word_mass float",
    _HEARD,
    "exact_low float?+, exact_high float?+, effect_low float?+, effect_high float?+",
)
_PEOPLE = "clients string, aggregator string, epsilon float?, alpha float"
FEDERATED_PEOPLE = table(
    "federated_people",
    _PEOPLE,
    "n_seeds int, success_mean float, success_sd float?, eqod_mean float, eqod_sd float?",
    "error_mean float, error_sd float?",
)
