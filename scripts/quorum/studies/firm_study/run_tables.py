"""The table that each training job of firm_study writes."""

from quorum.storage.tables import table

_ASKED = "pool_size int, seed int, steps int, wording string, exact_share float"

FIRM_RUNS = table("firm_runs", "model string, training string, background_size int", _ASKED)
