"""Files appear whole, or not at all, and a full disk is told in words."""

from __future__ import annotations

import errno
import os
import stat
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from unittest.mock import Mock

import pyarrow as pa
import pyarrow.parquet as pq
import pytest
from folder_listing import everything_in
from safetensors import SafetensorError

from quorum.storage import files
from quorum.storage.home import LIBRARY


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


def start_writer(code, folder):
    program = f"import os, sys\nfrom pathlib import Path\nfrom quorum.storage import files\n{code}"
    environment = os.environ | {"PYTHONPATH": str(LIBRARY)}
    return subprocess.Popen(
        [sys.executable, "-c", program], cwd=folder, env=environment, stdin=subprocess.PIPE, stdout=subprocess.PIPE
    )


@pytest.mark.slow
def test_a_workspace_goes_with_the_next_write_once_its_process_is_dead(tmp_path):
    code = "with files.workspace('rows') as folder: (folder / 'row').touch(); print(flush=True); input()"
    with start_writer(code, tmp_path) as writer:
        writer.stdout.readline()
        [workspace] = tmp_path.iterdir()
        os.utime(workspace, (0, 0))
        files.write_text(tmp_path / "other", "")
        assert (workspace / "row").exists()
        os.utime(workspace)
        writer.kill()
    files.write_text(tmp_path / "other", "")
    assert everything_in(tmp_path) == ["other"]


def test_only_workspaces_that_are_known_to_be_abandoned_are_removed(tmp_path):
    folder = tmp_path / ".quorum"
    staying = ["campaigns", ".rows-ab12cd34@00000000.quorum-tmp"]
    old = ".rows-ef56ab78@00000000.quorum-tmp"
    for name in (*staying, old, "verify-x1y2z3", ".model@main-x1y2z3.quorum-tmp"):
        (folder / name / "rows").mkdir(parents=True)
    os.utime(folder / old, (0, 0))
    (folder / "link.quorum-tmp").symlink_to("campaigns")
    (folder / "verify-x1y2z3" / "link").symlink_to(folder / "campaigns")
    (tmp_path / "verify-mine").mkdir()
    files.remove_abandoned(folder)
    files.remove_abandoned(tmp_path)
    assert {path.name for path in folder.iterdir()} == {*staying, "link.quorum-tmp"}
    assert (folder / "campaigns" / "rows").exists() and (tmp_path / "verify-mine").exists()


@pytest.mark.parametrize("name", ["new", "new/deeper", "empty", "link", "dangling", "n" * 250])
def test_a_new_folder_appears_whole_or_not_at_all(tmp_path, name):
    (tmp_path / "empty").mkdir()
    (tmp_path / "link").symlink_to("empty")
    (tmp_path / "dangling").symlink_to("absent")
    path, inode = tmp_path / name, (tmp_path / "empty").stat().st_ino
    with pytest.raises(OSError, match=f"{name}: the disk is full"), files.new_folder(path) as staged:
        (staged / "a").touch()
        files.atomically(staged / "b", Mock(side_effect=OSError(errno.ENOSPC, "full")))
    assert not list(path.glob("*")) and not list(tmp_path.rglob(".*"))
    with files.new_folder(path) as staged:
        (staged / "a").touch()
        assert not (path / "a").exists()
    assert everything_in(path) == ["a"] and (tmp_path / "empty").stat().st_ino == inode
    with pytest.raises(OSError, match=f"{name} exists already"), files.new_folder(path):
        pass


@pytest.mark.slow
@pytest.mark.parametrize(("renames", "expected"), [(0, []), (1, ["a", "b"]), (2, ["a", "b"])])
def test_a_kill_while_an_empty_folder_is_filled_is_finished_or_undone(tmp_path, renames, expected):
    code = f"""
events = iter(range({renames}, -1, -1))
sys.addaudithook(lambda event, _: event == "os.rename" and not next(events) and os._exit(9))
with files.new_folder(Path()) as staged:
    (staged / "a").touch()
    (staged / "b").touch()
"""
    with start_writer(code, tmp_path) as writer:
        assert writer.wait() == 9
    files.remove_abandoned(tmp_path)
    assert everything_in(tmp_path) == expected


@pytest.mark.parametrize("exists", [False, True])
def test_of_several_writers_of_one_new_folder_one_wins(tmp_path, exists):
    def write(name):
        with files.new_folder(tmp_path / "out") as staged:
            (staged / name).touch()
            time.sleep(0.02)

    if exists:
        (tmp_path / "out").mkdir()
    with ThreadPoolExecutor(4) as pool:
        futures = {name: pool.submit(write, name) for name in "abcd"}
    [winner] = [name for name, future in futures.items() if not future.exception()]
    assert everything_in(tmp_path / "out") == [winner] and len(list(tmp_path.iterdir())) == 1
    assert sum("out exists already" in str(future.exception()) for future in futures.values()) == 3


def test_a_read_only_disk_is_told_with_the_folder_that_was_named(tmp_path, monkeypatch):
    monkeypatch.setattr(files.tempfile, "mkdtemp", Mock(side_effect=OSError(errno.EROFS, "", "x.quorum-tmp")))
    with pytest.raises(OSError, match=r"^\S+/out: cannot be written \(Read-only"), files.new_folder(tmp_path / "out"):
        pass
