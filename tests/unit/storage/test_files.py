"""Files appear whole, or not at all, and a full disk is told in words."""

from __future__ import annotations

import errno
import os
import stat
from pathlib import Path

import pyarrow as pa
import pyarrow.parquet as pq
import pytest
from folder_listing import everything_in
from safetensors import SafetensorError

from quorum.storage import files


@pytest.mark.parametrize("failure", [RuntimeError, KeyboardInterrupt, SystemExit, OSError])
def test_a_failed_write_leaves_the_old_file_and_nothing_else(tmp_path, failure):
    path = tmp_path / "t.parquet"
    path.write_bytes(b"from before")

    def write(temporary):
        temporary.write_bytes(b"half")
        raise failure

    with pytest.raises(failure):
        files.atomically(path, write)
    assert path.read_bytes() == b"from before"
    assert everything_in(tmp_path) == ["t.parquet"]


def test_a_write_is_seen_only_when_it_is_whole(tmp_path):
    path = tmp_path / "t.parquet"
    seen = []

    def write(temporary):
        temporary.write_bytes(b"half")
        seen.append(path.exists())
        assert temporary.parent.parent == path.parent  # on another disk the rename would be a copy
        assert temporary.name == path.name  # some writers choose the format by it
        temporary.write_bytes(b"whole")

    files.atomically(path, write)
    assert seen == [False] and path.read_bytes() == b"whole"


@pytest.mark.parametrize(("umask", "usual"), [(0o022, 0o644), (0o027, 0o640), (0o077, 0o600)])
def test_others_may_read_what_the_umask_allows_and_nothing_private(tmp_path, umask, usual):
    def secretly(temporary):
        temporary.touch(0o600)

    before = os.umask(umask)
    try:
        files.atomically(tmp_path / "usual", secretly)
        files.atomically(tmp_path / "private", Path.touch, private=True)
    finally:
        os.umask(before)
    modes = {path.name: stat.S_IMODE(path.stat().st_mode) for path in tmp_path.iterdir()}
    assert modes == {"usual": usual, "private": 0o600}


def test_a_workspace_leaves_that_of_a_running_job_alone(tmp_path):
    with files.workspace(tmp_path / "model") as running, files.workspace(tmp_path / "model") as second:
        assert running.is_dir() and second != running
    assert not list(tmp_path.iterdir())


def by_safetensors(temporary):
    # Never at /dev/full: it renames a file of its own to the name that it is given.
    temporary.write_bytes(b"half")
    raise SafetensorError("Error while serializing: I/O error: No space left on device (os error 28)")


def by_python(temporary):
    with Path("/dev/full").open("wb") as full:
        full.write(b"x" * 100_000)


def by_pyarrow(temporary):
    # Never by its name: pyarrow deletes what it could not write.
    with Path("/dev/full").open("wb") as full:
        pq.write_table(pa.table({"x": range(10_000)}), full)


@pytest.mark.parametrize("write", [by_python, by_pyarrow, by_safetensors])
def test_a_full_disk_is_told_in_the_same_words_by_every_library(tmp_path, write):
    if not Path("/dev/full").is_char_device():
        pytest.skip("no /dev/full, the disk that is always full")
    path = tmp_path / "t.bin"
    with pytest.raises(files.FullDiskError) as told:
        files.atomically(path, write)
    assert str(told.value).startswith(f"{path}: the disk is full")
    assert told.value.errno == errno.ENOSPC
    assert everything_in(tmp_path) == []


def test_a_used_up_quota_is_told_and_the_innermost_path_is_named(tmp_path):
    def write(temporary):
        raise OSError(errno.EDQUOT, os.strerror(errno.EDQUOT))

    with (
        pytest.raises(files.FullDiskError, match=r"weights: .*quota") as told,
        files.workspace(tmp_path / "model") as folder,
    ):
        files.atomically(folder / "weights", write)
    assert told.value.errno == errno.EDQUOT


def test_other_errors_stay_what_they_are(tmp_path):
    with pytest.raises(PermissionError, match="mine"), files.told_if_full(tmp_path):
        raise PermissionError(errno.EACCES, "not", "mine")


def test_a_folder_that_can_be_written_to_is_made_and_left_as_it_is(tmp_path):
    files.writable_or_exit(tmp_path / "results")
    assert everything_in(tmp_path) == ["results"]


def test_a_folder_that_cannot_be_written_to_ends_the_program_with_the_reason(tmp_path):
    (tmp_path / "results").touch()
    with pytest.raises(SystemExit, match=r"^error: .*results: .* \(File exists\)"):
        files.writable_or_exit(tmp_path / "results")
