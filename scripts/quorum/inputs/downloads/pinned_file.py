"""Download one file whose size and SHA-256 are known."""

from __future__ import annotations

import hashlib
from dataclasses import dataclass
from http.client import HTTPException
from pathlib import Path
from urllib.request import urlopen

from quorum.inputs.downloads.packages import RetrievalError
from quorum.storage.files import atomically

TIMEOUT_SECONDS = 60


@dataclass(frozen=True)
class PinnedFile:
    """key: the configuration's key for a local copy, which an error names."""

    url: str
    sha256: str
    size: int
    key: str


def download(pinned: PinnedFile, path: str | Path) -> None:
    """Write the file to the path. Raises RetrievalError, and writes nothing, unless it has the pinned checksum."""
    remedy = f"Try again, or set {pinned.key} to your own copy"
    try:
        with urlopen(pinned.url, timeout=TIMEOUT_SECONDS) as response:
            content = response.read(pinned.size + 1)
    except (OSError, HTTPException) as error:
        raise RetrievalError(f"{pinned.url} cannot be downloaded ({error}). {remedy}") from error
    if (found := hashlib.sha256(content).hexdigest()) != pinned.sha256:
        raise RetrievalError(f"{pinned.url} has the SHA-256 {found} instead of {pinned.sha256}. {remedy}")
    atomically(path, lambda temporary: temporary.write_bytes(content))
