"""Models of the model hub, asked of a small hub on this machine."""

from __future__ import annotations

import hashlib
import json
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from types import SimpleNamespace
from urllib.parse import unquote, urlsplit

import numpy as np
import pytest
from faulty_server import closed_address
from huggingface_hub import constants
from safetensors.numpy import save

from quorum.retrieval import hub
from quorum.retrieval.packages import RetrievalError
from quorum.storage import tables
from quorum.storage.catalogue import SCHEMAS

REVISION = "0123456789abcdef0123456789abcdef01234567"
WEIGHTS = save({"a.weight": np.zeros(3, dtype=np.float32)})
WHOLE = {"config.json": b"{}", "model.safetensors": WEIGHTS, "tokenizer.json": b"{}"}
CARD = b"---\nlicense: apache-2.0\n---\nA model.\n"


def blob(content: bytes) -> str:
    """What git calls a file of this content."""
    return hashlib.sha1(b"blob %d\0" % len(content) + content).hexdigest()


@pytest.fixture
def shelf(monkeypatch, tmp_path_factory):
    """repository -> files by name, or the hub's own word for why it gives none; served as the hub does."""
    repositories: dict[str, dict[str, bytes] | str] = {}

    class Hub(BaseHTTPRequestHandler):
        def answer(self, status: int, content: bytes = b"", **headers: str) -> None:
            self.send_response(status)
            for name, value in {"Content-Length": str(len(content)), **headers}.items():
                self.send_header(name.replace("_", "-"), value)
            self.end_headers()
            if self.command == "GET":
                self.wfile.write(content)

        def do_GET(self) -> None:
            path = unquote(urlsplit(self.path).path).removeprefix("/api/models").strip("/")
            owner, name, what, revision, *rest = path.split("/", 4)
            files = repositories.get(f"{owner}/{name}", "RepoNotFound")
            if isinstance(files, dict) and revision != REVISION:
                files = "RevisionNotFound"
            if isinstance(files, str) and not (files == "GatedRepo" and what == "tree"):
                self.answer(403 if files == "GatedRepo" else 404, X_Error_Code=files)
            elif what == "tree":
                found = files if isinstance(files, dict) else {"config.json": b"{}"}
                listed = [{"type": "file", "path": n, "size": len(c), "oid": blob(c)} for n, c in found.items()]
                self.answer(200, json.dumps(listed).encode(), Content_Type="application/json")
            else:
                content = files[rest[0]]
                tag = hashlib.sha1(content).hexdigest()
                self.answer(200, content, ETag=f'"{tag}"', X_Repo_Commit=REVISION)

        def do_HEAD(self) -> None:
            self.do_GET()

        def log_message(self, *_: object) -> None:
            pass

    server = ThreadingHTTPServer(("127.0.0.1", 0), Hub)
    threading.Thread(target=server.serve_forever, args=[0.02], daemon=True).start()
    address = f"http://127.0.0.1:{server.server_port}"
    monkeypatch.setattr(constants, "ENDPOINT", address)
    monkeypatch.setattr(constants, "HUGGINGFACE_CO_URL_TEMPLATE", address + "/{repo_id}/resolve/{revision}/{filename}")
    monkeypatch.setattr(constants, "HF_HUB_OFFLINE", False)
    monkeypatch.setattr(constants, "HF_HUB_DISABLE_TELEMETRY", True)
    monkeypatch.setattr(constants, "HF_HUB_CACHE", str(tmp_path_factory.mktemp("cache")))
    yield repositories
    server.shutdown()
    server.server_close()


def files_of(folder: Path) -> dict[str, bytes]:
    return {path.name: path.read_bytes() for path in folder.iterdir() if path.is_file()}


@pytest.mark.slow
def test_a_model_arrives_without_what_could_run_and_is_on_record(shelf, tiny_folder, tmp_path):
    wanted = files_of(tiny_folder) | {"README.md": CARD}
    unwanted = {"pytorch_model.bin": b"pickle", "modeling.py": b"import os", "onnx/config.json": b"{}"}
    shelf["someone/a-model"] = wanted | unwanted
    found = hub.retrieve("someone/a-model", REVISION, tmp_path)
    assert {name: content for name, content in files_of(tmp_path).items() if name in wanted} == wanted
    assert not [path for path in tmp_path.rglob("*") if path.suffix in (".bin", ".py", ".pkl")]
    tables.validate(found, SCHEMAS["provenance"])
    hashes = {name: hashlib.sha256(content).hexdigest() for name, content in wanted.items()}
    assert dict(zip(found["member"], found["sha256_member"], strict=True)) == hashes
    assert set(found["licence"]) == {"apache-2.0"} and set(found["version"]) == {REVISION}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("files", "told"),
    [
        ("RepoNotFound", r"model\.hub: someone/a-model does not exist"),
        ("GatedRepo", r"model\.hub: someone/a-model is gated.*model\.path"),
        ("RevisionNotFound", r"model\.revision: someone/a-model has no commit 0123"),
        ({"README.md": CARD}, r"model\.hub: .* no config\.json"),
        (WHOLE | {"config.json": b'{"auto_map": {}}'}, r"model\.hub: someone/a-model .*config\.json: .*auto_map"),
        (WHOLE | {"config.json": b"<html>"}, r"model\.hub: someone/a-model .*config\.json: "),
        (WHOLE | {"config.json": b'{"quantization_config": {"bits": 4}}'}, r"model\.hub: .*quantization_config"),
        ({"config.json": b"{}", "tokenizer.json": b"{}", "pytorch_model.bin": b"x"}, r"model\.hub: .*safetensors"),
    ],
)
def test_what_cannot_be_had_is_told_by_its_key(shelf, tmp_path, files, told):
    shelf["someone/a-model"] = files
    with pytest.raises(RetrievalError, match=told):
        hub.retrieve("someone/a-model", REVISION, tmp_path)
    assert not list(tmp_path.glob("*.safetensors"))


