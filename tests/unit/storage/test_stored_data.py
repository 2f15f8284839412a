"""What earlier releases stored opens whole. tests/stored has it, by their own code."""

import json
import os
import shutil
import sqlite3
from contextlib import closing
from multiprocessing import get_context
from pathlib import Path

import pandas as pd
import pyarrow as pa
import pyarrow.parquet as pq
import pytest

import quorum
from quorum.models.endpoint import cache as caches
from quorum.models.endpoint import exchange
from quorum.storage import tables
from quorum.storage.catalogue import SCHEMAS
from quorum.storage.earlier_configurations import of_run
from quorum.storage.formats import COLUMNS, FORMATS, LEFT_OUT
from quorum.studies.bargaining.monitor import records

ROOT = Path(__file__).parents[3]
STORED = ROOT / "tests" / "stored"
RELEASES = sorted(path.name for path in STORED.glob("[0-9]") if path.is_dir())


def rows(path):
    with closing(sqlite3.connect(path)) as connection:
        return connection.execute("SELECT request, response, answered_at FROM answers ORDER BY answered_at").fetchall()


@pytest.fixture(params=RELEASES)
def release(request):
    return STORED / request.param


@pytest.fixture
def cache(release, tmp_path):
    return Path(shutil.copy(release / "answers.sqlite", tmp_path / "answers.sqlite"))


def test_every_format_has_what_its_release_stored():
    assert [str(number) for number in FORMATS] == RELEASES


def test_no_paid_answer_is_lost_by_an_upgrade(cache):
    cache.chmod(0o600)
    before = rows(cache)
    caches.Cache(cache).close()
    assert rows(cache) == before
    (copy,) = cache.parent.glob("answers.sqlite.version*")
    assert rows(copy) == before and copy.stat().st_mode & 0o777 == 0o600


def test_an_answer_that_cannot_be_used_is_marked_and_can_be_asked_for_again(tmp_path):
    path = Path(shutil.copy(STORED / "1" / "answers.sqlite", tmp_path))
    with closing(sqlite3.connect(path)) as connection:
        keys = dict(connection.execute("SELECT response, key FROM answers"))
    keys = list(keys.values())
    opened = caches.Cache(path)
    there = opened.look_up(keys)
    assert len(keys) == 6 and len(there) == 4
    (lost, other) = set(keys) - set(there)
    opened.store([caches.Kept(lost, "request", "response", next(iter(there.values())), 2e9)])
    assert set(opened.look_up(keys)) == set(keys) - {other}
    opened.close()
    assert len(rows(path)) == 7
    with closing(sqlite3.connect(path)) as connection:
        marked = connection.execute("SELECT unusable FROM answers WHERE unusable != ''").fetchall()
    assert len(marked) == 2 and all("finish_reason" in why for (why,) in marked)


def killed_while_upgrading(path):
    calls = iter([caches.reading.read_again, lambda *kept: os._exit(9)])
    caches.reading.read_again = lambda *kept: next(calls)(*kept)
    caches.Cache(path)


def test_an_upgrade_that_was_killed_goes_on(cache):
    before = rows(cache)
    process = get_context("fork").Process(target=killed_while_upgrading, args=[cache])
    process.start()
    process.join()
    assert process.exitcode == 9 and rows(cache) == before
    caches.Cache(cache).close()
    assert rows(cache) == before


def test_answers_that_were_published_are_taken_over(release, tmp_path, capsys):
    published = release / "answers.parquet"
    opened = caches.Cache(tmp_path / "new.sqlite")
    usable = {"1": 4, "2": 3}[release.name]
    assert exchange.import_once(opened, published) == usable
    assert opened.earlier() == {exchange.made_by(published): usable}
    opened.close()
    left_out = len(pq.read_table(published)) - usable
    assert (f"{left_out} of " in capsys.readouterr().err) == bool(left_out)


@pytest.mark.slow
def test_a_finished_run_is_read_with_the_columns_of_today(release):
    found = quorum.read_run(release / "run")
    stored = {path.stem: pq.read_table(path) for path in (release / "run" / "tables").glob("*.parquet")}
    assert set(found) == set(stored)
    for name, frame in found.items():
        assert list(frame.columns) == SCHEMAS[name].names and len(frame) == len(stored[name])
    there = stored["tipping_curve"].to_pandas()
    old = "exact_male_share" if "exact_male_share" in there else "exact_share"
    pd.testing.assert_series_equal(found["tipping_curve"]["exact_share"], there[old], check_names=False)
    assert len(quorum.plan(120, run=release / "run")) > 1


