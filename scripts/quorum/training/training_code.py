"""The hash of the code that trains a task's models. A task's identity covers only its settings and data."""

from __future__ import annotations

from functools import cache

from quorum.storage import fingerprints
from quorum.storage.file_hashes import hash_file
from quorum.storage.home import LIBRARY
from quorum.world.task.definition import hash_json

_MODULES = ("world/task/corpus*.py", "models/*.py", "training/*.py")


@cache
def compute_hash() -> str:
    """Return a hash of those modules and of the versions of transformers and peft."""
    paths = [path for pattern in _MODULES for path in sorted((LIBRARY / "quorum").glob(pattern))]
    installed = fingerprints.versions(["transformers", "peft"])
    return hash_json([list(map(hash_file, paths)), installed.get("transformers"), installed.get("peft")])[:12]
