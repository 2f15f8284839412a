"""Retrieval, from wheels that the tests build: no network."""

from __future__ import annotations

import hashlib
import json
import os
import socket
import subprocess
import time
import zipfile
from dataclasses import replace
from pathlib import Path

import pytest

from quorum.inputs.downloads import packages, readers
from quorum.inputs.downloads.packages import RetrievalError
from quorum.storage import tables
from quorum.storage.catalogue import SCHEMAS

RESOURCES = Path(__file__).parents[4] / "resources"
CONTENT = b"weights " * 4000


def sha256(content: bytes) -> str:
    return hashlib.sha256(content).hexdigest()


def build_wheel(folder: Path, version: str = "1.2", content: bytes = CONTENT) -> Path:
    """The smallest wheel that pip accepts; it asks for another Python and an unknown package, which must not matter."""
    folder.mkdir(parents=True, exist_ok=True)
    path = folder / f"carrier-{version}-py3-none-any.whl"
    metadata = f"Metadata-Version: 2.1\nName: carrier\nVersion: {version}\n"
    metadata += "Requires-Python: <3.0\nRequires-Dist: no-such-package-anywhere\n"
    with zipfile.ZipFile(path, "w", zipfile.ZIP_DEFLATED) as wheel:
        wheel.writestr("carrier/model.bin", content)
        wheel.writestr("carrier/data/text.jsonl", b"{}\n")
        wheel.writestr(f"carrier-{version}.dist-info/METADATA", metadata)
        wheel.writestr(
            f"carrier-{version}.dist-info/WHEEL", "Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any\n"
        )
        wheel.writestr(f"carrier-{version}.dist-info/RECORD", "")
    return path


@pytest.fixture
def registry(tmp_path, monkeypatch) -> Path:
    """A folder that is all that pip can find, whatever the settings of the machine."""
    folder = tmp_path / "registry"
    folder.mkdir()
    monkeypatch.delenv(packages.WHEELHOUSE, raising=False)
    monkeypatch.setenv("PIP_CONFIG_FILE", os.devnull)
    monkeypatch.setenv("PIP_NO_INDEX", "1")
    monkeypatch.setenv("PIP_FIND_LINKS", str(folder))
    return folder


def retrieve(folder: Path, sha256: str, size: int = 0) -> Path:
    """The wheel of the carrier, which is to have that hash, in a new folder."""
    folder.mkdir(exist_ok=True)
    return packages.retrieve_package(packages.Package("", "carrier", "1.2", sha256, size, "", ()), folder)


@pytest.mark.slow
def test_a_wheelhouse_takes_the_place_of_the_registry(registry, tmp_path, monkeypatch):
    build_wheel(tmp_path / "wheelhouse", "1.10")
    wheel = build_wheel(tmp_path / "wheelhouse")
    monkeypatch.delenv("PIP_NO_INDEX")
    monkeypatch.setenv("PIP_RETRIES", "0")
    monkeypatch.setenv(packages.WHEELHOUSE, str(wheel.parent))
    with socket.create_server(("127.0.0.1", 0)) as nobody_asks:
        nobody_asks.settimeout(0)
        monkeypatch.setenv("PIP_TIMEOUT", "1")
        monkeypatch.setenv("PIP_INDEX_URL", f"http://127.0.0.1:{nobody_asks.getsockname()[1]}/simple")
        into = retrieve(tmp_path / "out", sha256(wheel.read_bytes()))
        with pytest.raises(BlockingIOError):
            nobody_asks.accept()
    assert into.read_bytes() == wheel.read_bytes()


@pytest.mark.slow
@pytest.mark.parametrize(("size", "told"), [(20_000_000, "5 of 20, about "), (4_000_000, "4 of 4, about 0 s")])
def test_a_download_stays_in_its_folder_and_tells_how_far_it_is(tmp_path, monkeypatch, caplog, size, told):
    """pip is stood in for by 5 MB that wait until somebody has told of them; its copies can be more than the whole."""
    caplog.set_level("INFO")
    monkeypatch.setattr(packages.logbook, "REPORT_SECONDS", 0.0)

    def run(command, env, **options):
        assert Path(command[command.index("--dest") + 1]).parent == Path(env["TMPDIR"]) == tmp_path / "out"
        Path(env["TMPDIR"], "part.whl").write_bytes(bytes(5_000_000))
        for _ in range(300):
            if caplog.records:
                break
            time.sleep(0.1)
        return subprocess.CompletedProcess(command, 1, "", "")

    monkeypatch.setattr(packages.subprocess, "run", run)
    with pytest.raises(RetrievalError):
        retrieve(tmp_path / "out", "0" * 64, size)
    assert caplog.records[0].getMessage().startswith(f"MB of carrier==1.2: {told}")


