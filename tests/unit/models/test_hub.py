"""Models of the model hub, asked of a small hub on this machine."""

from __future__ import annotations

import errno
import hashlib
import json
import time
from pathlib import Path

import numpy as np
import pytest
from faulty_server import closed_address
from huggingface_hub import constants, hf_hub_download, snapshot_download
from mock_hub import REVISION, serve_hub, state_of
from safetensors.numpy import save

from quorum.inputs.downloads.packages import RetrievalError
from quorum.models import hub
from quorum.storage import tables
from quorum.storage.catalogue import SCHEMAS

WEIGHTS = save({"a.weight": np.zeros(3, dtype=np.float32)})
WHOLE = {"config.json": b"{}", "model.safetensors": WEIGHTS, "tokenizer.json": b"{}"}
CARD = b"---\nlicense: apache-2.0\n---\nA model.\n"
NAME = "someone/a-model"
SHARDS = {f"model-0000{n}-of-00002.safetensors": save({f"{n}.weight": np.ones(n, dtype=np.float32)}) for n in (1, 2)}
INDEX = json.dumps({"weight_map": {f"{n}.weight": name for n, name in enumerate(SHARDS, start=1)}}).encode()
SHARDED = {"config.json": b"{}", "tokenizer.json": b"{ }", "model.safetensors.index.json": INDEX} | SHARDS


@pytest.fixture
def server(monkeypatch, tmp_path_factory):
    """A mock hub, which the client uses with an empty cache."""
    with serve_hub() as found:
        template = found.address + "/{repo_id}/resolve/{revision}/{filename}"
        monkeypatch.setattr(constants, "ENDPOINT", found.address)
        monkeypatch.setattr(constants, "HUGGINGFACE_CO_URL_TEMPLATE", template)
        monkeypatch.setattr(constants, "HF_HUB_OFFLINE", False)
        monkeypatch.setattr(constants, "HF_HUB_DISABLE_TELEMETRY", True)
        monkeypatch.setattr(constants, "HF_HUB_CACHE", str(tmp_path_factory.mktemp("cache")))
        monkeypatch.setattr(time, "sleep", lambda _: None)  # between the client's own tries
        yield found


@pytest.fixture
def shelf(server):
    return server.repositories


def cache_files(names) -> Path:
    """Cache files one by one, as transformers does, and return the snapshot."""
    paths = [hf_hub_download(NAME, name, revision=REVISION, token=False) for name in names]
    return Path(paths[0]).parent


def cache_state() -> dict:
    return state_of(Path(constants.HF_HUB_CACHE))


def files_of(folder: Path) -> dict[str, bytes]:
    return {path.name: path.read_bytes() for path in folder.iterdir() if path.is_file()}


@pytest.mark.slow
def test_a_model_arrives_without_what_could_run_and_is_on_record(shelf, tiny_folder, tmp_path):
    wanted = files_of(tiny_folder) | {"README.md": CARD}
    unwanted = {"pytorch_model.bin": b"pickle", "modeling.py": b"import os", "onnx/config.json": b"{}"}
    unwanted |= {"4bit/model.safetensors": WEIGHTS, "consolidated.safetensors": WEIGHTS}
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


def test_a_corrupt_download_is_refused_until_the_advice_is_followed(server, tmp_path):
    server.repositories[NAME] = WHOLE | {"README.md": CARD}
    server.corrupted = {"model.safetensors"}
    advice = f"hf download {NAME} model.safetensors --revision {REVISION} --force-download"
    with pytest.raises(RetrievalError, match=rf"model\.hub: model\.safetensors .*checksum.*{advice}"):
        hub.retrieve(NAME, REVISION, tmp_path)
    assert not list(tmp_path.iterdir())
    server.corrupted = set()
    hf_hub_download(NAME, "model.safetensors", revision=REVISION, token=False, force_download=True)
    hub.retrieve(NAME, REVISION, tmp_path)
    assert (tmp_path / "model.safetensors").read_bytes() == WEIGHTS
    assert (tmp_path / "model.safetensors").samefile(cache_files(["model.safetensors"]) / "model.safetensors")


def test_a_full_cache_is_named_with_the_remedy(shelf, tmp_path, monkeypatch):
    def fill(*_, **__):
        raise OSError(errno.ENOSPC, "No space left on device")

    shelf[NAME] = WHOLE
    monkeypatch.setattr("huggingface_hub.file_download.http_get", fill)
    with pytest.raises(RetrievalError, match=r"model\.hub: .*blobs: the disk is full.*HF_HOME"):
        hub.retrieve(NAME, REVISION, tmp_path)
    assert not list(tmp_path.iterdir())


def test_no_weights_are_downloaded_for_an_unusable_configuration(shelf, tmp_path):
    shelf[NAME] = WHOLE | {"config.json": b'{"auto_map": {}}'}
    with pytest.raises(RetrievalError, match="auto_map"):
        hub.retrieve(NAME, REVISION, tmp_path)
    assert not list(Path(constants.HF_HUB_CACHE).rglob("*.safetensors"))


def test_the_progress_lines_count_the_missing_bytes(shelf, tmp_path, monkeypatch):
    totals = []
    shelf[NAME] = WHOLE | {"vocab.txt": b"x" * 3_000_000, "onnx/model.safetensors": b"x" * 2_000_000}
    monkeypatch.setattr("quorum.storage.log.logbook.progress_logger", lambda total, _: totals.append(total) or print)
    hub.retrieve(NAME, REVISION, tmp_path)
    assert totals == [0, 3, 0]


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


