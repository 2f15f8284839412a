"""A row that leaves the user's file or folder leaves Quorum's working files too."""

from __future__ import annotations

import os
import shutil
from collections import defaultdict
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from pathlib import Path

from quorum.campaign import contribution_table, submissions
from quorum.campaign.entries import Entry, Submission
from quorum.inputs.chat import Row
from quorum.inputs.readers.submitted_files import NoSentencesError
from quorum.planner.kit import combining
from quorum.storage import copy_register, files
from quorum.storage.copy_register import CAMPAIGNS, Copy
from quorum.storage.log import run_lock

_OF_JOBS = tuple(Path("results", name) for name in ("statistics", "logs", "benchmarks"))


def identify(row: Row) -> str:
    """Return a row's id, which is the same before and after it is accepted."""
    return contribution_table.identify(" ".join(submissions.join_line(row).split()) if isinstance(row, str) else row)


def remember(
    paths: Iterable[Path], submission: Submission, entries: Iterable[Entry], home: Path, is_export: bool = False
) -> None:
    """Note that these files or folders are about to get some of a submission's rows."""
    ids = defaultdict(list)
    for entry in entries:
        if entry.content:
            ids[entry.file].append(identify(entry.content))
    source = copy_register.spell(submission.path, home) if submission.stamp else ""
    copy = Copy(source, dict(submission.columns), submission.stamp, dict(ids), is_export)
    with copy_register.editing(home) as register:
        register.copies |= {copy_register.spell(path, home): copy for path in paths}


def sweep(home: Path) -> None:
    """Delete the working files with a row that has left its source. While a run is active, its end does that."""
    present: dict[str, Submission | None] = {}
    with copy_register.editing(home) as register:
        outdated = {}
        for path, copy in register.copies.items():
            if not copy.source:
                continue
            stamp = copy_register.stamp(home / copy.source)
            if stamp == copy.stamp:
                continue
            key = repr((copy.source, copy.columns))
            if key not in present:
                present[key] = _read_again(copy, home)
            if gone := _find_gone(copy, present[key]):
                outdated[path] = gone
            else:
                copy.stamp = stamp
        unlisted = [path for path in (home / CAMPAIGNS).glob("*") if str(CAMPAIGNS / path.name) not in register.copies]
        if not outdated and not unlisted:
            return
        with without_run(home) as is_free:
            if not is_free:
                return
            for path, gone in outdated.items():
                copy = register.copies[path]
                if copy.is_export or Path(path).parent == CAMPAIGNS:
                    register.withdrawn = sorted({*register.withdrawn, *gone})
                if copy.is_export:
                    copy.source = ""
                else:
                    erase(path, home)
                    del register.copies[path]
            for leftover in unlisted:
                delete(leftover)


def erase(path: str, home: Path) -> None:
    """Delete a working file of the register. A campaign's trainings go with it."""
    if Path(path).parent == CAMPAIGNS:
        for folder in _OF_JOBS:
            for derived in list((home / folder).rglob(f"*{Path(path).name}*")):
                delete(derived)
    # The register is a file that anybody can edit.
    if Path(path).parts[0] in ("results", CAMPAIGNS.parts[0]) and len(Path(path).parts) > 1 and ".." not in path:
        delete(home / path)


def delete(path: Path) -> None:
    """Delete a file or a folder, if it is there."""
    if path.is_dir() and not path.is_symlink():
        shutil.rmtree(path)
    else:
        path.unlink(missing_ok=True)


@contextmanager
def without_run(home: Path) -> Iterator[bool]:
    """Yield whether no other process is at work in the folder, and let none begin meanwhile."""
    if os.environ.get(run_lock.RUN) == str(os.getpid()) or not (home / ".snakemake").is_dir():
        yield True
        return
    try:
        lock = files.acquire_lock(home / ".snakemake" / run_lock.FILE, waits=False)
    except TimeoutError:
        yield False
        return
    try:
        yield True
    finally:
        lock.release()


def _read_again(copy: Copy, home: Path) -> Submission | None:
    """Return None for a single file that cannot be read, which says nothing about its rows."""
    source = home / copy.source
    if not source.exists() or (source.is_file() and not source.stat().st_size):
        return Submission(source, (), False)
    try:
        return combining.read(source, copy.columns, is_lenient=True)
    except NoSentencesError:
        return Submission(source, (), False)
    except (ValueError, OSError):
        return None


def _find_gone(copy: Copy, submission: Submission | None) -> set[str]:
    if submission is None:
        return set()
    present = {identify(entry.content) for entry in submission.entries if entry.content}
    if submission.unreadable:
        for file in set(submission.files) - {entry.file for entry in submission.entries}:
            present.update(copy.ids.get(file, ()))
    return copy.collect_ids() - present
