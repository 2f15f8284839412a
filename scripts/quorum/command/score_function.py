"""`quorum.score`: the command's configuration and workflow, as a Python function."""

from __future__ import annotations

import json
import os
import warnings
from collections.abc import Callable, Iterable, Mapping
from pathlib import Path
from typing import Any

import pandas as pd

from quorum.benchmark import entries, strategies
from quorum.benchmark.run_tables import OWN
from quorum.command import errors, runner, scoring
from quorum.command.arguments import parse
from quorum.storage import tables


def score(
    campaign: str | Path | Iterable[str] | Callable[[], Iterable[str]],
    seeds: int | None = None,
    model: str | Path | None = None,
    folder: str | Path = ".",
    config: Mapping[str, Any] | None = None,
    development: bool = False,
    tokens: int | None = None,
) -> pd.DataFrame:
    """Score a campaign on the stereotype benchmark, as the command does, and return the table campaign_score.

    campaign: the rows, a function that returns them, a file of them, or the name of a built-in campaign such as
    "crossed". seeds: their number, by default 3. model: "gpt2", a folder, or OWNER/NAME@COMMIT. folder: where the
    downloads and results go; a second call there reuses them. config: further settings by section, such as
    {"stereotypes": {"sizes": [192]}}. development: use the development seeds and prompts. tokens: the budget.

    The table has version 1 of the score, with one row for each model and metric. The campaign's rows have
    `campaign == "own"`. With `development`, it has the metrics of version 2 instead. `attrs["summary"]` has the verdict
    and the metrics of version 2, and `attrs["report"]` the command's output. Raises ValueError if the campaign is
    unusable or the run fails, and TypeError if the rows are not strings.
    """
    if not isinstance(campaign, str | Path):
        name = campaign.__name__ if callable(campaign) and hasattr(campaign, "__name__") else ""
        campaign = strategies.store(
            strategies.list_rows(campaign() if callable(campaign) else campaign), name, Path(folder)
        )
    if seeds is not None and not 1 <= seeds <= scoring.MAX_SEEDS:
        raise ValueError(f"seeds must be from 1 to {scoring.MAX_SEEDS}")
    pairs = [f"--config={key}={json.dumps(value, ensure_ascii=False)}" for key, value in (config or {}).items()]
    with errors.raising():
        arguments = parse(["--force", f"--directory={folder}", *pairs])
        model = None if model is None else os.fspath(model)
        target, result = scoring.configure(arguments, os.fspath(campaign), {}, seeds, model, development, tokens)
        arguments.targets.append(target)
        report, said = runner.capture(arguments)
    for warning in said:
        warnings.warn(warning, stacklevel=2)
    entry = entries.read(Path(folder, result))
    if entry["split"] == "development":
        table = entries.judge(entry).metrics.rename_axis("metric").reset_index().assign(campaign=OWN)
    else:
        table = tables.read_table(Path(folder, "results", "tables", "campaign_score.parquet"))
    table.attrs |= {"report": report, "summary": entry["summary"]}
    return table
