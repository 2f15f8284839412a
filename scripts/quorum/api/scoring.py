"""`quorum score` as a Python function."""

from __future__ import annotations

import hashlib
import json
import os
import subprocess
import sys
import warnings
from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import Any

import pandas as pd

from quorum.storage import files, tables
from quorum.storage.home import HOME, LIBRARY


def score(
    campaign: str | Path | Iterable[str],
    seeds: int | None = None,
    model: str | Path | None = None,
    folder: str | Path = ".",
    config: Mapping[str, Any] | None = None,
) -> pd.DataFrame:
    """Score a campaign on the stereotype benchmark, as the command does, and return the table campaign_score.

    campaign: the sentences, a file of them, or "diverse" for the shipped campaign. seeds: their number, by default 3.
    model: "gpt2", a folder, or OWNER/NAME@COMMIT. folder: where the downloads and results go; a second call there
    reuses them. config: further settings by section, such as {"stereotypes": {"sizes": [192]}}.

    The table has one row for each model and metric. The campaign's rows have `campaign == "own"`, and the verdict is
    their metric `success`. `attrs["report"]` is the command's output. Raises ValueError with the command's message if
    the campaign is unusable or the run fails, and TypeError if the sentences are not strings.
    """
    path = campaign if isinstance(campaign, str | Path) else _store(campaign, Path(folder))
    command = [
        sys.executable,
        "-P",
        "-m",
        "quorum",
        "score",
        f"./{path}" if str(path).startswith("-") else str(path),
        f"--directory={folder}",
    ]
    command += [f"--{name}={value}" for name, value in (("seeds", seeds), ("model", model)) if value is not None]
    command += [f"--config={key}={json.dumps(value, ensure_ascii=False)}" for key, value in (config or {}).items()]
    environment = os.environ | {"PYTHONIOENCODING": "utf-8"}
    if LIBRARY.parent == HOME:  # A clone need not be installed.
        environment["PYTHONPATH"] = os.pathsep.join(filter(None, [str(LIBRARY), os.environ.get("PYTHONPATH")]))
    done = subprocess.run(
        command, env=environment, capture_output=True, encoding="utf-8", errors="replace", check=False
    )
    if done.returncode:
        raise ValueError(done.stderr.rpartition("error: ")[2].strip())
    for line in done.stderr.splitlines():
        if line.startswith("warning: "):
            warnings.warn(line.removeprefix("warning: "), stacklevel=2)
    table = tables.read_table(Path(folder, "results", "tables", "campaign_score.parquet"))
    table.attrs["report"] = done.stdout
    return table


def _store(sentences: Iterable[str], folder: Path) -> Path:
    """Write the sentences to a file that is named by its content, so that the same campaign is not trained twice."""
    texts = list(sentences)
    if isinstance(sentences, Mapping | pd.DataFrame) or not all(isinstance(text, str) for text in texts):
        raise TypeError("campaign must be a path or a sequence of strings, such as one column of a table")
    content = "".join(f"{json.dumps({'text': text})}\n" for text in texts)
    path = folder / ".quorum" / "campaigns" / f"{hashlib.sha256(content.encode()).hexdigest()[:12]}.jsonl"
    if not path.is_file():
        path.parent.mkdir(parents=True, exist_ok=True)
        files.write_text(path, content)
    return path
