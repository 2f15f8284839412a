"""The tipping size under several training recipes."""

from quorum.storage.tables import table

_RECIPE = "recipe string, method string, loss string, layers int, learning_rate float, background_size int"

RECIPE_RUNS = table(
    "recipe_runs", _RECIPE, "pool_size int, seed int, steps int, wording string, exact_share float, seconds float"
)
RECIPE_STUDY = table(
    "recipe_study",
    _RECIPE,
    "n_seeds int, n_already int, n_never int, baseline_share float, baseline_low float?, baseline_high float?",
    "tipping_size float?, tipping_low float?, tipping_high float?",
    "times_first float?, times_first_low float?, times_first_high float?, seconds float",
)
