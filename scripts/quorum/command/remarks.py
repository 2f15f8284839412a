"""Remarks that a command prints, and that a Python function omits."""

from __future__ import annotations

import sys
from contextvars import ContextVar

from quorum.storage.plain import escaped

IS_RAISING = ContextVar("is_raising", default=False)


def note(message: str) -> None:
    """Print a remark, unless the caller is a Python program."""
    if not IS_RAISING.get():
        print(escaped(message), file=sys.stderr)