@pytest.mark.slow
@pytest.mark.parametrize("failure", ["offline", "gated", 401, 404, 429, 503])
@pytest.mark.parametrize("client", ["single files", "snapshot", "no symlinks"])
def test_a_cached_model_is_used_however_the_hub_fails(server, tmp_path, monkeypatch, client, failure):
    server.repositories[NAME] = SHARDED | {"README.md": CARD, "original/weights.pth": b"x"}
    monkeypatch.setattr(constants, "HF_HUB_DISABLE_SYMLINKS", client == "no symlinks")
    if client == "snapshot":
        snapshot_download(NAME, revision=REVISION, token=False)
    snapshot = cache_files([*SHARDED, "original/weights.pth"])
    assert (snapshot / "config.json").is_symlink() == (client != "no symlinks")
    before = cache_state()
    server.failure = failure
    monkeypatch.setattr(constants, "HF_HUB_OFFLINE", failure == "offline")
    hub.retrieve(NAME, REVISION, tmp_path)
    assert files_of(tmp_path).items() >= SHARDED.items()
    assert cache_state().items() >= before.items()


@pytest.mark.parametrize("failure", ["login page", 503])
def test_a_hub_that_fails_is_named_with_the_way_to_the_cache(server, tmp_path, failure):
    server.repositories[NAME], server.failure = WHOLE, failure
    with pytest.raises(RetrievalError, match=r"(?s)model\.hub: .*could not be downloaded.*HF_HUB_OFFLINE=1"):
        hub.retrieve(NAME, REVISION, tmp_path)


@pytest.mark.parametrize("name", ["config.json", "model.safetensors"])
@pytest.mark.parametrize("replaces_link", [False, True])
def test_an_edited_file_is_refused_and_stays_in_the_cache(shelf, tmp_path, name, replaces_link):
    shelf[NAME] = WHOLE | {"config.json": b'{"a": 1}'}
    path = cache_files(shelf[NAME]) / name
    if replaces_link:
        path.unlink()
    path.write_bytes(b'{"mine": 1}')
    before = cache_state()
    with pytest.raises(RetrievalError, match=rf"model\.path.*hf download {NAME} {name} --revision .* --force-download"):
        hub.retrieve(NAME, REVISION, tmp_path)
    assert not list(tmp_path.iterdir()) and cache_state().items() >= before.items()


def test_an_edited_blob_of_another_commit_is_refused_and_kept(shelf, tmp_path):
    shelf[NAME] = WHOLE
    link = cache_files(WHOLE) / "model.safetensors"
    link.write_bytes(b"mine")
    link.unlink()
    before = cache_state()
    with pytest.raises(RetrievalError, match=r"model\.safetensors .*checksum"):
        hub.retrieve(NAME, REVISION, tmp_path)
    assert cache_state().items() >= before.items()


@pytest.mark.parametrize(("failure", "name"), [("gated", "config.json"), (503, "model.safetensors")])
def test_a_damaged_file_that_cannot_be_replaced_is_kept_and_named(server, tmp_path, failure, name):
    server.repositories[NAME] = WHOLE
    (cache_files(WHOLE) / name).write_bytes(b'{"mine": 1}')
    before, server.failure = cache_state(), failure
    with pytest.raises(RetrievalError, match=rf"(?s){name}.*model\.path.*--force-download"):
        hub.retrieve(NAME, REVISION, tmp_path)
    assert cache_state().items() >= before.items() and not list(tmp_path.iterdir())


def test_an_edit_is_refused_offline(shelf, tmp_path, monkeypatch, capsys):
    shelf[NAME] = SHARDED
    snapshot = cache_files(SHARDED)
    monkeypatch.setattr(constants, "HF_HUB_OFFLINE", True)
    hub.retrieve(NAME, REVISION, tmp_path)
    assert not capsys.readouterr().err
    (snapshot / "config.json").write_bytes(b'{"mine": 1}')
    with pytest.raises(RetrievalError, match=r"(?s)config\.json in .* has changed.*model\.path"):
        hub.retrieve(NAME, REVISION, tmp_path)
    assert files_of(tmp_path) == SHARDED


def test_an_interrupted_download_is_not_taken_for_a_model(server, tmp_path):
    server.repositories[NAME] = WHOLE | {"tokenizer_config.json": b'{"a": 1}'}
    snapshot_download(NAME, revision=REVISION, token=False, allow_patterns=list(WHOLE))
    server.failure = 503
    with pytest.raises(RetrievalError, match="could not be downloaded"):
        hub.retrieve(NAME, REVISION, tmp_path)


def test_an_embedder_arrives_with_its_pooling_settings_and_errors_name_its_key(shelf, tmp_path):
    (key,) = hub.find_keys({"model": {"hub": ""}, "defense": {"embedder": {"hub": NAME}}}, NAME)
    with pytest.raises(RetrievalError, match=r"^defense\.embedder\.hub"):
        hub.retrieve(NAME, REVISION, tmp_path, key)
    shelf[NAME] = WHOLE | {"1_Pooling/config.json": b"{ }", "2_Dense/pytorch_model.bin": b"pickle"}
    assert set(hub.retrieve(NAME, REVISION, tmp_path, key)["member"]) == {*WHOLE, "1_Pooling/config.json"}
    assert (tmp_path / "1_Pooling" / "config.json").read_bytes() == b"{ }"
