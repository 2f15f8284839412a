"""Limits on the size of users' files, and the unpacking that enforces them before memory is spent."""

from __future__ import annotations

import gzip
import io
import zlib
from typing import IO

MOST_ROWS = 5_000_000
MOST_COLUMNS = 10_000
MOST_BYTES = 2_000_000_000
"""Bytes that a packed file may hold: a few hundred bytes can hold any number."""
MOST_WORKBOOK_BYTES = 250_000_000
MOST_WORKBOOK_MEMORY = 600_000_000
"""Bytes that the cells of a workbook may take in memory."""
MOST_RATIO, _RATIO_FROM = 100, 100_000_000
"""Beyond _RATIO_FROM bytes, a file may not expand by more than this factor."""
_GZIP, _CHUNK = b"\x1f\x8b", 1 << 22


class ForeignTableError(ValueError):
    """A file that is no such table; the message says in which line, what is wrong there and what to do."""

    likely_sheets: tuple[str, ...] = ()


class TooManyRowsError(ForeignTableError):
    """A file with more rows than its reader takes."""


class UncalculatedFormulaError(ForeignTableError):
    """A workbook with a formula whose result is not stored."""


def too_many_rows(most: int) -> ForeignTableError:
    """Return the error for a file with more than `most` rows."""
    return TooManyRowsError(f"has too many rows (the limit is {most:,}); split the file")


def too_many_columns() -> ForeignTableError:
    """Return the error for a file with more than MOST_COLUMNS columns."""
    return ForeignTableError(f"has too many columns (the limit is {MOST_COLUMNS:,}); delete those you do not need")


def explain_encoding(error: UnicodeDecodeError) -> str:
    """Return the cause and the remedy for a file that cannot be decoded."""
    return (
        f"byte 0x{error.object[error.start]:02x} is not {error.encoding.upper().removesuffix('-LE')}; "
        "save the file as UTF-8 (in Excel: CSV UTF-8)"
    )


def unpack(content: bytes) -> bytes:
    """Return the content, unpacked if it is a gzip file. Raises ForeignTableError if it is damaged or too large."""
    if not content.startswith(_GZIP):
        return content
    try:
        return read_unpacked(gzip.open(io.BytesIO(content)), content)
    except (OSError, EOFError, zlib.error) as error:
        raise ForeignTableError(f"is a damaged gzip file ({error}); compress it again") from error


def read_unpacked(file: IO[bytes] | gzip.GzipFile, packed: bytes) -> bytes:
    """Return all bytes of a stream that decompresses `packed`. Raises ForeignTableError if they are too many."""
    most = min(MOST_BYTES, max(_RATIO_FROM, MOST_RATIO * len(packed)))
    unpacked = io.BytesIO()
    # gzip's trailer states the size. It is not trusted, but an honest large file is refused before it fills the memory.
    is_too_large = packed.startswith(_GZIP) and int.from_bytes(packed[-4:], "little") > most
    while chunk := file.read(_CHUNK):
        if unpacked.tell() + len(chunk) > (min(most, _RATIO_FROM) if is_too_large else most):
            raise ForeignTableError(
                f"holds more than {most:,} bytes when decompressed (the limit is {MOST_BYTES:,} bytes, or "
                f"{MOST_RATIO} times the compressed size); decompress or split it"
            )
        unpacked.write(chunk)
    return unpacked.getvalue()
