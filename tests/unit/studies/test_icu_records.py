"""Reading the ICU records: a worked example, every container, the landmark, faulty files and the download."""

import tarfile
import threading
import zipfile
from http.server import BaseHTTPRequestHandler, HTTPServer

import numpy as np
import pandas as pd
import pytest
from icu_records import HEADER, make_records, write_set

from quorum.inputs.readers.icu.archives import RecordError
from quorum.inputs.readers.icu.ranges import RANGES
from quorum.inputs.readers.icu.records import DESCRIPTORS, SERIES
from quorum.storage.log.logbook import ToldError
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


def write_container(path, files):
    """Write the files, by their names, into a folder, a .zip or a .tar.gz, and return its path."""
    if path.suffix == ".gz":
        return write_set(path.parent, {}, OUTCOMES, [(tarfile.TarInfo(name), files[name].encode()) for name in files])[
            0
        ]
    with zipfile.ZipFile(path.with_suffix(".zip"), "w") as archive:
        for name, text in files.items():
            archive.writestr(name, text)
        if not path.suffix:
            archive.extractall(path)
    return path


@pytest.mark.parametrize(
    ("container", "separator"), [("set-a", "/"), ("set-a.zip", "/"), ("set-a.zip", "\\"), ("set-a.tar.gz", "/")]
)
def test_records_are_found_at_any_depth(tmp_path, container, separator):
    paths = write_set(tmp_path / "flat", RECORDS, OUTCOMES)
    folders = ["", "set-a/", "copy/2012/set-a/"]
    files = {f"{folders[k % 3]}{k}.txt".replace("/", separator): text for k, text in RECORDS.items()}
    files |= {"__MACOSX/set-a/._100000.txt": "\0", "copy/notes.txt": "no record"}
    assert_same_features(read(paths), read((write_container(tmp_path / container, files), paths[1])))


def test_a_linked_folder_is_read_once(tmp_path):
    paths = write_set(tmp_path, RECORDS, OUTCOMES)
    stored = write_container(tmp_path / "stored", {f"{k}.txt": text for k, text in RECORDS.items()})
    (tmp_path / "set-a").mkdir()
    (tmp_path / "set-a" / "records").symlink_to(stored)
    (stored / "back").symlink_to(tmp_path / "set-a")
    assert_same_features(read(paths), read((tmp_path / "set-a", paths[1])))


@pytest.mark.parametrize("container", ["set-a", "set-a.zip", "set-a.tar.gz"])
def test_an_id_that_occurs_twice_names_both_files(tmp_path, container):
    outcomes = write_set(tmp_path, RECORDS, OUTCOMES)[1]
    files = {f"new/{k}.txt": text for k, text in RECORDS.items()} | {"old/100004.txt": RECORDS[100_004]}
    with pytest.raises(RecordError, match=rf"{container}/new/100004\.txt and as .*{container}/old/100004\.txt"):
        read((write_container(tmp_path / container, files), outcomes))


def test_an_id_in_two_sets_names_both_files(tmp_path):
    sets = {name: write_set(tmp_path / name, RECORDS, OUTCOMES) for name in ("first", "second")}
    with pytest.raises(RecordError, match=r"first/.*100000\.txt and as .*second/.*100000\.txt"):
        cohort.read_challenge(sets, "a test", 14, "women")


def test_a_folder_without_records_is_refused_as_such(tmp_path):
    outcomes = write_set(tmp_path, RECORDS, OUTCOMES)[1]
    with pytest.raises(RecordError, match=r"has no record such as .* in any subfolder"):
        read((write_container(tmp_path / "set-a", {"inner/readme.txt": "text"}), outcomes))


def read_with_values(folder, lines):
    """Return the cohort of two women who have these lines and nothing else."""
    records = {k: f"Time,Parameter,Value\n00:00,RecordID,{k}\n00:00,Gender,0\n{lines}" for k in (1, 2)}
    return read(write_set(folder, records, HEADER + "1,0,0,15,-1,0\n2,0,0,3,-1,0\n"))


def test_impossible_values_are_treated_as_not_recorded_and_counted(tmp_path, capsys, monkeypatch):
    monkeypatch.setattr(cohort, "RECORDS_PER_CHUNK", 1)
    possible = "01:00,Temp,37\n01:00,pH,7.3\n01:00,Na,-1\n"
    expected = read_with_values(tmp_path, possible)
    assert capsys.readouterr().err == ""
    wrong = {"Age": 200, "Height": 1.7, "ICUType": 2.5, "Temp": 98.6, "pH": 741, "Weight": 0, "FiO2": 40, "HR": -5}
    lines = "".join(f"00:00,{name},{value}\n" for name, value in wrong.items())
    found = read_with_values(tmp_path, f"{lines}{possible}05:00,Temp,-17.8\n")
    assert_same_features(expected, found)
    assert found.people[["Age", "Height", "ICUType=2"]].isna().all(axis=None)
    (warning,) = capsys.readouterr().err.splitlines()
    assert all(f"{name} {4 if name == 'Temp' else 2} (" in warning for name in wrong)
    assert "set-a.tar.gz" in warning and "Na " not in warning


def test_extreme_but_possible_values_stay(tmp_path, capsys):
    extreme = {"Temp": 14, "pH": 6.5, "HR": 0, "Glucose": 2000, "Weight": 400, "K": 11, "GCS": 3, "SaO2": 100}
    lines = "".join(f"00:00,{name},{value}\n" for name, value in (extreme | {"Age": 108, "Height": 110}).items())
    row = read_with_values(tmp_path, lines).people.iloc[0]
    assert {name: row[f"{name}_mean"] for name in extreme} == extreme and (row["Age"], row["Height"]) == (108, 110)
    assert capsys.readouterr().err == ""


def test_every_parameter_has_a_range():
    assert RANGES.keys() == {*DESCRIPTORS, *SERIES} - {"RecordID"}


def test_no_value_from_the_landmark_on_reaches_a_feature(tmp_path):
    late = {record: f"{text}48:00,HR,199\n50:00,Na,199\n50:00,Height,199\n" for record, text in RECORDS.items()}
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


@pytest.mark.parametrize(("folder", "message"), [("absent", "404"), ("cut", "Connection broken")])
def test_a_failed_download_leaves_no_file(tmp_path, server, folder, message):
    with pytest.raises(ToldError, match=rf"set-a\.tar\.gz .*{message}.*icu\.data_folder"):
        download(f"{server}/{folder}", [tmp_path / "got" / "set-a.tar.gz"])
    assert list((tmp_path / "got").iterdir()) == []
