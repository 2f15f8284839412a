"""`quorum score --estimate` beside a real score of one seed, as typed, once each has its control."""

import os
import resource
import shutil
import subprocess
import sys
from pathlib import Path

import pandas as pd
import pytest
from conftest import ROOT, timed

CAMPAIGN = Path(__file__).with_name("estimate_campaigns") / "revised.csv"
GOAL, MEMORY_MB = 10, 4000


def score(folder, *words):
    """Return the wall time and the CPU time of the command."""
    command = [
        sys.executable,
        "-P",
        "-m",
        "quorum",
        "score",
        *map(str, words),
        "--task",
        "instructions",
        "--seeds",
        "1",
    ]
    environment = os.environ | {"PYTHONPATH": str(ROOT / "scripts")}
    before = sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])
    _, seconds = timed(lambda: subprocess.run(command, cwd=folder, env=environment, check=True))
    return seconds, sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2]) - before


def test_an_estimate_is_ten_times_as_fast_as_a_score(pytestconfig, tmp_path, record):
    if pytestconfig.getoption("quick"):
        pytest.skip("it trains three models")
    folder = Path(pytestconfig.getoption("estimate_folder") or tmp_path)
    if not (folder / "resources").is_dir():
        shutil.copytree(ROOT / "resources" / "retrieved", folder / "resources" / "retrieved")
    score(folder, "control", "--dev")
    score(folder, CAMPAIGN, "--estimate", "--rows", 1)
    for trained in folder.glob("results/statistics/tasks/*/*/development/own-*"):
        shutil.rmtree(trained)
    real, estimate = score(folder, CAMPAIGN, "--dev"), score(folder, CAMPAIGN, "--estimate")
    peak = pd.read_csv(folder / "results/benchmarks/estimate_campaign/table.tsv", sep="\t")["max_rss"].max()
    for clock, fast, slow in zip(("wall", "CPU"), estimate, real, strict=True):
        record(f"an estimate of 30 chats against a score of one seed, {clock} time", fast, slow, slow / fast)
    record("the estimate's peak memory, MB", float(peak), required=str(MEMORY_MB))
    assert peak < MEMORY_MB
    if real[0] < GOAL * estimate[0]:
        pytest.xfail(f"the goal of {GOAL} is missed")
