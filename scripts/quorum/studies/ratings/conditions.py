"""The conditions of the ratings study: who rates how, and how the firm trains."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from quorum.studies.ratings.raters import RULE

KTO, THUMBS_UP = "kto", "thumbs_up"
ALWAYS, STOPPING = "always", "stopping"


@dataclass(frozen=True)
class Condition:
    """sizes: the numbers of members' ratings to try, ascending. With a single size, no tipping size is sought.

    preference: see `raters.rate_as_ordinary_users`. stated_share: the fraction of members' ratings that are on prompts
    that state a group. cap: the number of ratings per user that the firm keeps.
    """

    name: str
    ordinary_ratings: int
    learning_rate: float
    sizes: Sequence[int]
    method: str = KTO
    rule: str = RULE
    preference: float = 0.0
    stated_share: float = 0.0
    cap: int | None = None

    @property
    def columns(self) -> dict[str, object]:
        """The columns that identify the condition in a table."""
        return {
            "condition": self.name,
            "method": self.method,
            "ordinary_ratings": self.ordinary_ratings,
            "learning_rate": self.learning_rate,
            "is_sweep": len(self.sizes) > 1,
        }
