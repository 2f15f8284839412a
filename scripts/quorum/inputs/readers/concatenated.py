"""Decompress every stream of an xz or bzip2 file. Python's own readers stop in silence at padding or other data."""

from __future__ import annotations

import io
from collections.abc import Callable
from typing import IO, Any

_CHUNK = 1 << 16


class Streams(io.RawIOBase):
    """The streams of a file, which null bytes may separate. Raises the decompressor's errors, and EOFError."""

    def __init__(self, start_stream: Callable[[], Any], file: IO[bytes]) -> None:
        self._start_stream, self._file, self._stream = start_stream, file, start_stream()

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: Any) -> int:
        while True:
            packed = b""
            if self._stream.eof:
                packed = self._stream.unused_data.lstrip(b"\0")
                while not packed:
                    if not (packed := self._file.read(_CHUNK)):
                        return 0
                    packed = packed.lstrip(b"\0")
                self._stream = self._start_stream()
            elif self._stream.needs_input and not (packed := self._file.read(_CHUNK)):
                raise EOFError
            if data := self._stream.decompress(packed, len(buffer)):
                buffer[: len(data)] = data
                return len(data)