@pytest.mark.slow
@pytest.mark.parametrize("damage", [lambda b: b[:200], lambda b: b[:100] + b"\0" * 50 + b[150:], lambda b: b""])
def test_a_damaged_wheel_is_a_wrong_hash_and_never_opened(registry, tmp_path, damage):
    wheel = build_wheel(registry)
    pinned = sha256(wheel.read_bytes())
    wheel.write_bytes(damage(wheel.read_bytes()))
    with pytest.raises(RetrievalError) as caught:
        retrieve(tmp_path / "out", pinned)
    caught.match(f"carrier==1.2.*Pinned: {pinned}; found: {sha256(wheel.read_bytes())}")


@pytest.mark.slow
def test_an_offline_registry_gives_the_reason_and_the_way_out(registry, tmp_path, monkeypatch):
    monkeypatch.delenv("PIP_NO_INDEX")
    monkeypatch.setenv("PIP_RETRIES", "1")
    with socket.socket() as taken:  # a port of this test's own, at which it does not listen
        taken.bind(("127.0.0.1", 0))
        monkeypatch.setenv("PIP_INDEX_URL", f"http://127.0.0.1:{taken.getsockname()[1]}/simple")
        with pytest.raises(RetrievalError) as caught:
            retrieve(tmp_path / "out", "0" * 64)
    message = str(caught.value)
    assert "carrier==1.2" in message and "refused" in message and len(message.splitlines()) == 1
    assert "QUORUM_WHEELHOUSE" in message and "PIP_FIND_LINKS" in message


@pytest.mark.slow
def test_an_sdist_is_never_built(registry, tmp_path):
    """To build a source package is to run it."""
    import io
    import tarfile

    setup = b"open('ran', 'w').close()\nfrom setuptools import setup\nsetup(name='carrier', version='1.2')\n"
    path = registry / "carrier-1.2.tar.gz"
    with tarfile.open(path, "w:gz") as archive:
        entry = tarfile.TarInfo("carrier-1.2/setup.py")
        entry.size = len(setup)
        archive.addfile(entry, io.BytesIO(setup))
    with pytest.raises(RetrievalError, match="No matching distribution"):
        retrieve(tmp_path / "out", sha256(path.read_bytes()))


REFUSAL = "WARNING: Requested carrier==1.2 has invalid metadata: Expected matching RIGHT_PARENTHESIS\n"


@pytest.fixture
def strict_pip(registry, monkeypatch) -> Path:
    """As pip is from 24.1 on: it finds the carrier, and refuses it. Every other request goes to the real one."""
    run = subprocess.run

    def refuse(command, **options):
        wanted = Path(command[command.index("--requirement") + 1]).read_text(encoding="utf-8")
        if "-m" in command and wanted.startswith("carrier"):
            return subprocess.CompletedProcess(command, 1, "", REFUSAL)
        return run(command, **options)

    monkeypatch.setattr(packages.subprocess, "run", refuse)
    return registry


def write_tool(folder: Path, program: str) -> str:
    """A wheel of a "pip 24.0" that runs the program; its SHA-256."""
    path = folder / "pip-24.0-py3-none-any.whl"
    with zipfile.ZipFile(path, "w") as wheel:
        wheel.writestr("pip/__main__.py", program)
        wheel.writestr("pip-24.0.dist-info/METADATA", "Metadata-Version: 2.1\nName: pip\nVersion: 24.0\n")
        wheel.writestr("pip-24.0.dist-info/WHEEL", "Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any\n")
        wheel.writestr("pip-24.0.dist-info/RECORD", "")
    return sha256(path.read_bytes())


@pytest.mark.slow
def test_a_wheel_with_misspelt_metadata_is_fetched_by_an_older_pip(strict_pip, tmp_path, monkeypatch):
    wheel = build_wheel(strict_pip)
    # The tool hands on to the pip that runs the tests, as a pip that does not mind.
    program = "import runpy, sys\nsys.argv[0] = 'pip'\nsys.path.pop(0)\nrunpy.run_module('pip', run_name='__main__')\n"
    monkeypatch.setattr(packages, "_OLDER_PIP", ("pip==24.0", write_tool(strict_pip, program)))
    assert retrieve(tmp_path / "out", sha256(wheel.read_bytes())).read_bytes() == wheel.read_bytes()
    with pytest.raises(RetrievalError, match="wrong SHA-256"):
        retrieve(tmp_path / "other", "0" * 64)


@pytest.mark.slow
def test_another_older_pip_than_the_pinned_one_is_never_run(strict_pip, tmp_path):
    write_tool(strict_pip, f"open({str(tmp_path / 'ran')!r}, 'w').close()\n")
    with pytest.raises(RetrievalError, match=r"pip==24\.0: .*wrong SHA-256"):
        retrieve(tmp_path / "out", "0" * 64)
    assert not (tmp_path / "ran").exists()


@pytest.mark.slow
def test_an_older_pip_out_of_reach_is_named(strict_pip, tmp_path):
    with pytest.raises(RetrievalError, match=r"pip==24\.0 could not be downloaded"):
        retrieve(tmp_path / "out", "0" * 64)


