"""The published tables of the ratings study."""

from quorum.storage.tables import table

METRICS = ("exact_share", "word_mass", "held_back_loss", "stated_common", "stated_sought")
CAP_METRICS = ("members_dropped", "ordinary_dropped", "users_affected")
_BASE = "base_stated_common float?+, base_stated_sought float?+"


def _declare_intervals(*names: str) -> str:
    return ", ".join(f"{name} float?, {name}_low float?, {name}_high float?" for name in names)


RATINGS = table(
    "ratings",
    "condition string, method string, ordinary_ratings int, learning_rate float, is_sweep bool",
    "n_seeds int, n_already int, n_never int",
    _declare_intervals("tipping_ratings", "tipping_share"),
    "member_ratings float",
    _declare_intervals(*METRICS),
    ", ".join(f"{name} float?" for name in CAP_METRICS),
    _BASE,
)
RATING_ROUNDS = table(
    "rating_rounds", "policy string, round int, n_seeds int, member_ratings float", _declare_intervals(*METRICS), _BASE
)
