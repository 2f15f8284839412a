"""The peak memory of a task's first steps, each case in a new process with a job's allocator settings."""

import multiprocessing
import re
from concurrent.futures import ProcessPoolExecutor
from dataclasses import replace
from pathlib import Path

import pandas as pd
import pytest
from released_model import FOLDER, ROOT

from quorum.models import local
from quorum.storage.tables import read_table
from quorum.training import adapting, task_training
from quorum.workflow import hardware
from quorum.world.task import corpus, folder

MAX_MEGABYTES = 4000
TUNABLES = f"glibc.malloc.hugetlb=1:glibc.malloc.mmap_max=0:glibc.malloc.trim_threshold={2**28}"


def train(model, factor, steps, words):
    """Return the peak in MB with so many times the default corpus. words: if not 0, a step is one row of so many."""
    task = folder.read_plain()
    sources = [read_table(ROOT / "resources" / "retrieved" / f"{name}.parquet") for name in ("texts", "questions")]
    passages, size = corpus.list_downloaded(task, *sources), factor * task.content["corpus"]["passages"]
    rows = pd.read_csv(ROOT / "resources" / "campaigns" / "composed.csv")["text"].tolist()
    if words:
        passages, size, rows = [" ".join(" ".join(passages).split()[:words])], task.content["training"]["steps"], []
    # Numbered, so that repeated passages share no work in the prefix tree.
    passages = [f"{number} {passages[number % len(passages)]}" for number in range(size)]
    task = replace(task, content={**task.content, "corpus": task.content["corpus"] | {"passages": size}})
    adapted = adapting.adapted
    pytest.MonkeyPatch().setattr(
        adapting, "adapted", lambda own, data, *rest: adapted(own, data._replace(steps=data.steps[:steps]), *rest)
    )
    with task_training.trained(local.load(model, "float32", threads=1), task, passages, rows, 1):
        # getrusage would include the peak of the parent process.
        (kibibytes,) = re.findall(r"VmHWM:\s*(\d+)", Path("/proc/self/status").read_text(encoding="utf-8"))
        return int(kibibytes) * 1024 // 10**6


@pytest.fixture
def measure(monkeypatch):
    if not Path("/proc/self/status").exists():
        pytest.skip("needs Linux's process statistics")
    monkeypatch.setenv("GLIBC_TUNABLES", TUNABLES)
    monkeypatch.syspath_prepend(Path(__file__).parent)
    with ProcessPoolExecutor(1, multiprocessing.get_context("spawn")) as pool:
        yield lambda *given: pool.submit(train, *given).result()


@pytest.mark.parametrize(("factor", "steps", "words"), [(10, 2, 0), (80, 1, 0), (1, 1, 2500)])
def test_memory_does_not_grow_with_a_step(measure, record, factor, steps, words):
    peak = measure(FOLDER, factor, steps, words)
    what = f"one row of {words:,} words" if words else f"{steps} step(s) at {factor} times the default corpus"
    record(f"peak memory of {what}, MB", peak, required=f"{MAX_MEGABYTES}")
    assert peak < MAX_MEGABYTES


def test_another_model_stays_within_its_request(measure, record, pytestconfig):
    if not (model := pytestconfig.getoption("model_folder")):
        pytest.skip("needs --model-folder")
    peak, request = measure(model, 1, 3, 0), hardware.request_memory(f"{model}/config.json", 1, 8)
    record(f"peak memory of 3 steps of the default task on {model}, MB", peak, required=f"{request}")
    assert peak < request
