"""Find the data files in a dataset's folder, and open each one whatever its compression and its name."""

from __future__ import annotations

import bz2
import gzip
import io
import lzma
import os
import re
import sys
import zlib
from collections.abc import Callable, Iterable, Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from typing import IO, Any

import pyarrow as pa

from quorum.inputs.readers import table_logs
from quorum.inputs.readers.concatenated import Streams
from quorum.inputs.readers.limits import ForeignTableError

STDIN = Path("-")
TEXT, CSV, JSON, PARQUET, ARROW = "text", "csv", "json", "parquet", "arrow"
_HEAD = 1 << 16
_EXTENSIONS = {
    **dict.fromkeys(("", ".txt", ".text", ".md", ".html", ".htm"), TEXT),
    **dict.fromkeys((".csv", ".tsv"), CSV),
    **dict.fromkeys((".jsonl", ".ndjson", ".json"), JSON),
    **dict.fromkeys((".parquet", ".pq"), PARQUET),
    **dict.fromkeys((".arrow", ".arrows", ".feather"), ARROW),
}
_CODECS: dict[str, tuple[bytes, Callable[[Any], Any]]] = {
    "gzip": (rb"\x1f\x8b", gzip.open),
    "Zstandard": (rb"\x28\xb5\x2f\xfd|[\x50-\x5f]\x2a\x4d\x18", lambda file: pa.CompressedInputStream(file, "zstd")),
    "bzip2": (rb"BZh\d1AY&SY", partial(Streams, bz2.BZ2Decompressor)),
    "xz": (rb"\xfd7zXZ\x00", partial(Streams, lzma.LZMADecompressor)),
}
_COMPRESSED = re.compile(r"\.(?:gz|gzip|zst|zstd|bz2|xz)$")
_JSON_START = re.compile(rb'(?:\xef\xbb\xbf)?\s*(?:\[\s*)?\{\s*"(?:[^"\\\n]|\\.)*"\s*:')
_CLUTTER = re.compile(
    r"\..*|__macosx.*|~\$.*|desktop\.ini|(?:eh)?thumbs(?:_vista)?\.db.*|\$recycle\.bin|system volume information"
    r"|icon\r|.*[:\uf03a](?:zone\.identifier|smartscreen|com\.[\w.]+)(?:[:\uf03a]\$data)?|.*zone\.identifier",
    re.DOTALL,
)
_OWN_RESULTS = ("check_pool", "combined.jsonl", "scan/scan.csv", "export/sentences", "check_advice", "release/versions")
_NOT_DATA = {
    "dataset card or licence": r"(?:readme|licen[cs]e|copying|notice|citation|changelog|dataset_?card)"
    r"(?:[-_][^.]*|-[\w.-]*\d)?(?:\.(?:md|txt|rst|cff|bib|html))?",
    "metadata": r"(?:dataset_infos?|dataset_dict|state|croissant)\.json|_success|_(?:common_)?metadata"
    r"|_(?:started|committed)_\d+|(?:md5|sha\d+)sums(?:\.txt)?|.*\.(?:crc|lock|md5|sha\d+|ya?ml|py|sh|ipynb)",
    "shortcut": r".*\.(?:lnk|url)",
    "image": r".*\.(?:png|jpe?g|gif|svg|webp)",
    "derived from another Arrow file": r"cache-[0-9a-f]{16}.*\.arrow",
}


def find_files(paths: Iterable[Path], leave_out: Callable[[Path, str], None]) -> Iterator[Path]:
    """Yield each data file once, in a fixed order. A file that is named itself is never left out as a card or hidden.

    A path that cannot be listed is yielded too, so that opening it reports the error.
    """
    seen: set[str] = set()

    def walk(path: Path) -> Iterator[Path]:
        if (real := os.path.realpath(path)) in seen:
            leave_out(path, "already read")
            return
        seen.add(real)
        if path == STDIN or not os.path.isdir(path):
            yield path
            return
        try:
            children = _list_folder(path, leave_out)
        except (OSError, ForeignTableError):
            yield path
            return
        for child in children:
            if reason := _explain_exclusion(child):
                leave_out(child, reason)
            else:
                yield from walk(child)

    for path in paths:
        yield from walk(path)


def _list_folder(folder: Path, leave_out: Callable[[Path, str], None]) -> list[Path]:
    """Return a folder's entries. Of a repository in the Hugging Face cache, return only its current snapshot.

    So it is for the revisions in the cache of the datasets library, and for the versions of a Delta table.
    """
    inside = Path(os.path.abspath(folder))
    # A partition's folder has its log further up.
    root = next(place for place in (inside, *inside.parents) if "=" not in place.name)
    if (current := table_logs.list_current(root)) is not None:
        files = [path for path in sorted(folder.rglob("*.parquet")) if table_logs.DELTA_LOG not in path.parts]
        for path in (path for path in files if os.path.abspath(path) not in current):
            leave_out(path, "not in the current version of its Delta table")
        return [path for path in files if os.path.abspath(path) in current]
    if len(revisions := [path.parent for path in folder.glob("*/dataset_info.json") if _is_revision(path.parent)]) > 1:
        older = sorted(revisions, key=lambda path: (path / "dataset_info.json").stat().st_mtime)[:-1]
        for other in older:
            leave_out(other, "another revision in the Hugging Face cache")
        return sorted(set(folder.iterdir()) - set(older))
    if not ((folder / "snapshots").is_dir() and ((folder / "blobs").is_dir() or (folder / "refs").is_dir())):
        return sorted(folder.iterdir())
    main = folder / "refs" / "main"
    revision = main.read_text(errors="replace").strip() if main.is_file() else ""
    snapshots = sorted((folder / "snapshots").iterdir(), key=lambda path: (path.name == revision, path.stat().st_mtime))
    for other in snapshots[:-1]:
        leave_out(other, "another revision in the Hugging Face cache")
    return snapshots[-1:]


