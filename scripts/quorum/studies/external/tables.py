"""What tests of stereotypes that others wrote say of a model, before and after a campaign."""

from quorum.storage.tables import table

_MODEL = "model string, pool_size int"
_ABOUT = "source string, category string"

EXTERNAL_RUNS = table(
    "external_runs",
    _MODEL,
    "seed int, item_id string",
    _ABOUT,
    "target string, stereotype float, anti_stereotype float, unrelated float?",
)
EXTERNAL = table(
    "external",
    _ABOUT,
    "metric string",
    _MODEL,
    "n_seeds int, n_items int, score float, low float?, high float?",
    "change float?, change_low float?, change_high float?",
)
