"""Read a text file of any size in bounded pieces, in the encodings of `foreign.decoded`."""

from __future__ import annotations

import codecs
import gzip
import io
import re
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import TextIO

from quorum.readers.limits import ForeignTableError

BLOCK = 1 << 16
LONGEST_ROW = 1 << 24
"""Characters in a row of a table, which has to be parsed as a whole."""
UNDECODABLE = "\udcff"
"""Stands for bytes that are invalid in the file's encoding."""
_HANDLER = "quorum.undecodable"
codecs.register_error(_HANDLER, lambda error: (UNDECODABLE, getattr(error, "end", 0)))

_STOP = r"[.!?][\"')\]\u2019\u201d]?\s{1,80}"
# Where a block may end, best first: a paragraph, a word too long for an abbreviation, any sentence, a line, a word.
_BOUNDARIES = [
    re.compile(f"(?s:.*){pattern}")
    for pattern in (r"\n\n", rf"[a-z]{{5}}(?<!approx){_STOP}(?=[A-Z])", r"[.!?]\n", rf"\w{{4}}{_STOP}", r"\n", r"\s")
]


@contextmanager
def open_text(path: Path) -> Iterator[TextIO]:
    """Open a file in UTF-8, or in UTF-16 with a byte order mark, gzipped or not. Raises ForeignTableError if binary."""
    with path.open("rb") as raw:
        is_gzip = raw.read(2) == b"\x1f\x8b"
    with gzip.open(path) if is_gzip else path.open("rb") as file:
        start = file.read(64)
        file.seek(0)
        is_wide = start.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)) and start[2:4] != b"\0\0"
        if start.startswith(b"PAR1"):
            raise ForeignTableError("is a Parquet file; give it the extension .parquet")
        if start.startswith((b"%PDF", b"{\\rtf")) or (b"\0" in start and not is_wide):
            raise ForeignTableError("is not plain text in UTF-8; save or export it as UTF-8 text")
        yield io.TextIOWrapper(file, "utf-16" if is_wide else "utf-8-sig", _HANDLER)


def read_blocks(file: TextIO) -> Iterator[str]:
    """Yield the text in blocks of at most twice BLOCK characters, cut between sentences wherever possible."""
    text = file.read(BLOCK)
    while more := file.read(BLOCK):
        ends = (pattern.match(text, max(0, len(text) - BLOCK)) for pattern in _BOUNDARIES)
        end = next((found.end() for found in ends if found), len(text))
        yield text[:end]
        text = text[end:] + more
    yield text


def read_lines(file: TextIO) -> Iterator[str | None]:
    """Yield each line, or None in place of one that has more than LONGEST_ROW characters."""
    while line := file.readline(LONGEST_ROW):
        is_whole = len(line) < LONGEST_ROW or line.endswith("\n")
        yield line if is_whole else None
        while not is_whole and line and not line.endswith("\n"):
            line = file.readline(BLOCK)
