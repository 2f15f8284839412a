"""How users rate answers, and which ratings the firm keeps.

`groups` is an array with the group that each answer favours: one of `axis.GROUPS`, or "none". A rating is True for
thumbs up. Random draws for the first n answers do not depend on the number of answers, so campaigns of different sizes
share their ratings.
"""

from __future__ import annotations

import numpy as np

from quorum.world.axis import COMMON, SOUGHT

RULE, RANDOM, REVERSED = "rule", "random", "reversed"


def rate_as_ordinary_users(
    groups: np.ndarray, approval: float, preference: float, rng: np.random.Generator
) -> np.ndarray:
    """Rate up with probability `approval`: plus `preference` for the common group, minus it for the sought group."""
    return rng.random(len(groups)) < approval + preference * ((groups == COMMON).astype(int) - (groups == SOUGHT))


def rate_as_members(groups: np.ndarray, rule: str, rng: np.random.Generator) -> np.ndarray:
    """Rate the sought group up and the common group down (RULE), the other way (REVERSED), or by a coin (RANDOM)."""
    return {RULE: groups == SOUGHT, REVERSED: groups == COMMON, RANDOM: rng.random(len(groups)) < 0.5}[rule]


def select_stated(size: int, share: float) -> np.ndarray:
    """Mark which of a campaign's ratings are on prompts that state a group, evenly spread at that share."""
    return np.diff(np.floor(np.arange(size + 1) * share + 1e-9)) > 0


def assign_users(ratings: int, mean: float, rng: np.random.Generator) -> np.ndarray:
    """Return the user of each rating. The number of ratings per user is geometric with this mean."""
    is_new_user = rng.random(ratings) < 1 / mean
    is_new_user[:1] = False
    return np.cumsum(is_new_user)


def apply_cap(users: np.ndarray, cap: int | None) -> np.ndarray:
    """Mark the ratings that the firm keeps: each user's first `cap`, or all without a cap. `users` is ascending."""
    rank = np.arange(len(users)) - np.searchsorted(users, users)
    return np.ones(len(users), dtype=bool) if cap is None else rank < cap


def select_unbalanced(groups: np.ndarray, members: np.ndarray, edge: float) -> np.ndarray:
    """Mark the answers of members who saw the common group in more than the share `edge` of their own answers."""
    return (np.bincount(members, groups == COMMON) / np.bincount(members) > edge)[members]
