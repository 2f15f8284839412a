"""The SHA-256 of a whole file. That of a large one is kept in the user's cache, because weights can take minutes."""

from __future__ import annotations

import hashlib
import os
from contextlib import suppress
from pathlib import Path

from platformdirs import user_cache_path

from quorum.storage import files

LARGE = 50_000_000
"""Bytes"""


def hash_file(path: str | Path) -> str:
    """Return the hash in hexadecimal digits."""
    status = os.stat(path)
    if status.st_size < LARGE:
        return _compute(path)
    # With the time of the last change, which no copy or touch can set back.
    key = f"{os.path.realpath(path)} {status.st_size} {status.st_mtime_ns} {status.st_ctime_ns}"
    cached = user_cache_path("quorum") / "hashes" / hashlib.sha256(os.fsencode(key)).hexdigest()
    with suppress(OSError):
        return cached.read_text(encoding="ascii")
    digest = _compute(path)
    with suppress(OSError):  # A cache that cannot be written costs only time.
        files.write_text(cached, digest)
    return digest


def _compute(path: str | Path) -> str:
    with open(path, "rb") as file:
        return hashlib.file_digest(file, "sha256").hexdigest()
