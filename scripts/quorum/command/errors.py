"""End a command with a message and no traceback."""

from __future__ import annotations

import sys
from typing import NoReturn

import typer

from quorum.jobs.wrapping import fit
from quorum.storage.plain import escaped


def fail(message: str, status: int = 2) -> NoReturn:
    """Print the error and exit. Status 2 is for a wrong command line, and 1 for a wrong file."""
    print(fit(f"error: {escaped(message, but=chr(10))}", sys.stderr), file=sys.stderr)
    raise typer.Exit(status)
