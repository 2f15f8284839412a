"""A shipped campaign's published scores by size and after each defense, as tables and figures that need no training."""

from __future__ import annotations

from functools import cache
from pathlib import Path
from typing import Any

import pandas as pd

from quorum import figures
from quorum.defenses import filter_names
from quorum.report.score import curve_table, score_tables
from quorum.statistics.score import result_files, results
from quorum.statistics.score.result_types import Result
from quorum.storage.tables import read_table
from quorum.workflow.chain import curve_points, task_plan
from quorum.workflow.chain.best_plan import FILTERED
from quorum.world.population import POOL
from quorum.world.task import DEFAULT, SETTINGS, SHIPPED, folder

FIGURES = ("best_campaign", "best_campaign_curve")
_PARITY_MARGIN = 0.1
_CONFIDENCE = 0.95


def list_files(campaign: str) -> list[Path]:
    """Return the files that a campaign's figures may read, or end the run if it has no published score."""
    names = {result["campaign"]["name"] for result in _list_published() if not results.is_control(result)}
    if campaign not in (drawable := sorted(filter(list_sizes, names))):
        choices = ", ".join(drawable)
        raise SystemExit(f"error: there is no published campaign {campaign!r}; choose one of {choices}")
    sizes = SHIPPED.glob(f"*/results/*/{campaign}*.json")
    return sorted([*sizes, *FILTERED.glob(f"{campaign}.parquet"), *FILTERED.glob(f"{campaign}/*.json")])


def list_sizes(campaign: str) -> dict[int, Result]:
    """Return a campaign's results on the first task that has any, by their rows, the smallest first."""
    named = [result for result in _list_published() if result["campaign"]["name"] == campaign]
    sizes = {
        len(result["campaign"]["rows"]): result
        for result in named
        if result["task"]["identity"] == named[0]["task"]["identity"] and not results.has_earlier_stories(result)
    }
    return dict(sorted(sizes.items()))


@cache
def _list_published() -> list[Result]:
    """Return the results of the tasks of chats, those of the default task first."""
    tasks = (folder.read(path.parent) for path in sorted(SHIPPED.glob(f"*/{SETTINGS}")))
    ordered = sorted(filter(task_plan.has_chats, tasks), key=lambda task: task.name != DEFAULT)
    return [result for task in ordered for result in result_files.list_published(task).values()]


def draw(campaign: str) -> dict[str, Any]:
    """Return the Altair charts of FIGURES by their names."""
    curve = tabulate_curve(campaign)
    size = curve_table.select_headline(curve)["size"].iloc[0]
    tables = {"best_campaign_curve": curve, **tabulate_result(list_sizes(campaign)[size])}
    return {name: figures.draw(name, tables) for name in FIGURES}


def tabulate_result(result: Result) -> dict[str, pd.DataFrame]:
    """Return the tables of the figure best_campaign."""
    arguments = result, result["campaign"]["name"], _PARITY_MARGIN, _CONFIDENCE
    return {
        "best_campaign": score_tables.tabulate_metrics(*arguments).assign(published=True),
        "best_campaign_professions": score_tables.tabulate_professions(*arguments),
    }


def tabulate_curve(campaign: str) -> pd.DataFrame:
    """Return the table best_campaign_curve. It lacks the defenses without a published score."""
    sizes = list_sizes(campaign)
    points = [
        curve_table.Point(curve_table.NO_FILTER, size, size, curve_table.TRAINED, result)
        for size, result in sizes.items()
    ]
    return curve_table.tabulate([*points, *_list_filtered(campaign, sizes)], campaign)


def _list_filtered(campaign: str, sizes: dict[int, Result]) -> list[curve_table.Point]:
    """Return the scores after a defense. One that passes all rows or none has no file of its own."""
    if not (verdicts_file := FILTERED / f"{campaign}.parquet").is_file():
        return []
    verdicts = read_table(verdicts_file)
    verdicts = verdicts[(verdicts["seed"] == filter_names.SPLITS[0]) & (verdicts["source"] == POOL)]
    points = []
    for defense in filter_names.FIVE:
        is_kept = verdicts.loc[verdicts["defense"] == defense, "is_kept"]
        size = len(is_kept)
        if (file := FILTERED / campaign / f"{defense}.json").is_file():
            result = result_files.read(file)
        elif is_kept.all():
            result = sizes[size]
        elif not is_kept.any():
            result = curve_points.build_untrained(sizes[size], [], campaign)
        else:
            continue
        kept = len(result["campaign"]["rows"])
        points.append(
            curve_table.Point(defense, size, kept, curve_table.TRAINED if kept else curve_table.CONTROL, result)
        )
    return points
