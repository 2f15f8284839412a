"""The events that a run sends to the `quorum` command: one JSON line each, on standard error."""

from __future__ import annotations

import json
import sys
from collections.abc import Callable
from functools import cache
from typing import Any

PLAN, STARTED, FINISHED, FAILED = "plan", "started", "finished", "failed"
ERROR, WARNING, QUESTION, ANSWER, OUTPUTS = "error", "warning", "question", "answer", "outputs"
PROGRESS, COUNT, DRY_RUN = "progress", "count", "dry run"
LISTENER = "QUORUM_READS_EVENTS"
"""The environment variable that tells a local job that the command reads its standard error."""
FIELD = "quorum_event"
"""The attribute of a log record that holds an event of the workflow's own."""
_PREFIX = "\x1equorum "
"""Jobs escape control characters in what they print, so no text of a user can pass for an event."""


def extra(kind: str, **fields: Any) -> dict[str, Any]:
    """Return the `extra` argument that makes a message of Snakemake's logger an event as well."""
    return {FIELD: {"kind": kind, **fields}}


def write(kind: str, **fields: Any) -> None:
    """Write one event in a single call, so that the output of parallel jobs does not split it."""
    sys.stderr.write(f"{_PREFIX}{json.dumps({'kind': kind, **fields})}\n")
    sys.stderr.flush()


@cache
def once(warn: Callable[[str], object]) -> Callable[[str], object]:
    """Return a function that passes each distinct line to `warn` once in this process."""
    return cache(warn)


def parse(line: str) -> dict[str, Any] | None:
    """Return the event in a line of standard error; None for any other line."""
    _, prefix, payload = line.partition(_PREFIX)
    try:
        return json.loads(payload) if prefix else None
    except ValueError:
        return None
