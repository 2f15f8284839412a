"""A large corpus as Snakemake jobs. Each job has a file that names its shards, and writes a file of counts."""

from __future__ import annotations

import json
import os
from collections.abc import Sequence
from dataclasses import asdict
from hashlib import sha256
from pathlib import Path
from typing import Any

from quorum.storage.files import write_text
from quorum.storage.home import LIBRARY
from quorum.tools.scan.files import Account, Examples, scan_files
from quorum.workflow.sources import modules_of
from quorum.world.job_titles import Titles

PART_BYTES = 256_000_000
"""A job's shards on disk. Starting a job costs about as much as scanning 100 MB."""
JOB, COUNTS = ".job.json", ".counts.json"


def group_files(files: Sequence[Path]) -> list[list[Path]]:
    """Return consecutive files in groups of about PART_BYTES."""
    groups, size = list[list[Path]](), PART_BYTES
    for path in files:
        if size >= PART_BYTES:
            groups.append([])
            size = 0
        groups[-1].append(path)
        size += _stamp(path)[0]
    return groups


def write_jobs(groups: Sequence[Sequence[Path]], columns: Sequence[str], titles: Titles, folder: Path) -> list[Path]:
    """Write a job for each group, remove the files of other jobs, and return the paths of the counts.

    A job is named by a hash of all that it depends on, so counts are reused only for unchanged shards and code.
    """
    modules = modules_of(Path(__file__), library=LIBRARY)
    code = sha256(b"".join(Path(path).read_bytes() for path in modules)).hexdigest()
    names = []
    for group in groups:
        shards = [[str(path), *_stamp(path)] for path in group]
        job = json.dumps({"shards": shards, "columns": columns, "titles": asdict(titles), "code": code})
        names.append(sha256(job.encode()).hexdigest()[:16])
        if not (path := folder / f"{names[-1]}{JOB}").exists():
            write_text(path, job)
    for path in (*folder.glob(f"*{JOB}"), *folder.glob(f"*{COUNTS}")):
        if path.name.partition(".")[0] not in names:
            path.unlink()
    return [folder / f"{name}{COUNTS}" for name in names]


def run_job(job: Path, counts: Path) -> None:
    """Scan the shards of one job."""
    given, account = json.loads(job.read_bytes()), Account()
    scan_files([Path(shard[0]) for shard in given["shards"]], given["columns"], Titles(**given["titles"]), account)
    kinds: dict[str, dict[Any, Examples]] = {
        "read": account.read,
        "problems": account.problems,
        "openings": account.openings,
    }
    lists = {name: [[key, asdict(files)] for key, files in kind.items()] for name, kind in kinds.items()}
    write_text(counts, json.dumps({**lists, "tally": account.tally}))


def add_counts(counts: Path, account: Account) -> None:
    """Add a finished job to the account. A job that skipped something is not kept, so that the next scan retries it."""
    found = json.loads(counts.read_bytes())
    account.tally.update(found["tally"])
    for description, files in found["read"]:
        account.read.setdefault(description, Examples()).merge(Examples(**files))
    for key, files in found["openings"]:
        account.openings.setdefault(key, Examples()).merge(Examples(**files))
    for (name, problem), places in found["problems"]:
        account.problems.setdefault((name, problem), Examples()).merge(Examples(**places))
    if found["problems"]:
        counts.unlink()


def _stamp(path: Path) -> tuple[int, int]:
    try:
        status = os.stat(path)
    except OSError:
        return 0, 0
    return status.st_size, status.st_mtime_ns
