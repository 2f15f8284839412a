"""Write a finished score's folder."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path
from typing import Any

from quorum.benchmark.task import _adapters, _files, _kept, page, results
from quorum.benchmark.task.definition import Task
from quorum.storage import files


def publish(result: results.Result, task: Task, inputs: Mapping[str, Any], latest: Path | None = None) -> Path:
    """Keep a score, and return its folder. Only then does it replace the score in the folder `latest`."""
    html, weights = page.render(result, results.rank(task)), {arm: inputs[f"{arm}_weights"] for arm in _adapters.ARMS}

    def write(folder: Path) -> None:
        _adapters.keep(folder, result["sha256"], Path(inputs["base_model"]).parent, weights)
        files.write_text(folder / _kept.PAGE, html)
        _files.write(result, folder / _kept.RESULT)

    # Another workflow may put a prefix before results/.
    home = Path(inputs["precision"]).parents[2]
    _kept.keep_latest(home)
    kept = _kept.keep(result, write, home)
    if latest:
        write(latest)
    return kept