@pytest.mark.slow
def test_no_column_of_a_published_table_is_gone(release, tmp_path):
    for name, columns in json.loads((release / "offered.json").read_text())["tables"].items():
        assert {COLUMNS.get(c, c) if c not in SCHEMAS[name].names else c for c in columns} <= {
            *SCHEMAS[name].names,
            *LEFT_OUT,
        }
        empty = pa.table({column: pa.array([], tables.DTYPES[dtype]) for column, dtype in columns.items()})
        pq.write_table(empty, tmp_path / "table.parquet")
        assert list(tables.read_table(tmp_path / "table.parquet", SCHEMAS[name]).columns) == SCHEMAS[name].names


@pytest.mark.slow
@pytest.mark.parametrize("name", [name for name, own in SCHEMAS.items() if any(c.added for c in own.columns)])
def test_a_table_without_its_later_columns_has_them_for_every_reader(name, tmp_path):
    declared = SCHEMAS[name]
    path = tmp_path / "tables" / f"{name}.parquet"
    path.parent.mkdir()
    later = [column.name for column in declared.columns if column.added]
    pq.write_table(tables.schema(declared).empty_table().drop_columns(later), path)
    assert list(tables.read_table(path, declared)) == list(tables.read_table(path)) == declared.names


def test_a_table_of_a_later_format_is_refused(tmp_path):
    later = pa.table({"file": ["a"], "answers": [1]}).replace_schema_metadata({"quorum.format": "99"})
    pq.write_table(later, tmp_path / "later.parquet")
    with pytest.raises(tables.TableError, match=r"later\.parquet: has format 99"):
        tables.read_table(tmp_path / "later.parquet", SCHEMAS["recovered_answers"])


def test_the_monitor_goes_on_from_its_records(release, tmp_path, capsys):
    folder = Path(shutil.copytree(release / "monitor", tmp_path / "monitor"))
    before = json.loads((folder / "setup.json").read_text())
    stored = [pq.read_table(path) for path in sorted((folder / "judged").glob("*.parquet"))]
    moved = f"/another/clone/{Path(before['folder']).name}"
    now = before | {"format": 2, "version": "now", "background": "other sentences", "folder": moved}
    seen = records.resume(folder, now)
    assert len(seen.verdicts) == sum(map(len, stored)) > 0
    assert set(seen.verdicts["group"]) <= {"common", "sought", "other", "none"}
    assert json.loads((folder / "setup.earlier.json").read_text()) == before
    assert "earlier version" in capsys.readouterr().err
    assert len(records.resume(folder, now).files) == len(seen.files)
    assert not capsys.readouterr().err
    for key, value in {"defense": "other", "folder": "/another/campaign"}.items():
        with pytest.raises(records.RecordsError, match=f"a different {key}"):
            records.resume(folder, now | {"version": "later", key: value})


@pytest.mark.parametrize("path", sorted(STORED.glob("???*/offered.json")), ids=lambda path: path.parent.name)
def test_the_tables_of_later_releases_have_todays_columns(path):
    for name, columns in json.loads(path.read_bytes())["tables"].items():
        assert columns.items() <= {column.name: column.dtype for column in SCHEMAS[name].columns}.items(), name
        # Otherwise that release's stored table would be refused.
        assert all(column.added or column.name in columns for column in SCHEMAS[name].columns), name


def test_a_table_with_copies_under_earlier_names_opens_with_its_values(tmp_path):
    declared, path = SCHEMAS["tipping_curve"], tmp_path / "tipping_curve.parquet"
    curve = tables.read_table(STORED / "2" / "run" / "tables" / path.name, declared)
    tables.write_table(curve, path, declared)
    stored = pq.read_table(path)
    pq.write_table(stored.append_column("male_share", stored["share"]), path)
    for frame in (tables.read_table(path), tables.read_table(path, declared)):
        pd.testing.assert_frame_equal(frame, curve)


def test_a_stored_configuration_gets_todays_keys():
    stored = {"world": {"male_share": 0.7}, "minority": {"flips": 5}, "statistics": {"target": 0.5, "resamples": 200}}
    flips = [0, 0.25, 0.5, 0.75, 1]
    assert of_run(stored) == {"axis": "gender", "world": {"share": 0.7}, "minority": {"flips": flips}, "statistics": {}}
