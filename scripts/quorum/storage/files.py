"""Files that appear whole: a reader, a killed run or a full disk never leaves half of one behind."""

from __future__ import annotations

import errno
import os
import shutil
import stat
import tempfile
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from filelock import BaseFileLock

LEASE_SECONDS = 20.0
"""A lease that was not renewed for so long belongs to nobody."""
_FULL = {errno.ENOSPC: "the disk is full", errno.EDQUOT: "the disk quota is exceeded"}


class FullDiskError(OSError):
    """A file that found no room; the message names it and says what to do, errno is the system's."""


def atomically(path: str | Path, write: Callable[[Path], object], private: bool = False) -> None:
    """Calls write(path of the same name in a workspace), then renames that file to `path`; leaves nothing on failure.

    Others may read it as the umask allows, and not at all if it is private. Raises FullDiskError that names `path`.
    """
    path = Path(path)
    with workspace(path) as folder:
        temporary = folder / path.name
        write(temporary)
        temporary.chmod(0o600 if private else usual_mode(folder))
        os.replace(temporary, path)


def write_text(path: str | Path, text: str) -> None:
    """Writes the text in UTF-8, atomically."""
    atomically(path, lambda temporary: temporary.write_text(text, encoding="utf-8"))


def copy(source: str | Path, path: str | Path) -> None:
    """Writes what is in the file `source`, atomically; what is for its owner alone stays so."""
    private = not stat.S_IMODE(Path(source).stat().st_mode) & 0o077
    atomically(path, lambda temporary: shutil.copyfile(source, temporary), private)


def usual_mode(folder: Path) -> int:
    """What a new file gets under the umask, which cannot be asked for without a change to it.

    Some libraries make their files private, whatever the umask is.
    """
    probe = folder / ".mode"
    probe.touch()
    mode = stat.S_IMODE(probe.stat().st_mode)
    probe.unlink()
    return mode


@contextmanager
def workspace(path: str | Path) -> Iterator[Path]:
    """A folder beside `path`, for files that are renamed to their places when they are whole.

    It is deleted at the end, unless the process is killed. Raises FullDiskError that names `path`.
    """
    path = Path(path)
    with told_if_full(path):
        path.parent.mkdir(parents=True, exist_ok=True)
        # A folder and not a file, since some libraries have temporary files of their own beside what they write.
        with tempfile.TemporaryDirectory(".quorum-tmp", f".{path.name}-", path.parent) as temporary:
            yield Path(temporary)


@contextmanager
def locked(path: str | Path) -> Iterator[None]:
    """Wait until no other process or thread holds the lock of `path`, which is a hidden file beside it."""
    path = Path(path)
    with told_if_full(path):
        path.parent.mkdir(parents=True, exist_ok=True)
    lock = acquire_lock(path.with_name(f".{path.name}.lock"), waits=True)
    try:
        yield
    finally:
        lock.release()


def acquire_lock(path: Path, waits: bool) -> BaseFileLock:
    """Take the kernel's lock on a file, or a lease beside it where the file system has no such locks.

    Either ends with its process, however that ends. Raises TimeoutError if another holds it, unless this call waits.
    """
    from filelock import FileLock, SoftFileLease

    lock: BaseFileLock = FileLock(path, fallback_to_soft=False)
    try:
        lock.acquire(blocking=waits)
    except OSError as error:
        if isinstance(error, TimeoutError) or error.errno in _FULL:
            raise
        lock = SoftFileLease(f"{path}.lease", lease_duration=LEASE_SECONDS, heartbeat_interval=LEASE_SECONDS / 10)
        # Only time shows that a holder on another machine is gone.
        lock.acquire(timeout=-1 if waits else 1.2 * LEASE_SECONDS)
    return lock


def writable_or_exit(folder: str | Path) -> None:
    """Ends the program with the reason alone, without a traceback, if nothing can be written to the folder."""
    try:
        with workspace(Path(folder, "anything")) as temporary:
            (temporary / "byte").write_bytes(b"\0")  # a full disk may still take an empty file
    except OSError as error:
        reason = error.strerror or error
        raise SystemExit(f"error: {folder}: cannot write to this folder ({reason}); no job was started") from None


@contextmanager
def told_if_full(path: str | Path) -> Iterator[None]:
    """Turns the many ways in which libraries say "no space left" into a FullDiskError that names `path`."""
    try:
        yield
    except FullDiskError:
        raise
    except Exception as error:
        number = getattr(error, "errno", None)
        if number not in _FULL and os.strerror(errno.ENOSPC) in str(error):
            number = errno.ENOSPC  # of a library that is not written in Python
        if number not in _FULL:
            raise
        told = FullDiskError(f"{path}: {_FULL[number]}. No partial file was kept; free some space and run again")
        told.errno = number
        raise told from error
