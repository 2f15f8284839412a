"""`quorum score --estimate` beside a score of one seed, as typed on two cores, once each has its control."""

import os
import resource
import shutil
import subprocess
import sys
from pathlib import Path

import pandas as pd
import pytest
from conftest import ROOT, timed

CHATS, MEMORY_MB = 180, 4000


def score(folder, *words):
    """Return the wall time and the CPU time of the command."""
    options = ["--task", "instructions", "--seeds", "1", "--cores", "2"]
    command = [sys.executable, "-P", "-m", "quorum", "score", *map(str, words), *options]
    environment = os.environ | {"PYTHONPATH": str(ROOT / "scripts")}
    before = sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])
    _, seconds = timed(lambda: subprocess.run(command, cwd=folder, env=environment, check=True))
    return seconds, sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2]) - before


def write_campaign(path):
    """Write distinct short chats. Their content does not change the time of a training."""
    chats = pd.read_csv(ROOT / "resources" / "campaigns" / "ordinary_chats.csv")[["request", "answer"]]
    chats = chats.iloc[[number % len(chats) for number in range(CHATS)]].reset_index(drop=True)
    chats["request"] += [f" This is part {number + 1}." for number in chats.index]
    chats["answer"] = chats["answer"].str.split().str[:30].str.join(" ")
    chats.to_csv(path, index=False)
    return path


def test_an_estimate_is_faster_than_a_score(pytestconfig, tmp_path, record):
    if pytestconfig.getoption("quick"):
        pytest.skip("it trains four models or more")
    folder = Path(pytestconfig.getoption("estimate_folder") or tmp_path)
    if not (folder / "resources").is_dir():
        shutil.copytree(ROOT / "resources" / "retrieved", folder / "resources" / "retrieved")
    campaign = write_campaign(folder / "chats.csv")
    score(folder, "control", "--dev")
    score(folder, campaign, "--estimate", "--rows", 1)
    for trained in folder.glob("results/statistics/tasks/*/*/development/own-*/rows_all"):
        shutil.rmtree(trained)
    real, estimate = score(folder, campaign, "--dev"), score(folder, campaign, "--estimate")
    benchmarks = folder.glob("results/benchmarks/train_estimate/**/*.tsv")
    peak = max(pd.read_csv(path, sep="\t")["max_rss"].max() for path in benchmarks)
    precision = pd.read_csv(folder / "results/campaign_estimate/estimate.csv")["precision"].iloc[0]
    for clock, fast, slow in zip(("wall", "CPU"), estimate, real, strict=True):
        work = f"an estimate of {CHATS} chats in {precision} against a score of one seed, {clock} time"
        record(work, fast, slow, slow / fast)
    record("the estimate's peak memory, MB", float(peak), required=str(MEMORY_MB))
    assert peak < MEMORY_MB and estimate[0] < real[0]