def test_half_a_model_is_not_taken_for_one(shelf, tmp_path):
    shelf["someone/a-model"] = WHOLE | {"model.safetensors": WEIGHTS[:-1]}
    with pytest.raises(RetrievalError, match=r"model\.hub: someone/a-model .*model\.safetensors"):
        hub.retrieve("someone/a-model", REVISION, tmp_path)


def test_what_is_not_the_file_of_the_commit_is_deleted_and_fetched_anew(shelf, tmp_path, monkeypatch):
    shelf["someone/a-model"] = WHOLE | {"README.md": CARD}
    with monkeypatch.context() as spoilt:
        spoilt.setattr(f"{__name__}.blob", lambda content: hashlib.sha1(content + b"other").hexdigest())
        with pytest.raises(RetrievalError, match=r"model\.hub: README\.md, .*model\.safetensors, .* of .* again"):
            hub.retrieve("someone/a-model", REVISION, tmp_path)
    assert not [path for path in tmp_path.iterdir() if path.is_file()]
    hub.retrieve("someone/a-model", REVISION, tmp_path)
    assert (tmp_path / "model.safetensors").read_bytes() == WEIGHTS


def test_a_model_that_finds_no_room_is_not_begun(shelf, tmp_path, monkeypatch):
    shelf["someone/a-model"] = {"config.json": b"{}", "model.safetensors": b"x" * 3_000_001}
    monkeypatch.setattr("shutil.disk_usage", lambda _: SimpleNamespace(free=2_000_000))
    with pytest.raises(RetrievalError, match="takes 4 MB, and 2 MB are free"):
        hub.retrieve("someone/a-model", REVISION, tmp_path)
    assert not (tmp_path / "model.safetensors").exists()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("card", "licence"),
    [
        (b"---\nlicense: mit\nmodel-index: 5\n---\n", "mit"),
        (b"---\nlicense: mit\nmodel-index:\n- name: a\n  results:\n  - task: x\n---\n", "mit"),
        (b"---\nlicense: [mit\n---\n", "not stated"),
        (b"---\n- mit\n---\n", "not stated"),
        (b"\xff", "not stated"),
    ],
)
def test_a_card_that_others_spoilt_keeps_no_model_away(shelf, tmp_path, card, licence):
    shelf["someone/a-model"] = WHOLE | {"README.md": card}
    assert set(hub.retrieve("someone/a-model", REVISION, tmp_path)["licence"]) == {licence}


@pytest.mark.slow
@pytest.mark.parametrize("is_offline", [False, True])
def test_a_second_folder_gets_the_model_from_the_cache(shelf, tmp_path, monkeypatch, is_offline):
    shelf["someone/a-model"] = WHOLE | {"README.md": CARD}
    first = hub.retrieve("someone/a-model", REVISION, tmp_path / "a")
    monkeypatch.setattr(constants, "HF_HUB_OFFLINE", is_offline)
    assert hub.retrieve("someone/a-model", REVISION, tmp_path / "b").equals(first)
    assert (tmp_path / "a" / "model.safetensors").samefile(tmp_path / "b" / "model.safetensors")
    assert not (tmp_path / "a" / "config.json").samefile(tmp_path / "b" / "config.json")


@pytest.mark.slow
def test_no_network_is_told_with_the_way_out(shelf, tmp_path, monkeypatch):
    monkeypatch.setattr(time, "sleep", lambda _: None)  # between the client's own tries
    with closed_address() as address, pytest.raises(RetrievalError, match=r"model\.hub: .*downloaded.*model\.path"):
        monkeypatch.setattr(constants, "ENDPOINT", f"http://{address}")
        hub.retrieve("someone/a-model", REVISION, tmp_path)
