"""End a command with a message and no traceback."""

from __future__ import annotations

import sys
import warnings
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from typing import NoReturn

import typer

from quorum.jobs.wrapping import fit
from quorum.storage.plain import escaped

_IS_RAISING = ContextVar("is_raising", default=False)


def fail(message: str, status: int = 2) -> NoReturn:
    """Print the error and exit. Status 2 is for a wrong command line, and 1 for a wrong file."""
    if _IS_RAISING.get():
        raise ValueError(message)
    print(fit(f"error: {escaped(message, but=chr(10))}", sys.stderr), file=sys.stderr)
    raise typer.Exit(status)


def warn(message: str) -> None:
    """Print a warning, or raise it as a Python warning if the caller is a Python program."""
    if _IS_RAISING.get():
        warnings.warn(message, stacklevel=2)
    else:
        print(escaped(f"warning: {message}"), file=sys.stderr)


def _note(message: str) -> None:
    """Print a remark, unless the caller is a Python program."""
    if not _IS_RAISING.get():
        print(escaped(message), file=sys.stderr)


@contextmanager
def raising() -> Iterator[None]:
    """Turn the errors that would end a command into ValueError, for a caller that is a Python program."""
    token = _IS_RAISING.set(True)
    try:
        yield
    except SystemExit as error:
        raise ValueError(str(error.code).removeprefix("error: ")) from None
    finally:
        _IS_RAISING.reset(token)
