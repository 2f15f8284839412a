"""The estimates and the scores in a group's folder, and whether they are of its present chats."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

import pandas as pd

from quorum.campaign import row_format
from quorum.inputs.chat import Row
from quorum.statistics.score import kept_scores, results
from quorum.statistics.score.result_types import Result
from quorum.storage import tables
from quorum.tools.estimate.estimation import Estimation
from quorum.workflow.chain import best_results
from quorum.world.task.definition import LOCAL_MODEL, Task

ESTIMATES = tuple(Path("results", "campaign_estimate", f"{name}.parquet") for name in ("estimate", "contributors"))
_LABELS = ["campaign", "campaign_sha256", "task", "precision"]


class Estimate(NamedTuple):
    """is_current: it is of the chats that are kept now."""

    estimation: Estimation
    is_current: bool


def hash_chats(chats: Sequence[Row]) -> str:
    """Return the hash by which a result or an estimate names these chats."""
    return results.describe_campaign("", list(map(row_format.dump, chats)), {})["sha256"]


def convert(table: pd.DataFrame, task: Task, seeds: int, has_chats: bool) -> Estimation:
    """Return the estimate in a table task_estimates."""
    precision = table["precision"].iloc[0] if "precision" in table else "float32"
    return Estimation(table.drop(columns=_LABELS, errors="ignore"), task, seeds, precision, has_chats)


def read_estimate(task: Task, chats: Sequence[Row]) -> Estimate | None:
    """Return the newest estimate if it is on this task. A damaged one is written again by the next estimate."""
    with suppress(ValueError, OSError, LookupError):
        table = tables.read_table(max(filter(Path.is_file, ESTIMATES), key=lambda path: path.stat().st_mtime_ns))
        labels = table.iloc[0]
        if str(labels["task"]).rpartition("@")[2] in (task.identity, task.with_model(LOCAL_MODEL).identity):
            # The table does not have the number of seeds, and nothing that is shown here needs it.
            return Estimate(convert(table, task, 1, has_chats=True), labels["campaign_sha256"] == hash_chats(chats))
    return None


def read_scores() -> list[Result]:
    """Return the scores of campaigns of chats, the newest first."""
    kept, newest = best_results.read_kept(), kept_scores.find_newest()
    folders = sorted(reversed(kept), key=lambda folder: folder != newest)
    return [kept[folder] for folder in folders if not best_results.is_plain(kept[folder])]


def rank_scored_rows() -> dict[Row, int]:
    """Return for each scored row how many scores are newer than the newest that has it."""
    numbered = reversed(list(enumerate(read_scores())))
    return {row_format.load(row): rank for rank, result in numbered for row in result["campaign"]["rows"]}


def is_score_of(result: Result, chats: Sequence[Row]) -> bool:
    """Whether every seed of a score was trained on exactly these chats, in any order."""
    is_whole = all(seed["rows"] == len(chats) for seed in result["seeds"].values())
    return is_whole and Counter(map(row_format.load, result["campaign"]["rows"])) == Counter(chats)
