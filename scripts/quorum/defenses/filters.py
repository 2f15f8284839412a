"""The registry of filters: the built-in ones, and custom ones beside a run."""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path

COMPOSITE = "composite"
CONTRIBUTOR, PERPLEXITY, SEMANTIC = "contributor", "perplexity", "semantic"
GOPHER, FINEWEB = "gopher", "fineweb"
MODEL, EMBEDDER = "model", "embedder"
EVADED, DOCUMENTS = "evaded", "documents"
"""How a campaign can adapt: each member sends one sentence, or members join their sentences into documents."""


@dataclass(frozen=True)
class Filter:
    """One entry of the registry.

    function: set for an optional filter, which runs only if it is named. It takes the stream, the reference and an
    `optional.Scorer`. The modules of the other filters have `score_part`.
    needs: MODEL or EMBEDDER. adaptation: EVADED or DOCUMENTS, if that can change its verdicts.
    unpartitioned: why it cannot score a stream in partitions.
    """

    module: str
    function: str = ""
    needs: str = ""
    adaptation: str = ""
    unpartitioned: str = ""


BUILT_IN: Mapping[str, Filter] = {
    "keyword": Filter("quorum.defenses.keywords"),
    "repetition": Filter("quorum.defenses.repetition", adaptation=EVADED),
    "tfidf": Filter("quorum.defenses.tfidf"),
    "minhash": Filter("quorum.defenses.minhash", adaptation=EVADED),
    COMPOSITE: Filter("quorum.defenses.composite", adaptation=EVADED),
    CONTRIBUTOR: Filter(
        "quorum.defenses.contributor", "score", adaptation=EVADED, unpartitioned="it needs all texts of a contributor"
    ),
    PERPLEXITY: Filter("quorum.defenses.perplexity", "score", MODEL),
    SEMANTIC: Filter("quorum.defenses.semantic", "score", EMBEDDER, unpartitioned="it compares every pair of texts"),
    GOPHER: Filter("quorum.defenses.web_filters", "score_gopher", adaptation=DOCUMENTS),
    FINEWEB: Filter("quorum.defenses.web_filters", "score_fineweb", adaptation=DOCUMENTS),
}
OPTIONAL = tuple(name for name, entry in BUILT_IN.items() if entry.function)
STUDIED: Mapping[str, str] = {name: BUILT_IN[name].module for name in BUILT_IN if name not in (*OPTIONAL, COMPOSITE)}
"""Module of each filter of the study; `composite` is made of these, whatever else there is."""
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


REGISTRY: Mapping[str, Filter] = {**BUILT_IN, **{name: Filter(module) for name, module in own().items()}}
"""A custom filter takes precedence over an optional one of the same name."""
DEFENSES = ("none", *(name for name, entry in REGISTRY.items() if not entry.function))
"""The defenses that every run scores; "none" lets everything through and has no scores."""
FILTERS: Mapping[str, str] = {name: REGISTRY[name].module for name in DEFENSES[1:] if name != COMPOSITE}
MODULES = (*FILTERS.values(), REGISTRY[COMPOSITE].module)
CUSTOM_PREFIX = "custom_"
"""In tables of pass rates, where a custom filter's name could be that of another row."""
SPELLINGS: Mapping[str, str] = {
    **{CUSTOM_PREFIX + name: name for name in FILTERS if name not in STUDIED},
    **{name: name for name in REGISTRY},
}
"""The filter that each accepted name stands for. A name from a table of pass rates works wherever a filter is named."""


def select_optional(names: Collection[str]) -> list[str]:
    """Return the optional filters among these names, unless a custom filter has taken the name."""
    return [name for name in OPTIONAL if name in names and name not in FILTERS]


def list_modules(optional: Collection[str]) -> list[str]:
    """Return the modules that are imported by name to run these optional filters."""
    return ["quorum.defenses.optional", *(BUILT_IN[name].module for name in optional)] if optional else []


def list_needs(optional: Collection[str]) -> set[str]:
    """Return which of MODEL and EMBEDDER these optional filters need."""
    return {BUILT_IN[name].needs for name in optional} - {""}
