"""A pinned source archive is read from a wheelhouse only with its hash."""

import hashlib
import shutil
from dataclasses import replace
from pathlib import Path

import pytest

from quorum.retrieval import packages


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
