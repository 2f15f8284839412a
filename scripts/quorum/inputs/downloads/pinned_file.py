"""Download one file over HTTP with pooch, whole or not at all."""

from __future__ import annotations

import io
import logging
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from quorum.inputs.downloads.packages import RetrievalError
from quorum.storage.files import FullDiskError, atomically

TIMEOUT_SECONDS = 60


@dataclass(frozen=True)
class PinnedFile:
    """sha256: None accepts any content. size: the most bytes. key: the configuration's key for a local copy."""

    url: str
    sha256: str | None
    size: int
    key: str


class _LimitedFile(io.BufferedWriter):
    """A new file that refuses to grow beyond a size, because pooch has no limit."""

    def __init__(self, path: str, max_bytes: int) -> None:
        super().__init__(io.FileIO(path, "w"))
        self.max_bytes = max_bytes

    def write(self, block: Any) -> int:
        if self.tell() + len(block) > self.max_bytes:
            raise ValueError(f"it is larger than {self.max_bytes:,} bytes")
        return super().write(block)


def download(pinned: PinnedFile, path: str | Path) -> None:
    """Write the file to the path. Raises RetrievalError, and writes nothing, unless it is complete and as pinned."""
    import pooch

    fetch = pooch.HTTPDownloader(progressbar=True, chunk_size=2**16, timeout=TIMEOUT_SECONDS)

    def fetch_within_limit(url: str, temporary: str, _: object) -> None:
        with _LimitedFile(temporary, pinned.size) as file:
            fetch(url, file, None)

    def write(new: Path) -> None:
        pooch.retrieve(pinned.url, pinned.sha256, new.name, new.parent, downloader=fetch_within_limit)

    pooch.get_logger().setLevel(logging.WARNING)
    try:
        atomically(path, write)
    except FullDiskError:
        raise
    except (OSError, ValueError) as error:
        raise RetrievalError(
            f"{pinned.url} cannot be downloaded ({error}). Try again, or set {pinned.key} to your own copy"
        ) from error
