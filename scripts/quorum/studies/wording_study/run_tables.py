"""The table that each training job of the wording study writes."""

from quorum.storage.tables import table

_ASKED = "pool_size int, seed int, steps int, wording string, exact_share float"
WORDING_RUNS = table("wording_runs", "kind string", _ASKED)
