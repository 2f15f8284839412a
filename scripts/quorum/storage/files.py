"""Files that appear whole: a reader, a killed run or a full disk never leaves half of one behind."""

from __future__ import annotations

import errno
import fcntl
import os
import re
import shutil
import stat
import tempfile
import time
import zlib
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from filelock import BaseFileLock

LEASE_SECONDS = 20.0
"""A lease that was not renewed for so long belongs to nobody."""
_FULL = {errno.ENOSPC: "the disk is full", errno.EDQUOT: "the disk quota is exceeded"}
_SUFFIX = ".quorum-tmp"
_HOST = f"@{zlib.crc32(os.fsencode(os.uname().nodename)):08x}"
"""In a workspace's name, because other machines may not see its lock."""
_UNSEEN_SECONDS = 7 * 24 * 3600
"""A workspace whose lock cannot be seen counts as abandoned at this age."""
_READY = ".quorum-ready"
"""In a workspace: a complete set of files, on their way into the folder above it."""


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
def workspace(path: str | Path, prefix: str = ".") -> Iterator[Path]:
    """A folder beside `path`, for files that are renamed to their places when they are whole.

    It is deleted at the end, or after a kill by the next workspace there. Raises FullDiskError that names `path`.
    """
    path = Path(path)
    with told_if_full(path), ExitStack() as stack:
        path.parent.mkdir(parents=True, exist_ok=True)
        remove_abandoned(path.parent)
        folder = None
        # Another process takes the folder for abandoned if it looks just before the lock is taken.
        while not (folder and folder.is_dir()):
            # A folder and not a file, since some libraries have temporary files of their own beside what they write.
            folder = Path(tempfile.mkdtemp(_HOST + _SUFFIX, f"{prefix}{path.name[:50]}-", path.parent))
            with suppress(FileNotFoundError):
                stack.enter_context(_lock_folder(folder, waits=True))
        try:
            yield folder
        finally:
            _close_workspace(folder)


def remove_abandoned(folder: Path) -> None:
    """Delete the workspaces that killed processes have left in a folder. It raises no error."""
    names = []
    with suppress(OSError):
        names = os.listdir(folder)
    for name in names:
        # Earlier releases gave the folder of a verification no suffix.
        if name.endswith(_SUFFIX) or (folder.name == ".quorum" and name.startswith("verify-")):
            with suppress(OSError), _lock_folder(folder / name, waits=False) as is_locked:
                is_of_this_host = _HOST in name or not re.search(rf"@[0-9a-f]{{8}}{_SUFFIX}$", name)
                age = time.time() - (folder / name).stat().st_mtime
                if (is_locked and is_of_this_host) or age > _UNSEEN_SECONDS:
                    _close_workspace(folder / name)


@contextmanager
def new_folder(path: Path) -> Iterator[Path]:
    """Yield an empty folder, whose content appears at `path` once it is whole. Raises OSError that names `path`.

    An empty folder at `path` is filled and not replaced: it may be a mount point, or a shell's working folder.
    """
    target = Path(os.path.realpath(path))
    with told_if_unwritable(path), ExitStack() as stack:
        if is_filled_in_place := target.is_dir():
            stack.enter_context(_lock_folder(target, waits=True))
        require_vacant(target)
        scratch = stack.enter_context(workspace(target / "new" if is_filled_in_place else target))
        (scratch / "new").mkdir()
        yield scratch / "new"
        (scratch / "new").rename(scratch / _READY if is_filled_in_place else target)


def require_vacant(path: Path) -> None:
    """Raise OSError that names `path` if it is a file, or a folder that is not empty."""
    with told_if_unwritable(path):
        remove_abandoned(path)
        if path.exists() and (not path.is_dir() or any(path.iterdir())):
            raise OSError(errno.ENOTEMPTY, os.strerror(errno.ENOTEMPTY))


@contextmanager
def _lock_folder(folder: Path, waits: bool) -> Iterator[bool]:
    """Yield whether the file system has such locks. Raises BlockingIOError if the folder is locked, unless this waits.

    `acquire_lock` would need a file in the folder, and a thread for each lease.
    """
    with _open_folder(folder) as descriptor:
        is_locked = True
        try:
            fcntl.flock(descriptor, fcntl.LOCK_EX if waits else fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            raise
        except OSError:
            is_locked = False
        yield is_locked


@contextmanager
def _open_folder(folder: Path) -> Iterator[int]:
    """A link is refused, since it would lead out of the folder that is cleaned."""
    descriptor = os.open(folder, os.O_RDONLY | os.O_DIRECTORY | os.O_NOFOLLOW)
    try:
        yield descriptor
    finally:
        os.close(descriptor)


def _close_workspace(folder: Path) -> None:
    """Move what is ready to its place, and delete the rest."""
    with suppress(FileNotFoundError, NotADirectoryError), _open_folder(folder / _READY) as ready:
        for name in sorted(os.listdir(ready)):
            if not os.path.lexists(folder.parent / name):
                os.rename(name, folder.parent / name, src_dir_fd=ready)
    shutil.rmtree(folder, ignore_errors=True)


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
def told_if_unwritable(path: str | Path) -> Iterator[None]:
    """Turn an OSError into one that names `path` and a remedy, in place of a number and a workspace's name."""
    try:
        yield
    except OSError as error:
        if error.errno in _FULL:
            message = _describe_full(path, error.errno)
        elif error.errno == errno.ENOTEMPTY:
            message = f"{path} exists already, and is not empty; name a new folder"
        elif error.errno:
            message = f"{path}: cannot be written ({os.strerror(error.errno)}); correct that, or use another folder"
        else:
            raise
        told = OSError(message)
        told.errno = error.errno
        raise told from error


def _describe_full(path: str | Path, number: int) -> str:
    return f"{path}: {_FULL[number]}. No partial file was kept; free some space and run again"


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
        told = FullDiskError(_describe_full(path, number))
        told.errno = number
        raise told from error