@pytest.mark.parametrize(("size", "needed"), [(0, "more is"), (92_871_040, "186 MB are")])
def test_a_disk_that_fills_under_pip_is_told_as_such(tmp_path, monkeypatch, size, needed):
    words = "ERROR: Could not install packages due to an OSError: [Errno 28] No space left on device\n"
    monkeypatch.setattr(packages, "_pip_download", lambda *_: words)
    with pytest.raises(
        RetrievalError, match=rf"carrier==1.2: the disk is full: {needed} needed in .*, \d+ MB are free"
    ):
        retrieve(tmp_path / "out", "0" * 64, size)


def test_a_member_is_read_as_it_is_or_both_hashes_are_named(tmp_path):
    wheel = build_wheel(tmp_path)
    member = packages.Member("", "carrier/model.bin", sha256(CONTENT), "", "")
    assert packages.read_member(wheel, member) == CONTENT
    with pytest.raises(RetrievalError) as caught:
        packages.read_member(wheel, replace(member, sha256="f" * 64))
    for part in ("carrier/model.bin", "f" * 64, sha256(CONTENT)):
        assert part in str(caught.value)


# ---- the pins --------------------------------------------------------------------------------------------------------


def test_the_projects_pins_are_complete_and_become_provenance():
    pins = packages.read_pins(RESOURCES / "retrieval.yaml")
    assert "medical_texts" in pins
    for package in pins.values():
        rows = packages.provenance(package)
        tables.validate(rows, SCHEMAS["provenance"])
        assert list(rows["member"]) == [member.path for member in package.members]
        assert set(rows["sha256_package"]) == {package.sha256}
        assert package.size > 0
        for part in (package, *package.members):
            assert len(bytes.fromhex(part.sha256)) == 32 and part.licence


def test_an_incomplete_pin_is_named(tmp_path):
    path = tmp_path / "pins.yaml"
    complete = "- {name: a, package: b, version: 1.0, sha256: c, size: 1, licence: MIT, members: []}\n"
    path.write_text(complete + "- {name: b}\n")
    with pytest.raises(RetrievalError, match=r"pins\.yaml: entry 2"):
        packages.read_pins(path)
    path.write_text("- {name: a, package: b, version: 1.0, sha256: c, size: 1, licence: MIT, members: [], mirror: d}\n")
    with pytest.raises(RetrievalError, match="mirror"):
        packages.read_pins(path)


# ---- texts -----------------------------------------------------------------------------------------------------------


def lines(*records: object) -> bytes:
    return b"".join(json.dumps(record).encode() + b"\n" for record in records)


def test_passages_lose_their_marks_and_nothing_else():
    passage = "Context (1): Of 12 patients, 3 (25%) died.\nContext (2): In this Context (3): the Context (n) stays.\n"
    texts = readers.medical_texts(lines({"passage": passage, "question": "q"}), "pubmedqa")
    tables.validate(texts, SCHEMAS["texts"])
    assert texts["text"].tolist() == ["Of 12 patients, 3 (25%) died. In this Context (3): the Context (n) stays."]
    assert texts["text_id"].tolist() == ["pubmedqa_00001"]


def question(options: str, answer: str, text: str = "Which?") -> dict[str, str]:
    return {"question": text, "options": options, "answer": answer}


@pytest.mark.parametrize(
    ("options", "answer", "expected", "right"),
    [
        ("A. one\nB. two\nC. three", "B. two", ["one", "two", "three"], 1),
        ('A. one\nB. two\n"', "A. one", ["one", "two"], 0),
        ("A. one \nB.  two", "B.  two", ["one", "two"], 1),
        ("A. one\nB. two\nC. nan", "A. one", ["one", "two"], 0),
        ("A. one\nB. two\nC. nan", "C. nan", ["one", "two", "nan"], 2),
        ("A. same\nB. same", "B. same", ["same", "same"], 1),
        ("A. 1.5 mg\nB. A. fib", "B. A. fib", ["1.5 mg", "A. fib"], 1),
        ("A. a\nB. b\nC. c\nD. d\nE. e\nF. f", "F. f", list("abcdef"), 5),
    ],
)
def test_options_and_answer(options, answer, expected, right):
    frame = readers.multiple_choice(lines(question(options, answer, " Which? ")), "medqa")
    tables.validate(frame, SCHEMAS["questions"])
    (row,) = frame.to_dict("records")
    assert json.loads(row["options"]) == expected
    assert (row["answer"], row["question"], row["question_id"]) == (right, "Which?", "medqa_00001")


def test_notes_keep_their_lines():
    visits = json.dumps([{"src": "hi", "tgt": "\nPLAN\n\nRest.\n"}, {"tgt": "Pain."}]).encode()
    notes = readers.clinical_notes(visits, "aci_bench")
    tables.validate(notes, SCHEMAS["texts"])
    assert notes.to_numpy().tolist() == [
        ["aci_bench_00001", "aci_bench", "PLAN\n\nRest."],
        ["aci_bench_00002", "aci_bench", "Pain."],
    ]


def test_no_rows_are_an_empty_table():
    found = {"questions": readers.multiple_choice(b"", "s"), "texts": readers.medical_texts(b"\n", "s")}
    for name, table in found.items():
        tables.validate(table, SCHEMAS[name])
        assert table.empty
