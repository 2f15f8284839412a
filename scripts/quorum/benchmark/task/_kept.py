"""The scores of a working folder. Each has a numbered folder in results/scores, with its result, page and adapters."""

from __future__ import annotations

import json
import re
import shutil
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Any

from quorum.storage import files

FOLDER, RESULT, PAGE = Path("results", "scores"), "result.json", "index.html"
LATEST = (Path("results", "score"), Path("results", "score_development"))
_NAME = re.compile(r"([0-9]+)-(.*)")


def keep(result: dict[str, Any], write: Callable[[Path], object], home: Path) -> Path:
    """Let `write` fill the result's folder, and return it. A new folder appears only when it is whole."""
    if folder := _find_same(result, home):
        write(folder)
        return folder
    number = 1 + max(map(_read_number, (home / FOLDER).glob("*")), default=0)
    name = re.sub(r"[^\w-]+", "_", result["campaign"]["name"])[:60]
    with files.workspace(home / FOLDER / f"new-{name}") as scratch:
        write(scratch / "score")
        return (scratch / "score").rename(home / FOLDER / f"{number}-{name}")


def keep_latest(home: Path) -> None:
    """Keep the latest scores if they are not kept yet, as those of Quorum 0.7 and of the frozen versions are not."""
    for latest in (home / own for own in LATEST):
        if (result := _peek(latest)) and not _find_same(result, home):
            keep(result, partial(shutil.copytree, latest), home)


def list_folders() -> list[Path]:
    """Return the folder of each score, the oldest first."""
    return [*_list_kept(), *(own for own in LATEST if (own / RESULT).is_file() and not _find_same(_peek(own)))]


def find(name: str | Path) -> Path | None:
    """Return the result file that a path, a score's name or number, or a campaign's name means (its newest score)."""
    path = Path(name)
    if path.is_file() and path.suffix == ".json":
        return path
    named = [own for own in _list_kept() if str(name) in (own.name, *own.name.split("-", 1))]
    named.sort(key=lambda own: str(name) in (own.name, str(_read_number(own))))
    return next((own / RESULT for own in (path, *reversed(named)) if (own / RESULT).is_file()), None)


def require(name: str | Path) -> Path:
    """As `find`, but raise ValueError if there is no such score."""
    if not (file := find(name)):
        raise ValueError(f"there is no score in {name}, and none of that name; see: quorum list --scores")
    return file


def _list_kept(home: Path = Path()) -> list[Path]:
    return sorted(
        (path.parent for path in (home / FOLDER).glob(f"[!.]*/{RESULT}")), key=lambda own: (_read_number(own), own)
    )


def _read_number(folder: Path) -> int:
    return int(found[1]) if (found := _NAME.fullmatch(folder.name)) else 0


def _find_same(result: dict[str, Any], home: Path = Path()) -> Path | None:
    return next((own for own in _list_kept(home) if result and _peek(own).get("sha256") == result["sha256"]), None)


def _peek(folder: Path) -> dict[str, Any]:
    """Return a result's hash and name, or nothing: a damaged score must not stop the next one."""
    try:
        result = json.loads((folder / RESULT).read_bytes())
        return {"sha256": result["sha256"], "campaign": {"name": str(result["campaign"]["name"])}}
    except (OSError, ValueError, KeyError, TypeError, RecursionError):
        return {}
