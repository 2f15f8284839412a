"""End a command with a message and no traceback."""

from __future__ import annotations

import sys
import warnings
from collections.abc import Iterator
from contextlib import contextmanager
from typing import NoReturn

import typer

from quorum.command import remarks
from quorum.storage.log.wrapping import fit
from quorum.storage.plain import escaped


def fail(message: str, status: int = 2) -> NoReturn:
    """Print the error and exit. Status 2 is for a wrong command line, and 1 for a wrong file."""
    if remarks.IS_RAISING.get():
        raise ValueError(message)
    print(fit(f"error: {escaped(message, but=chr(10))}", sys.stderr), file=sys.stderr)
    raise typer.Exit(status)


def warn(message: str) -> None:
    """Print a warning, or raise it as a Python warning if the caller is a Python program."""
    if remarks.IS_RAISING.get():
        warnings.warn(message, stacklevel=2)
    else:
        print(escaped(f"warning: {message}"), file=sys.stderr)


@contextmanager
def raising() -> Iterator[None]:
    """Turn the errors that would end a command into ValueError, for a caller that is a Python program."""
    token = remarks.IS_RAISING.set(True)
    try:
        yield
    except SystemExit as error:
        raise ValueError(str(error.code).removeprefix("error: ")) from None
    finally:
        remarks.IS_RAISING.reset(token)
