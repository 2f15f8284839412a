"""The shipped tasks whose training has changed. What was stored for one keeps that training, under another name."""

from __future__ import annotations

import json
from collections.abc import Mapping
from contextlib import suppress
from functools import lru_cache
from pathlib import Path
from typing import Any

from quorum.world.task import DEFAULT, FAST

KIT_EVIDENCE = "evidence.json"
_RENAMED = {DEFAULT: FAST, "trades": "trades_fast"}
_LEARNING_RATE, _BUDGET = 0.001, 60_000


def name_stored(record: Mapping[str, Any]) -> str:
    """Return today's name of the task in a result file."""
    content = record["content"]
    is_earlier = (content["training"]["learning_rate"], content["budget"]) == (_LEARNING_RATE, _BUDGET)
    return _RENAMED.get(record["name"], record["name"]) if is_earlier else record["name"]


def name_in_kit(name: str) -> str:
    """Return the task that a name means in the working folder. A kit there keeps the task that it was made for."""
    path = Path(KIT_EVIDENCE).absolute()
    return _read_name(name, path, path.stat().st_mtime_ns) if name in _RENAMED and path.is_file() else name


@lru_cache(maxsize=8)
def _read_name(name: str, evidence: Path, _modified: int) -> str:
    # The commands that follow this file report its faults.
    with suppress(OSError, ValueError, KeyError, TypeError, RecursionError):
        record = json.loads(evidence.read_bytes())["task"]
        return name_stored(record) if record["name"] == name else name
    return name
