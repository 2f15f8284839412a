from __future__ import annotations

import hashlib
import os
import random
import sqlite3
import subprocess
import sys
import zlib
from contextlib import closing
from dataclasses import replace
from multiprocessing import get_context
from pathlib import Path
from unittest.mock import Mock

import pandas as pd
import pyarrow.parquet as pq
import pytest
from kept_answers import MANNER, kept, write_all

from quorum.models.endpoint import exchange, recovery
from quorum.models.endpoint.cache import Cache
from quorum.models.endpoint.request_locks import RequestLocks
from quorum.models.endpoint.storage import StorageError, open_database
from quorum.storage import tables
from quorum.storage.catalogue import SCHEMAS


@pytest.fixture
def cache(tmp_path) -> Cache:
    return Cache(tmp_path / "folder" / "answers.sqlite")


@pytest.mark.slow
def test_what_is_stored_is_found_whole(cache):
    stored = [kept(i) for i in range(1203)]  # more than one statement takes
    assert cache.store(stored) == 1203
    keys = [one.key for one in stored]
    assert cache.look_up(keys) == {one.key: one.answer for one in stored}
    assert list(cache.kept(keys[:3])) == sorted(stored[:3], key=lambda one: one.key)
    assert cache.look_up([kept(2000).key]) == cache.look_up([]) == {}


def test_an_answer_is_never_replaced(cache):
    first = kept(1)
    cache.store([first])
    assert cache.store([replace(first, answer=replace(first.answer, text="another"))]) == 0
    assert cache.look_up([first.key])[first.key].text == first.answer.text


def test_what_was_stored_outlives_the_process_that_stored_it(tmp_path):
    path = tmp_path / "answers.sqlite"
    program = (
        "import os, sys; sys.path[:0] = sys.argv[2:]\n"
        "from quorum.models.endpoint.cache import Cache; from kept_answers import kept\n"
        "cache = Cache(sys.argv[1]); cache.store([kept(1)]); os.kill(os.getpid(), 9)"
    )
    folders = [str(Path(__file__).parents[3] / "support"), str(Path(__file__).parents[4] / "scripts")]
    assert subprocess.run([sys.executable, "-c", program, path, *folders], check=False).returncode == -9
    assert list(Cache(path).look_up([kept(1).key])) == [kept(1).key]


@pytest.mark.slow
def test_eight_processes_write_one_cache_and_nothing_is_lost_or_there_twice(tmp_path):
    """Each writes what two others write as well, in an order of its own, and all of them make the file."""
    path, n, each = tmp_path / "answers.sqlite", 8, 60
    jobs = []
    for process in range(n):
        numbers = [i % (n * each) for i in range(process * each, (process + 3) * each)]
        random.Random(process).shuffle(numbers)
        jobs.append((path, numbers))
    with get_context("spawn").Pool(n) as pool:
        new = pool.starmap(write_all, jobs, chunksize=1)
    assert sum(new) == n * each
    keys = [kept(i).key for i in range(n * each)]
    assert Cache(path).look_up(keys) == {key: kept(i).answer for i, key in enumerate(keys)}
    rows = sqlite3.connect(path).execute("SELECT count(*), count(DISTINCT key) FROM answers").fetchone()
    assert rows == (n * each, n * each)


# ---- damage ----------------------------------------------------------------------------------------------------------


@pytest.fixture(params=["answers.sqlite", "answers[8b].sqlite"])
def filled(request, tmp_path) -> Path:
    """The file of a cache of 400 answers, with nothing left in its log."""
    path = tmp_path / request.param
    cache = Cache(path)
    cache.store([kept(i) for i in range(400)])
    cache.close()
    assert not Path(f"{path}-wal").exists()
    return path


