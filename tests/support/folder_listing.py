"""Lists the files that a test left in a folder."""

from __future__ import annotations

from pathlib import Path


def everything_in(folder: Path) -> list[str]:
    return sorted(str(path.relative_to(folder)) for path in folder.rglob("*"))
