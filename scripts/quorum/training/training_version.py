"""The version of the training, which a task's identity does not cover.

It is the hash of the losses that a few steps on a tiny model must give. A change that alters a training fails their
test until they are stored again, and so gets a new version. Any other edit keeps the version.
"""

from __future__ import annotations

import json
from functools import cache

from quorum.storage.home import HOME
from quorum.world.task.definition import hash_json

LOSSES = HOME / "resources" / "published" / "training_losses.json"


@cache
def identify() -> str:
    """Return the version that a result records."""
    return hash_json(json.loads(LOSSES.read_bytes()))[:12]
