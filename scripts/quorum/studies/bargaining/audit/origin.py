"""Whose answers an audit holds: the model, a hash of its files, and the axis, as they were when it was asked.

These go with the table (`DataFrame.attrs`, which Parquet keeps), since files and configuration can change afterwards.
What an earlier version has written says nothing of them.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from pathlib import Path

import pandas as pd

from quorum.models.hashing import hash_of as hash_of
from quorum.storage import tables

MODEL, AXIS, HASH = "model", "axis", "model_sha256"


class OriginError(ValueError):
    """Results of several models or axes, or of others than the configuration names."""


def marked(answers: pd.DataFrame, asked: Mapping[str, str], config: str | Path = "") -> pd.DataFrame:
    """The answers with their origin: what was `asked` (MODEL and AXIS), and the model whose config.json that is."""
    answers.attrs = {**asked, **({HASH: hash_of(Path(config).parent)} if config else {})}
    return answers


def of_one(paths: Iterable[str | Path], asked: Mapping[str, str] | None = None) -> dict[str, str]:
    """The origin that all of these tables have that tell one; empty if none does.

    Raises OriginError that names the files if they have several, or one that is not what is `asked` now.
    """
    found = {str(path): tables.attributes(path) for path in paths}
    found = {path: origin for path, origin in found.items() if MODEL in origin}
    first = next(iter(found), "")
    for path, origin in found.items():
        if origin != found[first]:
            raise OriginError(
                f"{first} was computed with {_told(found[first])}, but {path} with {_told(origin)}: {_REMEDY}"
            )
    if first and asked and not asked.items() <= found[first].items():
        raise OriginError(
            f"{first} was computed with {_told(found[first])}, but the configuration names {_told(asked)}: {_REMEDY}"
        )
    return found.get(first, {})


_REMEDY = "run again with --forceall"


def _told(origin: Mapping[str, str]) -> str:
    sha256 = f" (SHA-256 {origin[HASH][:12]})" if HASH in origin else ""
    return f"the model {origin[MODEL]}{sha256} on the axis {origin[AXIS]}"