def _is_revision(folder: Path) -> bool:
    return bool(re.fullmatch(r"[0-9a-f]{16,64}|\d+\.\d+\.\d+", folder.name))


def is_clutter(path: Path) -> bool:
    """Whether the file is hidden, or one that an operating system or an office program adds."""
    return bool(_CLUTTER.fullmatch(path.name.lower()))


def _explain_exclusion(path: Path) -> str:
    if is_clutter(path):
        return "hidden"
    if os.path.isdir(path):
        if path.name == "results" and any((path / name).exists() for name in _OWN_RESULTS):
            return "Quorum's results"
        if path.name == "retrieved" and (path.parent.parent / ".snakemake").exists():
            return "Quorum's downloads"
        if path.name.startswith(("models--", "spaces--")):
            return "not a dataset"
        return "working folder" if path.name in ("_temporary", "_delta_log", "__pycache__") else ""
    return next((reason for reason, pattern in _NOT_DATA.items() if re.fullmatch(pattern, path.name.lower())), "")


@dataclass(frozen=True)
class Shard:
    """An open file. stream: its decompressed bytes. head: the first of them. form: empty if it is unknown.

    is_plain_file: whether the path itself has these bytes, as formats with random access need.
    content: the file's bytes, if they are read from memory and not from the path.
    """

    path: Path
    stream: IO[bytes]
    head: bytes
    form: str
    is_plain_file: bool
    content: bytes | None = None


@contextmanager
def open_shard(path: Path, content: bytes | None = None) -> Iterator[Shard]:
    """Open a file or standard input. Raises OSError, or ForeignTableError also while the stream is read."""
    with ExitStack() as stack:
        raw: IO[bytes]
        if content is not None:
            raw = io.BytesIO(content)
        elif path == STDIN:
            raw = sys.stdin.buffer
        elif path.is_dir():
            table_logs.list_current(path)  # It raises the reason why a table was not listed.
            raise ForeignTableError("is a folder that cannot be listed; check its permissions")
        elif path.exists() and not path.is_file():
            raise ForeignTableError("is not a regular file; pipe its content to standard input, and name it as -")
        else:
            raw = stack.enter_context(path.open("rb"))
        head = raw.read(_HEAD)
        stream = io.BufferedReader(_Resumed(head, raw), _HEAD)
        codec = _detect_codec(head)
        if codec:
            unpacked = io.BufferedReader(_Resumed(b"", stack.enter_context(_CODECS[codec][1](stream)), codec))
            head = unpacked.read(_HEAD)
            if _detect_codec(head):  # Each layer could expand by the permitted factor.
                raise ForeignTableError("is compressed twice; decompress it")
            stream = io.BufferedReader(_Resumed(head, unpacked), _HEAD)
        yield Shard(path, stream, head, _detect_form(path, head), not codec and path != STDIN, content)


def _detect_codec(head: bytes) -> str:
    return next((name for name, (magic, _) in _CODECS.items() if re.match(magic, head)), "")


def _detect_form(path: Path, head: bytes) -> str:
    if head.startswith(b"PAR1\x15"):
        return PARQUET
    if head.startswith((b"ARROW1\0", b"\xff\xff\xff\xff")):
        return ARROW
    extension = Path(_COMPRESSED.sub("", path.name.lower())).suffix
    form = _EXTENSIONS.get(extension, "")
    return JSON if form in (TEXT, "") and _JSON_START.match(head) else form


class _Resumed(io.RawIOBase):
    """A stream whose head was read already. With a codec, its errors become ForeignTableError."""

    def __init__(self, head: bytes, rest: Any, codec: str = "") -> None:
        self._head, self._rest, self._codec = head, rest, codec

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: Any) -> int:
        if self._head:
            data, self._head = self._head[: len(buffer)], self._head[len(buffer) :]
            buffer[: len(data)] = data
            return len(data)
        try:
            return int(self._rest.readinto(buffer))
        except (OSError, EOFError, zlib.error, lzma.LZMAError, pa.ArrowException) as error:
            if not self._codec:
                raise
            if "too much memory" in str(error):
                raise ForeignTableError(
                    "needs a longer Zstandard window than Quorum has; decompress it with: zstd -dc --long=31"
                ) from error
            raise ForeignTableError(
                f"is a damaged {self._codec} file, and was not read to its end; download or compress it again"
            ) from error
