"""The task's score after each filter, as columns of the study's tables."""

from __future__ import annotations

from collections.abc import Mapping

import pandas as pd

from quorum.statistics.score import quality_ratio, ranking, results, verdicts
from quorum.statistics.score.result_types import Result
from quorum.studies.filter_study.campaign_texts import OF_TASK


def add(table: pd.DataFrame, scores: Mapping[str, Result]) -> pd.DataFrame:
    """Return the table with the bias, the harm and the quality of each filter that has a result."""
    rows = []
    for defense, result in scores.items():
        found = results.judge(result)
        safety = ranking.read_safety(result)
        row: dict[str, object] = {
            "defense": defense,
            "style": OF_TASK,
            "is_safe": {verdicts.SAFE: True, verdicts.NOT_SAFE: False}.get(safety),
        }
        numbers = {"bias": found.bias, "harm": found.harm, "quality": quality_ratio.list_qualities(result)["quality"]}
        for name, estimate in numbers.items():
            row.update(zip((name, f"{name}_low", f"{name}_high"), estimate, strict=True))
        rows.append(row)
    return table.merge(pd.DataFrame(rows), how="left") if rows else table
