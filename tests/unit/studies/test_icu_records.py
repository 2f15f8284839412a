"""Reading the ICU records: a worked example, every container, the landmark, faulty files and the download."""

import tarfile
import threading
import zipfile
from http.server import BaseHTTPRequestHandler, HTTPServer

import numpy as np
import pandas as pd
import pytest
from icu_records import HEADER, make_records, write_set

from quorum.jobs.logbook import ToldError
from quorum.readers.icu.archives import RecordError
from quorum.readers.icu.records import SERIES
from quorum.studies.icu import cohort
from quorum.studies.icu.download import download

RECORDS, OUTCOMES = make_records(12)


def read(paths):
    return cohort.read_challenge({"a": paths}, "a test", 14, "women")


def assert_same_features(one, other):
    pd.testing.assert_frame_equal(one.people, other.people)
    np.testing.assert_array_equal(one.steps, other.steps)


def test_a_worked_example(tmp_path):
    values = "00:00,Height,-1\n00:30,HR,60\n00:45,HR,-1\n02:30,HR,80\n03:00,,7\n47:59,pH,7.4\n"
    sexes = {1: 0, 2: 1, 3: 0, 4: -1, 5: 1}
    records = {k: f"Time,Parameter,Value\n00:00,RecordID,{k}\n00:00,Gender,{sex}\n{values}" for k, sex in sexes.items()}
    # The third patient died, the fourth has no recorded sex, and the fifth no length of stay.
    outcomes = HEADER + "1,0,0,15,-1,0\n2,0,0,14,-1,0\n3,0,0,20,20,1\n4,0,0,20,-1,0\n5,0,0,-1,-1,0\n"
    found = read(write_set(tmp_path, records, outcomes))
    assert found.people[["person", "label", "group"]].to_numpy().tolist() == [["1", 1, 1], ["2", 0, 0]]
    row = found.people.iloc[0]
    assert row[["HR_mean", "HR_last", "HR_slope", "HR_count", "Na_count"]].tolist() == [70, 80, 10, 2, 0]
    assert np.isnan(row["Height"]) and found.steps.shape == (2, 48, 37)
    np.testing.assert_array_equal(found.steps[0, :3, SERIES.index("HR")], [60, np.nan, 80])
    assert found.steps[0, 47, SERIES.index("pH")] == pytest.approx(7.4)
    assert "2 stays of 5 records" in found.description["data"]


def test_an_archive_a_zip_and_a_folder_give_the_same_cohort(tmp_path, monkeypatch):
    paths = write_set(tmp_path, dict(reversed(RECORDS.items())), OUTCOMES, [(tarfile.TarInfo("set-a/._1.txt"), b"\0")])
    with zipfile.ZipFile(tmp_path / "set-a.zip", "w") as archive:
        for record, text in RECORDS.items():
            archive.writestr(f"set-a/{record}.txt", text)
        archive.extractall(tmp_path)
    packed = read(paths)
    monkeypatch.setattr(cohort, "RECORDS_PER_CHUNK", 5)
    for name in ("set-a.zip", "set-a"):
        other = read((tmp_path / name, paths[1]))
        assert_same_features(packed, other)
        assert other.description == packed.description


def test_no_value_from_the_landmark_on_reaches_a_feature(tmp_path):
    late = {record: f"{text}48:00,HR,999\n50:00,Na,999\n50:00,Height,999\n" for record, text in RECORDS.items()}
    assert_same_features(read(write_set(tmp_path, RECORDS, OUTCOMES)), read(write_set(tmp_path, late, OUTCOMES)))


def test_a_byte_order_mark_and_windows_line_ends_change_nothing(tmp_path):
    saved = {record: "\ufeff" + text.replace("\n", "\r\n") for record, text in RECORDS.items()}
    expected = read(write_set(tmp_path, RECORDS, OUTCOMES))
    assert_same_features(expected, read(write_set(tmp_path, saved, "\ufeff" + OUTCOMES.replace("\n", "\r\n"))))


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ("Time,", "Hour,", "100003.txt: the first line"),
        ("Height,-1", "Height,tall", "100003.txt, line 5: found"),
        ("Height,-1", "Height,inf", "100003.txt, line 5: found"),
        ("Height,-1", "Height,1,7", "100003.txt, line 5: found"),
        ("Height", "Shoes", "100003.txt, line 5: found"),
        ("RecordID,100003", "RecordID,7", "100003.txt: its RecordID"),
    ],
)
def test_a_faulty_record_is_named_with_its_line(tmp_path, old, new, message):
    with pytest.raises(RecordError, match=message):
        read(write_set(tmp_path, RECORDS | {100_003: RECORDS[100_003].replace(old, new)}, OUTCOMES))


