"""The tables that the training jobs of the ratings study write."""

from quorum.storage.tables import table

CONDITION = "condition string, method string, ordinary_ratings int, learning_rate float"
_MEASURED = "member_ratings int, seed int, metric string, wording string, value float?"

RATING_RUNS = table("rating_runs", CONDITION, "is_sweep bool", _MEASURED)
RATING_ROUND_RUNS = table("rating_round_runs", "policy string, round int", _MEASURED)
