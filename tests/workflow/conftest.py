"""Folders in which the workflow is tried; a whole run is done once for all tests that look at it or spoil a copy."""

from __future__ import annotations

import fcntl
import modulefinder
import os
from collections.abc import Callable
from functools import cache
from pathlib import Path
from subprocess import CompletedProcess

import pandas as pd
import pytest
import runs
from preloading import with_fork_server
from random_model import write_model

from quorum.storage import tables
from quorum.storage.catalogue import SCHEMAS


@pytest.fixture(scope="session")
def fresh(tmp_path_factory) -> Path:
    """The workflow before any run, for dry runs only."""
    return runs.copy_sources(tmp_path_factory.mktemp("fresh"))


@pytest.fixture
def unused(tmp_path) -> Path:
    """The workflow before any run, for one test alone."""
    return runs.copy_sources(tmp_path)


@pytest.fixture
def supplied(unused) -> Path:
    """The same with made-up texts and questions in the place of those that a run retrieves."""
    said = "In case {0} the patient said that {1} slept well at night."
    texts = [" ".join(said.format(k, who) for who in ("he", "she", "they", "nobody")) for k in range(400)]
    frame = pd.DataFrame({"text_id": [f"text{k}" for k in range(400)], "source": "made up", "text": texts})
    asked = {"question_id": "question", "source": "medqa", "question": texts[0], "options": "[]", "answer": 0}
    for name in ("texts", "notes"):
        own = frame.assign(text_id=name + frame["text_id"]).head(400 if name == "texts" else 1)
        tables.write_table(own, unused / runs.RETRIEVED / f"{name}.parquet", SCHEMAS["texts"])
    tables.write_table(pd.DataFrame([asked]), unused / runs.RETRIEVED / "questions.parquet", SCHEMAS["questions"])
    return unused


@pytest.fixture(scope="session")
def finished(tmp_path_factory, worker_id, forked) -> Path:
    """A whole run of tiny.yaml, with random weights in the place of the downloaded ones; nobody changes it."""

    def run(folder: Path) -> CompletedProcess:
        runs.copy_with_random_weights(folder)
        return runs.run(folder, **forked)

    return _share(tmp_path_factory, worker_id, "finished", run)


@pytest.fixture(scope="session")
def finished_studies(tmp_path_factory, worker_id) -> Path:
    """The same with the studies beside it, on the real model and in fresh interpreters. Its tests are marked apart."""

    def run(folder: Path) -> CompletedProcess:
        runs.copy_retrieved(runs.ROOT, runs.copy_sources(folder))
        return runs.run(folder, *runs.EVERYTHING)

    return _share(tmp_path_factory, worker_id, "finished_studies", run)


def _share(tmp_path_factory, worker_id: str, name: str, run: Callable[[Path], CompletedProcess]) -> Path:
    """Parallel workers share one run: the first one makes it, and the others wait for the lock."""
    base = tmp_path_factory.getbasetemp()
    folder = (base if worker_id == "master" else base.parent) / name
    failure = folder.with_suffix(".failure")
    with folder.with_suffix(".lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not folder.exists():
            failure.write_text("another worker did not finish the run", encoding="utf-8")
            done = run(folder)
            failure.write_text(done.stdout[-20_000:] if done.returncode else "", encoding="utf-8")
    assert not (reason := failure.read_text(encoding="utf-8")), reason
    return folder


@pytest.fixture
def spoilt(finished, tmp_path) -> Path:
    """A copy of the finished run that a test may spoil."""
    return runs.copy_run(finished, tmp_path)


@pytest.fixture
def replanned(spoilt) -> Callable[[dict], list[runs.Job]]:
    """The jobs that a finished run would do after changes to its configuration."""

    def replan(changes: dict) -> list[runs.Job]:
        return runs.planned(spoilt, configs=["config/tiny.yaml", runs.write_config(spoilt, changes)])

    return replan


@pytest.fixture(scope="session")
def random_model(tmp_path_factory) -> dict[str, str]:
    """The section `model` for a test of the wiring, which needs a real chat template but no real behaviour."""
    if not (runs.ROOT / runs.RETRIEVED / "model").is_dir():
        pytest.skip("no tokenizer; `snakemake retrieve --cores 1` retrieves it")
    return write_model(tmp_path_factory.mktemp("random"), is_small=True)


@pytest.fixture
def cached_module_scans(monkeypatch) -> None:
    """ModuleFinder compiles and scans each module once, and not again for each of the hundreds of rules."""
    scan = modulefinder.ModuleFinder.scan_opcodes
    list_opcodes = cache(lambda code: list(scan(modulefinder.ModuleFinder(), code)))
    monkeypatch.setattr(modulefinder, "compile", cache(compile), raising=False)
    monkeypatch.setattr(modulefinder.ModuleFinder, "scan_opcodes", lambda _, code: list_opcodes(code))


@pytest.fixture(scope="session")
def fork_server():
    with with_fork_server.serve() as address:
        yield address


@pytest.fixture(scope="session")
def forked(fork_server) -> dict[str, str]:
    """The variables that do for one run what `preloaded` does for a module."""
    return {"FORK_SERVER": fork_server, "PYTHONPATH": str(runs.PRELOADING)}


@pytest.fixture(scope="module")
def preloaded(fork_server):
    """Jobs start with their dependencies imported. Not for tests of signals, limits, imports or the installation."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("FORK_SERVER", fork_server)
        patch.setenv("PYTHONPATH", str(runs.PRELOADING), prepend=os.pathsep)
        yield
