"""Which filters the firm has: those of the study, and those that somebody has put beside them."""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping, Sequence
from pathlib import Path

STUDIED: Mapping[str, str] = {
    "keyword": "quorum.defenses.keywords",
    "repetition": "quorum.defenses.repetition",
    "tfidf": "quorum.defenses.tfidf",
    "minhash": "quorum.defenses.minhash",
}
"""Module of each filter of the study; `composite` is made of these, whatever else there is."""
COMPOSITE = "composite"
CONTRIBUTOR, PERPLEXITY, SEMANTIC = "contributor", "perplexity", "semantic"
SHARING: Mapping[str, str] = {"repetition": "shared_wordings", "minhash": "duplicates"}
"""Filters that compare contributions with each other, and the table in which they share what they know."""
OWN_FOLDER = "own_filters"
"""In the folder of a run: where the package is installed, defenses/own is nobody's to write to."""

_NAME = re.compile(r"[a-z][a-z0-9_]*")
_TAKEN = {"none", *STUDIED, COMPOSITE}
_FOLDERS = (Path(__file__).parent / "own", Path(OWN_FOLDER).absolute())


def own(folder: Path | None = None) -> dict[str, str]:
    """Module of each filter of one's own: the Python files in the folder (by default defenses/own and OWN_FOLDER).

    A file whose name begins with an underscore is none. Raises ValueError for a name that cannot be a part of a path
    or is taken.
    """
    found: dict[str, str] = {}
    for path in _files([folder] if folder else _FOLDERS, "[!_]*.py"):
        if not _NAME.fullmatch(path.stem) or path.stem in _TAKEN:
            raise ValueError(
                f"{path}: a filter's name must start with a letter, contain only lower-case letters, digits and "
                f"underscores, and not be one of {', '.join(sorted(_TAKEN))}; rename the file"
            )
        if path.stem in found:
            raise ValueError(f"{path}: {_FOLDERS[0]} has a filter of that name, too; rename one of them")
        found[path.stem] = f"quorum.defenses.own.{path.stem}"
    return found


def beside_run(module: str) -> list[Path]:
    """The file of a filter that lies in OWN_FOLDER, and the helpers beside it; none for any other module."""
    found = _files(_FOLDERS[1:], f"{module.removeprefix('quorum.defenses.own.')}.py")
    return found and found + _files(_FOLDERS[1:], "_*.py")


def _files(folders: Sequence[Path], pattern: str) -> list[Path]:
    return [path for folder in folders for path in sorted(folder.glob(pattern))]


FILTERS: Mapping[str, str] = {**STUDIED, **own()}
MODULES = (*FILTERS.values(), f"quorum.defenses.{COMPOSITE}")
DEFENSES = ("none", *STUDIED, COMPOSITE, *own())
"""All defenses by name; "none" lets everything through and has no scores."""


def select_optional(names: Collection[str]) -> list[str]:
    """Return the filters of `optional` among these names. A custom filter of the same name takes precedence."""
    return [name for name in (CONTRIBUTOR, PERPLEXITY, SEMANTIC) if name in names and name not in FILTERS]
