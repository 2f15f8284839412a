"""The hash that identifies a model's files."""

from __future__ import annotations

import hashlib
import os
from pathlib import Path

from quorum.models.model_files import files_of
from quorum.storage.file_hashes import hash_file


def hash_of(folder: str | Path) -> str:
    """SHA-256 over the names and the whole content of the files that a model is read from."""
    listing = "".join(f"{hash_file(path)}  {Path(path).name}\n" for path in files_of(folder))
    return hashlib.sha256(os.fsencode(listing)).hexdigest()