def cut_in_half(path: Path) -> None:
    os.truncate(path, path.stat().st_size // 2)


def execute(path: Path, statement: str, *values: object) -> None:
    with closing(sqlite3.connect(path, isolation_level=None)) as connection:
        connection.execute(statement, values)


def put_noise_into_the_middle(path: Path) -> None:
    with path.open("r+b") as file:
        file.seek(path.stat().st_size // 2 // 4096 * 4096)
        file.write(random.Random(1).randbytes(4 * 4096))


def test_nothing_begins_anew_beside_a_damaged_file(filled):
    """Else a job that comes later would pay for everything again, unasked."""
    cut_in_half(filled)
    for _ in range(2):
        with pytest.raises(StorageError, match="damaged"):
            Cache(filled)
    (aside,) = filled.parent.glob("answers*.sqlite.damaged-*Z")
    aside.rename(filled.parent / "elsewhere")
    assert Cache(filled).look_up([kept(1).key]) == {}


@pytest.mark.slow
@pytest.mark.parametrize(("damage", "least"), [(cut_in_half, 100), (put_noise_into_the_middle, 300)])
def test_a_damaged_file_is_set_aside_unchanged_and_what_is_whole_is_taken_over(filled, damage, least):
    damage(filled)
    content = filled.read_bytes()
    with pytest.raises(StorageError, match=r"(?s)sqlite: is damaged .*sqlite\.damaged-.*recover_answers"):
        Cache(filled)
    (aside,) = filled.parent.glob("answers*.sqlite.damaged-*Z")
    assert not filled.exists()
    (new,) = recovery.recover(filled).values()
    all_of_them = {kept(i).key: kept(i) for i in range(400)}
    found = list(Cache(filled).kept(all_of_them))
    assert least <= len(found) == new < 400
    assert all(all_of_them[one.key] == one for one in found)
    assert aside.read_bytes() == content


@pytest.mark.slow
def test_an_interrupted_recovery_leaves_no_empty_cache_behind(filled, monkeypatch):
    cut_in_half(filled)
    with pytest.raises(StorageError):
        Cache(filled)
    with monkeypatch.context() as patched, pytest.raises(KeyboardInterrupt):
        patched.setattr("quorum.models.endpoint.answers.read_again", Mock(side_effect=KeyboardInterrupt))
        recovery.recover(filled)
    with pytest.raises(StorageError, match="damaged"):
        Cache(filled)
    assert sum(recovery.recover(filled).values()) >= 100


@pytest.mark.slow
def test_an_answer_whose_request_is_not_its_own_is_not_taken_over(filled):
    other = [zlib.compress(b'{"mode": "completions"}\n["another", 0]'), kept(3).key]
    execute(filled, "UPDATE answers SET request = ? WHERE key = ?", *other)
    filled.rename(f"{filled}.damaged-20260101T000000Z")
    assert list(recovery.recover(filled).values()) == [399]
    assert kept(3).key not in Cache(filled).look_up([kept(3).key, kept(4).key])


@pytest.mark.slow
def test_damage_that_shows_later_is_told_too(filled):
    cache = Cache(filled)
    cache._connection.execute("PRAGMA cache_size = 1")
    filled.write_bytes(random.Random(1).randbytes(filled.stat().st_size))
    with pytest.raises(StorageError, match="damaged"):
        cache.look_up([kept(i).key for i in range(400)])


def test_an_answer_that_is_not_what_was_stored_is_told(filled):
    execute(filled, "UPDATE answers SET response = ? WHERE key = ?", b"noise", kept(3).key)
    with pytest.raises(StorageError, match=kept(3).key.hex()):
        list(Cache(filled).kept([kept(3).key]))


def another_programs_database(path: Path) -> None:
    execute(path, "CREATE TABLE mine (x)")
    # As likely as any number, and that of a cache too.
    execute(path, "PRAGMA user_version = 4")


@pytest.mark.parametrize(
    "write",
    [
        another_programs_database,
        lambda path: path.write_text("patient,note\n1,well\n"),
        lambda path: path.write_bytes(random.Random(1).randbytes(9999)),
        lambda path: path.mkdir(),
        os.mkfifo,
    ],
)
def test_what_somebody_else_made_is_left_as_it_is(tmp_path, write):
    path = tmp_path / "answers.sqlite"
    write(path)
    before = path.read_bytes() if path.is_file() else None
    with pytest.raises(StorageError, match=r"answers\.sqlite: exists, but is not a Quorum cache"):
        Cache(path)
    assert list(tmp_path.iterdir()) == [path]
    assert before is None or path.read_bytes() == before


@pytest.mark.slow
@pytest.mark.parametrize("version", [1, 2, 3, 4])
def test_a_cache_of_an_earlier_version_is_read_anew(filled, version):
    """Its answers were read by other rules: thinking was text, and until version 4 an error beside a text an answer."""
    thought = '{"choices": [{"text": "<think>he?</think> she"}], "usage": {}, "model": "another"}'
    broken = '{"choices": [{"text": " he", "error": {"message": "lost"}}], "usage": {}}'
    for column in ["unanswered", "model"] if version == 1 else ["model"]:
        execute(filled, f"ALTER TABLE answers DROP COLUMN {column}")
    execute(filled, f"PRAGMA user_version = {version}")
    for i, response in ((1, thought), (2, broken)):
        execute(filled, "UPDATE answers SET response = ? WHERE key = ?", zlib.compress(response.encode()), kept(i).key)
    found = Cache(filled).look_up([kept(i).key for i in range(400)])
    thought_of = found.pop(kept(1).key)
    assert (thought_of.text, thought_of.model) == (" she", "another")
    # What was paid for under rules that knew errors is never asked for again.
    assert found == {kept(i).key: kept(i).answer for i in range(400) if i != 1 and (i != 2 or version == 4)}


def test_a_folder_that_cannot_be_made_is_named(tmp_path):
    (tmp_path / "file").write_text("")
    with pytest.raises(StorageError, match=r"file/answers\.sqlite: cannot be used"):
        Cache(tmp_path / "file" / "answers.sqlite")


@pytest.mark.slow
def test_a_full_disk_is_told_and_nothing_is_set_aside(filled):
    cache = Cache(filled)
    cache._connection.execute("PRAGMA max_page_count = 1")
    with pytest.raises(StorageError, match="full"):
        for i in range(400, 800):
            cache.store([kept(i)])
    with pytest.raises(StorageError, match="full"):
        for i in range(9999):
            cache.note_import(f"{i:064}")
    assert filled.exists() and not list(filled.parent.glob("*damaged*"))


@pytest.mark.slow
def test_a_file_that_stays_locked_is_told(filled, monkeypatch):
    monkeypatch.setattr("quorum.models.endpoint.storage.PATIENCE", 0.1)
    other = sqlite3.connect(filled, isolation_level=None)
    other.execute("BEGIN IMMEDIATE")
    with pytest.raises(StorageError, match="locked"):
        open_database(filled, "", 1, durable=True)


# ---- claims ----------------------------------------------------------------------------------------------------------


def held(path: Path, key: bytes, taken, end) -> None:
    assert RequestLocks(path).take(key)
    taken.set()
    end.wait()


@pytest.mark.slow
def test_a_claim_holds_until_it_is_lifted_or_its_process_is_killed(tmp_path):
    path, context = tmp_path / "claims", get_context("spawn")
    taken, end = context.Event(), context.Event()
    other = context.Process(target=held, args=(path, kept(1).key, taken, end))
    other.start()
    taken.wait()
    ours = RequestLocks(path)
    assert not ours.take(kept(1).key)
    assert ours.take(kept(2).key)
    other.kill()
    other.join()
    assert ours.take(kept(1).key)
    ours.release(kept(1).key)
    ours.close()


# ---- publication -----------------------------------------------------------------------------------------------------


def test_published_answers_serve_another_cache(cache, tmp_path):
    stored = [kept(i) for i in range(5)]
    cache.store(stored)
    keys = [one.key for one in stored]
    frame = exchange.exported(cache, keys[:3])
    tables.write_table(frame, tmp_path / "answers.parquet", SCHEMAS["answers"])
    assert set(frame["server"]) == {MANNER.server} and set(frame["model"]) == {"m"}
    other = Cache(tmp_path / "other.sqlite")
    assert exchange.import_once(other, tmp_path / "answers.parquet") == 3
    assert exchange.import_once(other, tmp_path / "answers.parquet") == 0
    assert list(other.kept(keys)) == list(cache.kept(keys[:3]))


def test_answers_that_were_published_before_they_had_the_models_name_still_serve(cache, tmp_path):
    cache.store([kept(1)])
    table = tables.validate(exchange.exported(cache, [kept(1).key]), SCHEMAS["answers"])
    pq.write_table(table.drop_columns(["answered_by"]), tmp_path / "old.parquet")
    other = Cache(tmp_path / "other.sqlite")
    assert exchange.import_once(other, tmp_path / "old.parquet") == 1
    assert other.look_up([kept(1).key]) == {kept(1).key: kept(1).answer}


def test_nothing_to_publish_is_an_empty_table(cache):
    tables.validate(exchange.exported(cache, []), SCHEMAS["answers"])
    assert exchange.exported(cache, []).empty


ENDLESS = '{"mode": "chat"}\n' + "[" * 100_000


@pytest.mark.parametrize(
    ("changes", "words"),
    [
        ({"request": "a\nb"}, "the key"),
        ({"answered_at": "yesterday"}, "not a valid request and response"),
        ({"request": ENDLESS, "key": hashlib.sha256(ENDLESS.encode()).hexdigest()}, "not a valid request and response"),
    ],
)
def test_a_false_row_is_named_and_nothing_is_imported(cache, tmp_path, changes, words):
    source = Cache(tmp_path / "source.sqlite")
    source.store([kept(i) for i in range(3)])
    frame = exchange.exported(source, [kept(i).key for i in range(3)])
    frame.loc[1, list(changes)] = list(changes.values())
    path = tmp_path / "answers.parquet"
    tables.write_table(frame, path, SCHEMAS["answers"])
    with pytest.raises(tables.TableError, match=f"answers.parquet: row 1: {words}"):
        exchange.import_once(cache, path)
    assert cache.look_up([kept(i).key for i in range(3)]) == {}


def test_a_file_that_is_not_there_or_no_table_is_named(cache, tmp_path):
    with pytest.raises(tables.TableError, match=r"gone\.parquet"):
        exchange.import_once(cache, tmp_path / "gone.parquet")
    (tmp_path / "other.parquet").write_text("a,b")
    with pytest.raises(tables.TableError, match=r"other\.parquet") as refused:
        exchange.import_once(cache, tmp_path / "other.parquet")
    assert "to rebuild it" not in str(refused.value)
    pd.DataFrame({"a": [1]}).to_parquet(tmp_path / "another.parquet")
    with pytest.raises(tables.TableError, match=r"another\.parquet"):
        exchange.import_once(cache, tmp_path / "another.parquet")
