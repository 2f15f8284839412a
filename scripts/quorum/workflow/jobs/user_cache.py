"""A writable cache folder for Snakemake, which does not start without one."""

from __future__ import annotations

import os
import tempfile
from pathlib import Path

FALLBACK = Path(".quorum", "cache")
"""In the working folder, which the nodes of a cluster share."""


def choose_variables(folder: str | Path = ".") -> dict[str, str]:
    """Return the environment variables that move the user's cache into `folder`; none if the cache is writable.

    Exits with a message if neither place can be written.
    """
    cache = Path(os.environ.get("XDG_CACHE_HOME", "").strip() or os.path.expanduser("~/.cache"))
    if cache.is_absolute() and _is_writable(cache / "snakemake" / "snakemake" / "source-cache"):
        return {}
    fallback = Path(folder, FALLBACK).absolute()
    if not _is_writable(fallback):
        raise SystemExit(
            f"error: {Path(folder).absolute()}: cannot write to this folder, nor to the cache {cache} "
            "(XDG_CACHE_HOME). Run in a writable folder, which then holds the cache too."
        )
    variables = {"XDG_CACHE_HOME": str(fallback)}
    # The Hugging Face cache would move too, away from the models that it already holds.
    if "HF_HOME" not in os.environ and os.path.isdir(cache / "huggingface"):
        variables["HF_HOME"] = str(cache / "huggingface")
    return variables


def _is_writable(folder: Path) -> bool:
    """Whether a file can be written to the folder, or to its nearest existing parent."""
    try:
        with tempfile.TemporaryFile(dir=next(path for path in (folder, *folder.parents) if os.path.lexists(path))):
            return True
    except OSError:
        return False
