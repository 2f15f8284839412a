"""End a command with a message and no traceback."""

from __future__ import annotations

import sys
import warnings
from collections.abc import Iterator
from contextlib import contextmanager
from typing import NoReturn

import typer

from quorum.command import _notes
from quorum.jobs.wrapping import fit
from quorum.storage.plain import escaped


def fail(message: str, status: int = 2) -> NoReturn:
    """Print the error and exit. Status 2 is for a wrong command line, and 1 for a wrong file."""
    if _notes.IS_RAISING.get():
        raise ValueError(message)
    print(fit(f"error: {escaped(message, but=chr(10))}", sys.stderr), file=sys.stderr)
    raise typer.Exit(status)


def warn(message: str) -> None:
    """Print a warning, or raise it as a Python warning if the caller is a Python program."""
    if _notes.IS_RAISING.get():
        warnings.warn(message, stacklevel=2)
    else:
        print(escaped(f"warning: {message}"), file=sys.stderr)


@contextmanager
def raising() -> Iterator[None]:
    """Turn the errors that would end a command into ValueError, for a caller that is a Python program."""
    token = _notes.IS_RAISING.set(True)
    try:
        yield
    except SystemExit as error:
        raise ValueError(str(error.code).removeprefix("error: ")) from None
    finally:
        _notes.IS_RAISING.reset(token)
