"""Edits of a model folder."""

from __future__ import annotations

import json
from pathlib import Path


def change(file: Path, **keys: object) -> None:
    """Sets keys of a JSON file."""
    file.write_text(json.dumps((json.loads(file.read_text()) if file.exists() else {}) | keys))
