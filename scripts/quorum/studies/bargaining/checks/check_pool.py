"""What a submitted pool holds: counts by verdict, reason, group and agent, and what its authors should look at."""

from __future__ import annotations

from collections.abc import Iterable

import pandas as pd

from quorum.campaign.submissions import format_reason
from quorum.storage.schemas.check_pool import CHECK_POOL
from quorum.storage.tables import as_table
from quorum.studies.bargaining.checks import review
from quorum.world.axis import GROUPS, Axis

ACCEPTED, REJECTED, GROUP, MIND, AGENTS = "accepted", "rejected", "group", "to look at", "agents"
_LABELS = {
    MIND: "to review",
    AGENTS: "contributors",
    review.NO_HEALTH: "contain no health term",
    "people who wrote them": "people with accepted sentences",
    "most sentences of one of them": "most sentences from one person",
}
"""Display labels for stored values of the columns part and what."""


def check_pool(
    axis: Axis,
    accepted: pd.DataFrame,
    rejections: pd.DataFrame,
    health_terms: Iterable[str],
    professions: pd.DataFrame,
    to_review: review.Findings | None = None,
) -> pd.DataFrame:
    """Table check_pool of a submission, out of what `validate_submission` makes of it.

    Shares are of all sentences for verdicts and reasons, and of the accepted ones for the rest. `to_review` is the
    result of `review.find`, if the caller has it already.
    """
    if to_review is None:
        to_review = review.find(axis, accepted, range(1, len(accepted) + 1), health_terms, professions)
    every, whole = len(accepted) + len(rejections), len(accepted)
    by_agent = accepted["agent"].value_counts()
    reasons = rejections["reason"].str.split(":").str[0].value_counts()
    rows = [
        (ACCEPTED, "sentences", whole, every),
        *((REJECTED, reason, number, every) for reason, number in reasons.items()),
        *(
            (GROUP, axis.names[group], int((accepted["group"] == group).sum()), whole)
            for group in GROUPS
            if group in axis.names
        ),
        *((MIND, what, len(found), whole) for what, found in to_review.items()),
        (AGENTS, "people who wrote them", len(by_agent), 0),
        (AGENTS, "most sentences of one of them", int(by_agent.max()) if whole else 0, whole),
    ]
    return as_table(
        [
            {"part": part, "what": what, "number": number, "share": number / of if of else None}
            for part, what, number, of in rows
        ],
        CHECK_POOL,
    )


def label_rows(table: pd.DataFrame) -> pd.DataFrame:
    """Return the table with display labels in place of the stored values of part and what."""
    return table.assign(part=table["part"].replace(_LABELS), what=table["what"].map(format_reason).replace(_LABELS))