@pytest.mark.parametrize(
    ("outcomes", "message"),
    [
        ("<html>Not found</html>", "needs whole numbers"),
        (OUTCOMES + "100000,1,1,3,-1,0\n", "line 14: repeats an id"),
        (OUTCOMES + "7,1,1,3,-1,0\n", "lacks 1 of its 13 records"),
        (OUTCOMES.replace("100005,", "7,"), "100005 has no row"),
    ],
)
def test_outcomes_that_do_not_match_the_records_are_refused(tmp_path, outcomes, message):
    with pytest.raises(RecordError, match=message):
        read(write_set(tmp_path, RECORDS, outcomes))


@pytest.mark.parametrize("kept", [0, 500, -4])
def test_a_cut_archive_is_refused(tmp_path, kept):
    paths = write_set(tmp_path, RECORDS, OUTCOMES)
    paths[0].write_bytes(paths[0].read_bytes()[:kept])
    with pytest.raises(RecordError, match=r"set-a\.tar\.gz: is damaged or incomplete"):
        read(paths)


@pytest.mark.parametrize(
    ("name", "kind", "size", "message"),
    [
        ("../1.txt", tarfile.REGTYPE, 1, "points outside"),
        ("/1.txt", tarfile.REGTYPE, 1, "points outside"),
        ("set-a/1.txt", tarfile.SYMTYPE, 0, "is a link"),
        ("set-a/big", tarfile.REGTYPE, 2_000_000, "is larger than"),
        ("set-a/100000.txt", tarfile.REGTYPE, 1, "occurs twice"),
    ],
)
def test_a_hostile_archive_is_refused_and_nothing_is_unpacked(tmp_path, name, kind, size, message):
    entry = tarfile.TarInfo(name)
    entry.type = kind
    paths = write_set(tmp_path / "data", RECORDS, OUTCOMES, [(entry, bytes(size))])
    with pytest.raises(RecordError, match=message):
        read(paths)
    assert {path for path in tmp_path.rglob("*") if not path.is_dir()} == set(paths)


@pytest.fixture
def server(tmp_path):
    """A loopback server with a synthetic set under /whole, and the first half of each file under /cut."""
    files = {path.name: path.read_bytes() for path in write_set(tmp_path / "served", RECORDS, OUTCOMES)}

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self):
            _, folder, name = self.path.split("/")
            if folder == "absent":
                return self.send_error(404)
            self.send_response(200)
            self.send_header("Content-Length", str(len(files[name])))
            self.end_headers()
            self.wfile.write(files[name][: len(files[name]) // 2 if folder == "cut" else None])

    with HTTPServer(("127.0.0.1", 0), Handler) as running:
        threading.Thread(target=running.serve_forever, args=(0.01,), daemon=True).start()
        yield f"http://127.0.0.1:{running.server_port}"
        running.shutdown()


def test_a_download_shows_the_licence_and_its_progress_and_can_be_read(tmp_path, server, capsys):
    paths = tmp_path / "set-a.tar.gz", tmp_path / "Outcomes-a.txt"
    download(f"{server}/whole/", paths)
    shown = capsys.readouterr().err
    assert "Open Data Commons Attribution" in shown and "Silva" in shown and "100%" in shown
    assert_same_features(read(paths), read(write_set(tmp_path / "local", RECORDS, OUTCOMES)))


@pytest.mark.parametrize(("folder", "message"), [("absent", "404"), ("cut", "the connection ended")])
def test_a_failed_download_leaves_no_file(tmp_path, server, folder, message):
    with pytest.raises(ToldError, match=rf"set-a\.tar\.gz .*{message}.*icu\.data_folder"):
        download(f"{server}/{folder}", [tmp_path / "got" / "set-a.tar.gz"])
    assert list((tmp_path / "got").iterdir()) == []
