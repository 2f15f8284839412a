"""A pinned source archive is read from a wheelhouse only with its hash."""

import hashlib
import os
import shutil
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from pathlib import Path

import pytest

from quorum.inputs.downloads import packages, texts
from quorum.storage import files


def test_a_source_archive_and_its_member_need_their_hashes(tmp_path, monkeypatch):
    (tmp_path / "chats.json").write_bytes(b"[]")
    archive = Path(shutil.make_archive(tmp_path / "house" / "demo-1.0", "gztar", tmp_path, "chats.json"))
    member = packages.Member("chats", "chats.json", hashlib.sha256(b"[]").hexdigest(), "", "")
    pin = packages.Package("x", "demo", "1.0", hashlib.sha256(archive.read_bytes()).hexdigest(), 1, "", (member,), True)
    monkeypatch.setenv(packages.WHEELHOUSE, str(archive.parent))
    assert packages.read_member(packages.retrieve_package(pin, tmp_path), member) == b"[]"
    with pytest.raises(packages.RetrievalError, match="wrong SHA-256"):
        packages.read_member(archive, replace(member, sha256="0" * 64))
    with pytest.raises(packages.RetrievalError, match="the source archive has the wrong SHA-256"):
        packages.retrieve_package(replace(pin, sha256="0" * 64), tmp_path)


def test_no_build_backend_is_installed_or_run(tmp_path, monkeypatch):
    """The archive asks for a backend that no registry has. If its own were run instead, it would leave a file."""
    (source := tmp_path / "demo-1.0").mkdir()
    (source / "chats.json").write_bytes(b"[]")
    (source / "backend.py").write_text(f"open({str(tmp_path / 'ran')!r}, 'w')")
    (source / "pyproject.toml").write_text(
        '[build-system]\nrequires = ["no-such-backend"]\nbuild-backend = "backend"\nbackend-path = ["."]\n'
    )
    archive = Path(shutil.make_archive(tmp_path / "registry" / "demo-1.0", "gztar", tmp_path, "demo-1.0"))
    monkeypatch.delenv(packages.WHEELHOUSE, raising=False)
    settings = {"CONFIG_FILE": os.devnull, "NO_INDEX": 1, "FIND_LINKS": archive.parent, "REQUIRE_HASHES": 1}
    for name, value in settings.items():
        monkeypatch.setenv(f"PIP_{name}", str(value))
    member = packages.Member("chats", "demo-1.0/chats.json", hashlib.sha256(b"[]").hexdigest(), "", "")
    pin = packages.Package("x", "demo", "1.0", hashlib.sha256(archive.read_bytes()).hexdigest(), 1, "", (member,), True)
    assert packages.read_member(packages.retrieve_package(pin, tmp_path), member) == b"[]"
    assert not (tmp_path / "ran").exists()


def test_parallel_downloads_into_one_folder_download_once(tmp_path, monkeypatch):
    calls = []

    def write_slowly(pins, output):
        calls.append(time.sleep(0.3))
        files.write_text(output["chats"], "[]")

    monkeypatch.setattr(texts, "write_instructions", write_slowly)
    with ThreadPoolExecutor(3) as pool:
        assert [path.read_text() for path in pool.map(texts.find_instructions, [tmp_path] * 3)] == ["[]"] * 3
    assert len(calls) == 1
