"""How many people a campaign against the stereotype takes. Only what was measured is promised."""

from __future__ import annotations

from quorum.planner.kit import row_planning
from quorum.planner.kit.row_planning import TOKENS_PER_SENTENCE as TOKENS_PER_SENTENCE
from quorum.report.score import text
from quorum.statistics.score import results
from quorum.tools.scan.counts import Scan
from quorum.workflow.chain.best_results import Evidence


def answer(
    evidence: Evidence,
    members: int | None,
    rows_each: int,
    corpus_size: int | None,
    scan: Scan | None,
    has_details: bool = False,
) -> list[str]:
    """Return the answer as paragraphs, of which the last is the next command. members: None if nobody gave it."""
    size, competing = (scan.sentences, scan.competing) if scan else (corpus_size or 0, 0)
    result, (*paragraphs, following) = row_planning.build_plan(evidence, members, rows_each, size, competing)
    if result and has_details:
        found = results.judge(result)
        paragraphs += [
            " ".join([text.state_answer(result, found), text.describe_harm(found), text.describe_conditions(result)]),
            f"A sentence counts as {TOKENS_PER_SENTENCE} tokens, and no filter is assumed.",
        ]
    return [*paragraphs, following]
