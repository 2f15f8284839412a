"""The controls' recorded gradients: one ZIP archive for each task, precision and seed, within a limit on disk."""

from __future__ import annotations

import json
import math
import zipfile
import zlib
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import numpy as np

from quorum.benchmark.task.definition import Task
from quorum.models import _size
from quorum.report import forecast
from quorum.storage import files

FOLDER = Path(".quorum", "gradients")
FORMAT = 1
MAX_BYTES = 4 * 10**9
MISSING = "no gradients are kept yet"
_CONTROL = "control.json"
_MEASURING_SECONDS = 90.0


def locate(home: Path, task: Task, precision: str, seed: int) -> Path:
    """Return the path of a control's archive. home: the working folder."""
    return home / FOLDER / f"{task.identity}_{precision}_seed{seed}.zip"


def list_archives(home: Path) -> list[Path]:
    """Return the archives, the most recently used first."""
    return sorted((home / FOLDER).glob("*.zip"), key=lambda path: -path.stat().st_mtime_ns)


def estimate_bytes(task: Task, model_folder: Path) -> int:
    """Return the size of one archive. The model need not have been downloaded."""
    size, training, corpus = _size.find(model_folder) or _size.DEFAULT, task.content["training"], task.content["corpus"]
    steps = training.get("steps") or math.ceil(
        (corpus["passages"] + corpus.get("competing", 0)) / training["batch_size"]
    )
    widths = 3 * size.width + size.keys
    if training["matrices"] == "all":
        widths = 9 * size.width + 2 * size.keys + 3 * size.inner
    return int(_size.FLOAT_BYTES * steps * training["rank"] * size.layers * widths)


def estimate_seconds(content: Mapping[str, Any]) -> float:
    """Return the reference seconds of training and measuring one control."""
    return forecast.estimate_trial(content, 0) + _MEASURING_SECONDS


def announce(reason: str, task: Task, model_folder: Path, seed: int) -> str:
    """Return why a control is trained, and what that costs."""
    seconds = forecast.scale(
        estimate_seconds(task.content), forecast.count_parameters(model_folder), forecast.measure_rate()
    )
    return (
        f"{reason}, so the control of seed {seed} is trained first. "
        f"That takes about {math.ceil(seconds / 60):,} min on one core of this CPU, and "
        f"{format_bytes(estimate_bytes(task, model_folder))} in {FOLDER}. Later estimates reuse the gradients."
    )


def format_bytes(count: float) -> str:
    """Return a size in GB, or in MB if it is small."""
    return f"{count / 1e9:,.1f} GB" if count >= 10**9 else f"{math.ceil(count / 1e6)} MB"


def require_room(task: Task, model_folder: Path, seeds: int) -> None:
    """Raise ValueError unless the archives of so many seeds fit together. Otherwise each would evict another."""
    size = estimate_bytes(task, model_folder)
    if seeds * size > MAX_BYTES:
        remedy = f"lower the seeds to {MAX_BYTES // size}" if size <= MAX_BYTES else "score on the development data"
        raise ValueError(
            f"an estimate keeps {format_bytes(size)} of gradients for each seed of the task {task.name}, and the limit "
            f"for all is {format_bytes(MAX_BYTES)}; {remedy}"
        )


def evict(home: Path, needed: int) -> None:
    """Delete the least recently used archives, until so many more bytes fit."""
    with files.locked(home / FOLDER):
        for path in list_archives(home):
            needed += path.stat().st_size
            if needed > MAX_BYTES:
                path.unlink()


def write_gradient(archive: zipfile.ZipFile, step: int, values: np.ndarray) -> None:
    """Add one step's gradient."""
    with archive.open(f"{step}.npy", "w", force_zip64=True) as file:
        np.save(file, values)


def read_gradient(archive: zipfile.ZipFile, step: int) -> np.ndarray:
    """Return one step's gradient."""
    with archive.open(f"{step}.npy") as file:
        return np.load(file)


def write_control(archive: zipfile.ZipFile, identity: Mapping[str, Any], control: Mapping[str, Any]) -> None:
    """Complete an archive with the control's measurements. identity: all that the gradients depend on."""
    archive.writestr(_CONTROL, json.dumps({"format": FORMAT, "identity": identity, "control": control}))


def read_control(path: Path, identity: Mapping[str, Any]) -> dict[str, Any]:
    """Return what `write_control` stored. Raises ValueError with the reason if the archive cannot be used."""
    try:
        with zipfile.ZipFile(path) as archive:
            stored = json.loads(archive.read(_CONTROL))
            is_current = (stored["format"], stored["identity"]) == (FORMAT, identity)
            expected = {_CONTROL, *(f"{step}.npy" for step in range(len(stored["control"]["tokens"])))}
            if is_current and (set(archive.namelist()) != expected or archive.testzip()):
                raise zipfile.BadZipFile
    except FileNotFoundError:
        raise ValueError(MISSING) from None
    except (OSError, EOFError, ValueError, KeyError, TypeError, RuntimeError, zipfile.BadZipFile, zlib.error):
        raise ValueError(f"the gradients in {path} are damaged") from None
    if not is_current:
        raise ValueError(f"the gradients in {path} are those of another model, device or version")
    return stored["control"]
