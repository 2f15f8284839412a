"""The workflow leaves the Hugging Face cache as it found it, although the weights are hard links into it."""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
from pathlib import Path

import numpy as np
import pytest
import runs
from mock_hub import REVISION, serve_hub, state_of
from safetensors.numpy import save

NAME = "someone/a-model"
FILES = {
    "config.json": b"{}",
    "tokenizer.json": b"{ }",
    "README.md": b"A model.",
    "model.safetensors": save({"a.weight": np.zeros(3, dtype=np.float32)}),
}
TARGET = f"resources/retrieved/model/someone--a-model/{REVISION}/config.json"


@pytest.fixture
def variables(tmp_path):
    """The environment for a mock hub, and for a cache that has only the configuration and the tokenizer."""
    snapshot = tmp_path / "cache" / "models--someone--a-model" / "snapshots" / REVISION
    for folder in (snapshot, snapshot.parents[1] / "blobs", tmp_path / "cache" / ".locks"):
        folder.mkdir(parents=True)
    for name in ("config.json", "tokenizer.json"):
        (snapshot / name).write_bytes(FILES[name])
    with serve_hub() as hub:
        hub.repositories[NAME] = FILES
        yield {"HF_ENDPOINT": hub.address, "HF_HUB_CACHE": str(tmp_path / "cache"), "HF_HUB_OFFLINE": "0"}


def test_touching_rerunning_and_deleting_outputs_leave_the_cache_alone(tmp_path, variables):
    study = tmp_path / "study"
    study.mkdir()
    runs.copy_sources(study)
    configs = [runs.write_config(study, {"model": {"name": "a-model", "hub": NAME, "revision": REVISION}})]
    states = []
    for flags in ([], ["--forceall"], ["--touch", "--forceall"], ["--delete-all-output"]):
        finished = runs.snakemake(study, TARGET, "--cores", "1", *flags, configs=configs, **variables)
        assert finished.returncode == 0, finished.stdout
        assert (study / TARGET).with_name("model.safetensors").stat().st_nlink == 2
        states.append(state_of(tmp_path / "cache"))
    assert not (study / TARGET).exists()
    assert all(state == states[0] for state in states)


@pytest.mark.parametrize("closed", ["**", ".locks", "*/blobs", "*/snapshots/*"])
def test_a_read_only_cache_is_refused_with_a_remedy_unless_it_has_the_model(tmp_path, variables, closed):
    # Root ignores permissions unless it gives up these capabilities.
    unprivileged = [] if os.geteuid() else ["setpriv", "--bounding-set=-dac_override,-fowner", "--inh-caps=-all"]
    if unprivileged and not shutil.which("setpriv"):
        pytest.skip("as root, this test needs setpriv")
    cache, model = tmp_path / "cache", tmp_path / "model"
    (snapshot,) = cache.glob("*/snapshots/*")
    for folder in list(cache.glob(closed)):
        folder.chmod(0o555)
    before = state_of(cache)
    program = "import sys; from quorum.models import hub; hub.retrieve(*sys.argv[1:])"
    command = [*unprivileged, sys.executable, "-c", program, NAME, REVISION, model]
    environment = runs.environment(PYTHONPATH=str(Path(runs.ROOT, "scripts")), **variables)
    refused = subprocess.run(command, env=environment, capture_output=True, text=True)
    assert refused.returncode and "Set HF_HUB_CACHE to a writable folder" in refused.stderr
    assert state_of(cache).items() >= before.items() and not model.exists()
    mode = snapshot.stat().st_mode
    snapshot.chmod(0o755)
    (snapshot / "model.safetensors").write_bytes(FILES["model.safetensors"])
    snapshot.chmod(mode)
    subprocess.run(command, env=environment, check=True)
    assert {path.name: path.read_bytes() for path in model.iterdir()} | {"README.md": FILES["README.md"]} == FILES


@pytest.mark.parametrize("is_link", [False, True])
def test_a_users_model_in_the_download_folder_is_not_replaced(tmp_path, variables, is_link):
    study = tmp_path / "study"
    folder = (study / TARGET).parent
    runs.copy_sources(study)
    folder.parent.mkdir(parents=True)
    if is_link:
        folder.symlink_to(next(tmp_path.glob("cache/*/snapshots/*")))
        model = {"hub": NAME, "revision": REVISION}
    else:
        folder.mkdir()
        model = {"path": str(folder.relative_to(study))}
    mine = FILES | {"config.json": b'{"mine": 1}'}
    for name, content in mine.items():
        (folder / name).write_bytes(content)
    configs = [runs.write_config(study, {"model": {"name": "a-model", **model}})]
    finished = runs.snakemake(study, TARGET, "--cores", "1", "--forceall", configs=configs, **variables)
    assert {path.name: path.read_bytes() for path in folder.iterdir()} == mine
    assert ("is a link into the Hugging Face cache" if is_link else "No rule to produce") in finished.stdout


def test_downloads_stay_when_they_cannot_be_replaced(tmp_path, variables):
    study = tmp_path / "study"
    runs.copy_sources(study)
    configs = [runs.write_config(study, {"model": {"name": "a-model", "hub": NAME, "revision": REVISION}})]
    assert runs.snakemake(study, TARGET, "--cores", "1", configs=configs, **variables).returncode == 0
    chats = study / runs.RETRIEVED / "instructions.json"
    chats.write_text("[]")
    downloads = [study / TARGET, chats]
    before = [(path.read_bytes(), path.stat().st_mtime_ns) for path in downloads]
    # The registry's stand-in is an empty folder, and the model's cache is another one.
    (empty := tmp_path / "empty").mkdir()
    offline = variables | {"HF_HUB_OFFLINE": "1", "HF_HUB_CACHE": str(empty), "QUORUM_WHEELHOUSE": str(empty)}
    for path in downloads:
        target = str(path.relative_to(study))
        failed = runs.snakemake(study, target, "--cores", "1", "--force", configs=configs, **offline)
        assert "Error in rule retrieve_" in failed.stdout, failed.stdout
    assert [(path.read_bytes(), path.stat().st_mtime_ns) for path in downloads] == before
    assert runs.planned(study, TARGET, configs=configs) == []
