"""Reads the record files of one set from a .tar.gz, a .zip or a folder. Nothing is ever unpacked to disk."""

from __future__ import annotations

import gzip
import os
import re
import tarfile
import zipfile
import zlib
from collections.abc import Iterator
from pathlib import Path, PurePosixPath

from quorum.inputs.readers.foreign import shown
from quorum.storage.log.logbook import ToldError
from quorum.storage.plain import escaped

MAX_FILE_BYTES = 1_000_000
MAX_ENTRIES = 200_000
_RECORD = re.compile(r"[0-9]{1,15}\.txt")


class RecordError(ToldError):
    """Files that are not the challenge's records; the message names the file and the remedy."""


def read_records(path: Path, places: dict[int, str] | None = None) -> Iterator[tuple[int, bytes]]:
    """Yield the id and the content of each file ID.txt, in any subfolder.

    places: where each id was found; pass the same dictionary for several sets to detect an id that they share.
    Raises RecordError for a damaged or unsafe archive, and for an id that occurs twice.
    """
    places = {} if places is None else places
    reader = _read_folder if path.is_dir() else _read_zip if path.suffix == ".zip" else _read_tar
    try:
        for name, content in reader(path):
            number, place = int(_entry_path(name).stem), f"{path}/{escaped(name)}"
            if number in places:
                raise RecordError(
                    f"the record {number} occurs twice, as {places[number]} and as {place}: remove one of them"
                )
            places[number] = place
            yield number, content
    except PermissionError as error:
        raise RecordError(f"{path}: cannot be read ({error}): check the permissions") from error
    except (OSError, EOFError, RuntimeError, zlib.error, tarfile.TarError, zipfile.BadZipFile) as error:
        raise RecordError(f"{path}: is damaged or incomplete ({error}): delete it and download it again") from error


def _entry_path(name: str) -> PurePosixPath:
    # Some Windows programs write backslashes into archives.
    return PurePosixPath(name.replace("\\", "/"))


def _is_record(path: Path, number: int, name: str, size: int, is_plain: bool) -> bool:
    """Whether an entry is a record. Raises RecordError for an entry that no official archive has."""
    entry = _entry_path(name)
    faults = {
        "points outside the archive": entry.is_absolute() or ".." in entry.parts,
        "is a link or a device": not is_plain,
        f"is larger than {MAX_FILE_BYTES:,} bytes": size > MAX_FILE_BYTES,
        f"exceeds the limit of {MAX_ENTRIES:,} entries": number >= MAX_ENTRIES,
    }
    for fault, applies in faults.items():
        if applies:
            raise RecordError(f"{path}: the entry {shown(name, 80)} {fault}: use the official files")
    return bool(_RECORD.fullmatch(entry.name))


def _read_tar(path: Path) -> Iterator[tuple[str, bytes]]:
    with gzip.open(path) as stream, tarfile.open(fileobj=stream, mode="r|") as archive:
        for number, entry in enumerate(archive):
            is_record = _is_record(path, number, entry.name, entry.size, entry.isfile() or entry.isdir())
            if is_record and (file := archive.extractfile(entry)):
                yield entry.name, file.read()
        # gzip verifies its checksum only at the end of the stream, which follows the archive's padding.
        stream.read(MAX_FILE_BYTES)


def _read_zip(path: Path) -> Iterator[tuple[str, bytes]]:
    with zipfile.ZipFile(path) as archive:
        for number, entry in enumerate(archive.infolist()):
            if _is_record(path, number, entry.filename, entry.file_size, True):
                with archive.open(entry) as file:
                    yield entry.filename, file.read(MAX_FILE_BYTES)


def _read_folder(path: Path) -> Iterator[tuple[str, bytes]]:
    for number, file in enumerate(_walk(path)):
        name = file.relative_to(path).as_posix()
        if _RECORD.fullmatch(file.name) and _is_record(path, number, name, file.stat().st_size, file.is_file()):
            yield name, file.read_bytes()


def _walk(path: Path) -> Iterator[Path]:
    """Yield the files below a folder in a fixed order. Links are followed, and each folder is visited once."""

    def fail(error: OSError) -> None:
        raise error

    visited: set[Path] = set()
    for folder, subfolders, files in os.walk(path, onerror=fail, followlinks=True):
        if (real := Path(folder).resolve()) in visited:
            subfolders.clear()
            continue
        visited.add(real)
        subfolders.sort()
        yield from (Path(folder, name) for name in sorted(files))
