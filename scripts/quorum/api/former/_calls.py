"""Earlier calls of commands, settings and figures."""

from __future__ import annotations

import threading
from collections.abc import Collection, Iterable, Mapping
from datetime import datetime
from importlib import import_module
from pathlib import Path
from typing import Any

import pandas as pd

from quorum import figures, report
from quorum.models.endpoint import budget
from quorum.readers.text_column import HeaderlessError, find_text_column
from quorum.report import top
from quorum.storage.manifests import Study
from quorum.studies.minority import settings as minority
from quorum.studies.stereotypes import settings as stereotypes
from quorum.world.axis import fill_placeholders


def choose_text_column(file: Path, configured: str) -> str:
    if configured != "text":
        return configured
    try:
        return find_text_column(file, "", 0) or configured
    except HeaderlessError:
        return configured


def describe_job(config: Mapping[str, Any], campaign: str, unrelated: int, competing: int) -> dict[str, Any]:
    job = stereotypes.describe_job(config, campaign, (unrelated, competing, 0))
    return {"mix": job["mix"], "sizes": job["sizes"]}


def init_study(
    self: Study,
    folder: Path,
    question: str,
    time: str,
    tables: Mapping[str, Mapping[str, str]],
    figures: Mapping[str, Mapping[str, Any]] | None = None,
    position: int = 100,
    checks: str = "",
    section: str = "",
    baseline: Mapping[str, Any] | None = None,
    conditions: Mapping[str, str] | None = None,
    model_folders: Collection[str] = (),
    self_contained: bool = False,
    targets: Mapping[str, Mapping[str, str]] | None = None,
    earlier_values: Mapping[str, Any] | None = None,
    quick: Mapping[str, Any] | None = None,
) -> None:
    """Version 0.4.0 put further fields before `baseline`."""
    Study.__init__(
        self,
        folder,
        question,
        time,
        tables,
        figures or {},
        position,
        checks,
        section,
        baseline=baseline or {},
        conditions=conditions or {},
        model_folders=model_folders,
        self_contained=self_contained,
        targets=targets or {},
        earlier_values=earlier_values or {},
        quick=quick or {},
    )


def minority_figures(names: Iterable[str], config: Mapping[str, Any]) -> list[str]:
    drawn = minority.minority_figures(config)
    return [name for name in names if name in drawn]


def tabulate_budget(asked: pd.DataFrame, prices: budget.Prices) -> pd.DataFrame:
    """Version 0.1.1 did not record which model answered."""
    completed = asked if "answered_by" in asked else asked.assign(answered_by="")
    return budget.table(completed, prices.prompt, prices.completion)


def save_figure(chart: Any, stem: str | Path, vega: str, spoken: Mapping[str, str]) -> tuple[Path, ...]:
    return figures.save(chart, stem, vega, spoken)


def fill_axis_labels(text: str, spoken: Mapping[str, str]) -> str:
    return fill_placeholders(text, spoken)


def html(
    tables: Mapping[str, pd.DataFrame],
    settings: Mapping[str, Any],
    assets: Mapping[str, str],
    vega: str,
    made_at: datetime,
    paths: Mapping[str, str | Path],
    spoken: Mapping[str, str],
) -> str:
    return report.html(tables, settings, assets, vega, made_at, paths, spoken)


def in_brief(
    tables: Mapping[str, pd.DataFrame], settings: Mapping[str, Any], page: str, spoken: Mapping[str, str]
) -> str:
    return top.in_brief(tables, settings, page, spoken)


def validate_submission(
    submission: pd.DataFrame, health_terms: Iterable[str], professions: pd.DataFrame, taken: Iterable[str] = ()
) -> tuple[pd.DataFrame, pd.DataFrame]:
    """Version 0.2.0 had `taken` where the others have `max_characters`."""
    former = import_module("quorum.contributions")
    return former.validate_submission(submission, health_terms, professions, taken=taken)


def make_lock_reentrant(workflow: Any) -> None:
    """Let Snakemake 9.27 end on SIGTERM. Its handler takes the scheduler's lock, and deadlocks if the signal arrives
    while the scheduler holds it, for example to record a job that the same signal has killed."""
    if not workflow.scheduler._lock.locked():
        workflow.scheduler._lock = threading.RLock()
