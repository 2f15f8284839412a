"""Break messages between words, so that a terminal does not break them within words."""

from __future__ import annotations

import os
import re
from typing import IO

_COMMAND = r"(?<=: )(?:quorum|snakemake|make|pip|touch|find|export|--\w)[^\n]*?(?=[.;] [A-Za-z]|$)"
_QUOTED = r"""`[^`]*`|(?<!\w)'[^']*'(?!\w)|(?<!\w)"[^"]*"(?!\w)"""
_SUBCOMMAND = r"\bquorum [a-z-]+(?: [^\s,;]+(?<![.)]))*(?: [^\s,;]+)?|--[a-z-]+ [^\s]+"
_PATH = r"(?<=log: ).+|\S*/\S*(?: \S*/\S*)+"
_WORD = re.compile(rf"(?:{_COMMAND}|{_QUOTED}|{_SUBCOMMAND}|{_PATH}|\S)+")
"""A word, or several that a user would copy together."""


def wrap(text: str, width: int) -> str:
    """Return the text with lines of at most `width` characters. A longer command or path stays on one line."""
    lines = []
    for line in text.split("\n"):
        indent = line[: len(line) - len(line.lstrip(" "))]
        start, end, prefix = 0, 0, ""
        for word in _WORD.finditer(line) if len(line) > width else ():
            if end and len(prefix) + word.end() - start > width:
                lines.append(prefix + line[start:end])
                start, prefix = word.start(), indent
            end = word.end()
        lines.append(prefix + line[start:])
    return "\n".join(lines)


def fit(text: str, stream: IO[str]) -> str:
    """Wrap the text if the stream is a terminal. In a file or a pipe, a message stays on one line for grep."""
    try:
        width = os.get_terminal_size(stream.fileno()).columns
    except (OSError, ValueError):
        return text
    return wrap(text, width) if width else text
