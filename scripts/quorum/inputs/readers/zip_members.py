"""Read the members of a zip archive, including Zstandard members, which zipfile supports only from Python 3.14.

backports.zstd would read them, but it cannot be installed on 3.14, and one file of pins serves every supported Python.
"""

from __future__ import annotations

import re
import struct
import zipfile
import zlib
from collections.abc import Iterator
from pathlib import Path
from typing import BinaryIO

import pyarrow as pa

from quorum.inputs.readers import limits
from quorum.inputs.readers.foreign import ForeignTableError, shown

_ZSTANDARD = 93
_LOCAL_HEADER = struct.Struct("<26xHH")


def read_members(path: Path, pattern: str) -> Iterator[tuple[str, bytes]]:
    """Yield the name and content of each matching member. A repeated name yields its last version."""
    try:
        with path.open("rb") as file, zipfile.ZipFile(path) as archive:
            members = {each.filename: each for each in archive.infolist() if re.fullmatch(pattern, each.filename)}
            if sum(each.file_size for each in members.values()) > limits.MOST_BYTES:
                raise ForeignTableError(f"holds more than {limits.MOST_BYTES:,} bytes when decompressed; split it")
            for name, member in members.items():
                if member.compress_type == _ZSTANDARD:
                    yield name, _read_zstandard(file, member)
                else:
                    with archive.open(member) as stream:
                        yield name, stream.read(member.file_size)
    except (zipfile.BadZipFile, zlib.error, struct.error, OSError, EOFError, RuntimeError) as error:
        raise ForeignTableError(f"is a damaged or unfinished archive ({shown(str(error))}); copy it again") from error


def _read_zstandard(file: BinaryIO, member: zipfile.ZipInfo) -> bytes:
    file.seek(member.header_offset)
    file.seek(sum(_LOCAL_HEADER.unpack(file.read(_LOCAL_HEADER.size))), 1)
    with pa.CompressedInputStream(pa.BufferReader(file.read(member.compress_size)), "zstd") as stream:
        content: bytes = stream.read(member.file_size)
    if zlib.crc32(content) != member.CRC:
        raise zipfile.BadZipFile(f"wrong checksum of {member.filename}")
    return content
