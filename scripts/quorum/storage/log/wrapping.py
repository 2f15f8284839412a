"""Lay out messages and tables, so that a terminal does not break them within words."""

from __future__ import annotations

import os
import textwrap
from collections.abc import Sequence
from typing import IO

from quorum.storage.plain import escaped


def wrap(text: str, width: int) -> str:
    """Return the text with lines of at most `width` characters, unless a word is longer. A line keeps its indent."""
    return "\n".join(
        textwrap.fill(
            line,
            width,
            subsequent_indent=line.removesuffix(line.lstrip(" ")),
            break_long_words=False,
            break_on_hyphens=False,
        )
        for line in text.split("\n")
    )


def align(rows: Sequence[Sequence[str]]) -> str:
    """Return a table for the terminal. The first row is the heading, and later rows may be shorter."""
    cells = [list(map(escaped, row)) for row in rows]
    widths = [max(len(row[at]) for row in cells if at < len(row)) for at in range(len(rows[0]))]
    return "\n".join("  ".join(map(str.ljust, row, widths)).rstrip() for row in cells)


def fit(text: str, stream: IO[str]) -> str:
    """Wrap the text if the stream is a terminal. In a file or a pipe, a message stays on one line for grep."""
    try:
        width = os.get_terminal_size(stream.fileno()).columns
    except (OSError, ValueError):
        return text
    return wrap(text, width) if width else text
