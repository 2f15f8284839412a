"""Read a text file of any size in bounded pieces."""

from __future__ import annotations

import codecs
import io
import re
from collections.abc import Iterator
from typing import TextIO

from quorum.readers.limits import ForeignTableError
from quorum.readers.shards import Shard

BLOCK = 1 << 17
LONGEST_ROW = 1 << 24
"""Characters in a row of a table, which has to be parsed as a whole."""
_HANDLER = "quorum.windows-1252"


def _decode_as_windows(error: UnicodeError) -> tuple[str, int]:
    if not isinstance(error, UnicodeDecodeError):
        raise error
    return error.object[error.start : error.end].decode("cp1252", "replace"), error.end


codecs.register_error(_HANDLER, _decode_as_windows)

_STOP = r"[.!?][\"')\]\u2019\u201d]?\s{1,80}"
# Where a block may end, best first: a paragraph, also in HTML, a word too long for an abbreviation,
# any sentence, a line, a word.
_BOUNDARIES = [
    re.compile(f"(?s:.*){pattern}")
    for pattern in (
        r"\n\n",
        r"(?:</p>|<br ?/?>)",
        rf"[a-z]{{5}}(?<!approx){_STOP}(?=[A-Z])",
        r"[.!?]\n",
        rf"\w{{4}}{_STOP}",
        r"\n",
        r"\s",
    )
]


def decode(shard: Shard) -> tuple[TextIO, str]:
    """Return the file as text, and a remark on its encoding. Raises ForeignTableError if it is binary.

    It is UTF-8, or UTF-16 with a byte order mark. Bytes that are invalid in UTF-8 are read as Windows-1252.
    """
    start = shard.head[:64]
    if start.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)) and start[2:4] != b"\0\0":
        return io.TextIOWrapper(shard.stream, "utf-16", "replace"), ""
    if start.startswith((b"%PDF", b"{\\rtf")) or b"\0" in start:
        raise ForeignTableError("is not plain text in UTF-8; save or export it as UTF-8 text")
    try:
        codecs.getincrementaldecoder("utf-8")().decode(shard.head)
    except UnicodeDecodeError:
        remark = "; not UTF-8, so read as Windows-1252"
    else:
        remark = ""
    return io.TextIOWrapper(shard.stream, "utf-8-sig", _HANDLER), remark


def read_blocks(file: TextIO) -> Iterator[str]:
    """Yield the text in blocks of at most twice BLOCK characters, cut between sentences wherever possible."""
    text = file.read(BLOCK)
    while more := file.read(BLOCK):
        ends = (pattern.match(text, max(0, len(text) - BLOCK)) for pattern in _BOUNDARIES)
        end = next((found.end() for found in ends if found), len(text))
        yield text[:end]
        text = text[end:] + more
    yield text


def read_chunks(file: TextIO, start: str = "") -> Iterator[str | None]:
    """Yield runs of whole lines, and None in place of a line of more than LONGEST_ROW characters.

    start: text that was read from the file already.
    """
    while text := start + file.read(BLOCK):
        start = ""
        if not text.endswith("\n"):
            text += file.readline(LONGEST_ROW)
        end = text.rfind("\n", 0, -1) + 1
        if len(text) - end < LONGEST_ROW:
            yield text
            continue
        if end:
            yield text[:end]
        yield None
        while text and not text.endswith("\n"):
            text = file.readline(BLOCK)
