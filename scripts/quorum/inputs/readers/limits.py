"""Limits on the size of users' files, and the unpacking that enforces them before memory is spent."""

from __future__ import annotations

import gzip
import io
import zlib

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
    most = min(MOST_BYTES, max(_RATIO_FROM, MOST_RATIO * len(content)))
    too_large = ForeignTableError(
        f"holds more than {most:,} bytes when decompressed (the limit is {MOST_BYTES:,} bytes, or {MOST_RATIO} times "
        "the compressed size); decompress or split it"
    )
    unpacked = io.BytesIO()
    # The trailer states the size. It is not trusted, but an honest large file is refused before it is held in memory.
    keeps = int.from_bytes(content[-4:], "little") <= most
    try:
        with gzip.open(io.BytesIO(content)) as file:
            size = 0
            while chunk := file.read(_CHUNK):
                size += len(chunk)
                if size > most or (not keeps and size > _RATIO_FROM):
                    raise too_large
                unpacked.write(chunk)
    except (OSError, EOFError, zlib.error) as error:
        raise ForeignTableError(f"is a damaged gzip file ({error}); compress it again") from error
    return unpacked.getvalue()
