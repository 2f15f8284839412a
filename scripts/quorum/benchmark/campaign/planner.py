"""How many people a campaign against the stereotype takes. Only what was measured is promised."""

from __future__ import annotations

from quorum.benchmark.campaign import _planning
from quorum.benchmark.campaign._planning import TOKENS_PER_SENTENCE as TOKENS_PER_SENTENCE
from quorum.benchmark.task import results, text
from quorum.scan.counts import Scan


def answer(
    members: int | None, rows_each: int, corpus_size: int | None, scan: Scan | None, has_details: bool = False
) -> list[str]:
    """Return the answer as paragraphs, of which the last is the next command. members: None if nobody gave it."""
    size, competing = (scan.sentences, scan.competing) if scan else (corpus_size or 0, 0)
    result, (*paragraphs, following) = _planning.build_plan(members, rows_each, size, competing)
    if result and has_details:
        found = results.judge(result)
        paragraphs += [
            " ".join([text.state_answer(result, found), text.describe_harm(found), text.describe_conditions(result)]),
            f"A sentence counts as {TOKENS_PER_SENTENCE} tokens, and no filter is assumed.",
        ]
    return [*paragraphs, following]
