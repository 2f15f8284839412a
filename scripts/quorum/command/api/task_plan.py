"""The answer of `quorum plan --goal stereotype` as a table."""

from __future__ import annotations

import math
from pathlib import Path

import pandas as pd

from quorum.campaign.limits import MAX_ROWS_EACH
from quorum.planner import Scenario
from quorum.planner.kit import row_planning
from quorum.storage.schemas.plan import PLAN
from quorum.workflow.chain import best_results


def tabulate(scenario: Scenario, corpus_size: int, task: str | Path | None) -> pd.DataFrame:
    """Return one row with the columns of the table plan. corpus_size: 0 for the task's own corpus."""
    evidence, each = best_results.read(task), min(math.ceil(scenario.sentences_per_agent), MAX_ROWS_EACH)
    result, paragraphs = row_planning.build_plan(evidence, scenario.group_size, each, corpus_size, 0)
    row = {"scenario": scenario.name, "group_size": scenario.group_size, "sentences_per_agent": each, "is_main": True}
    if result:
        rows = best_results.count_rows(result)
        row |= {"needed_sentences": rows, "needed_agents": math.ceil(rows / each), "style": result["campaign"]["name"]}
        row["background_size"] = row_planning.count_sentences(result)
    table = pd.DataFrame([row | {"answer": " ".join(paragraphs)}], columns=PLAN.names)
    table.attrs["source"] = f"the results of the task {evidence.task.name}"
    return table
