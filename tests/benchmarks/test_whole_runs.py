"""Whole commands on two cores: beside a busy process, and beside the version of another checkout (--earlier)."""

import os
import resource
import shutil
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pandas as pd
import pytest
from conftest import QUICK, ROOT, timed

from quorum.tools.scan.counts import read_scan

BUSY_LIMIT = 1.2
COLOURS = ["red", "blue", "green", "grey", "pink", "gold", "white", "black", "brown", "tan"]


@pytest.fixture
def two_cores():
    cores = os.sched_getaffinity(0)
    os.sched_setaffinity(0, sorted(cores)[:2])
    yield
    os.sched_setaffinity(0, cores)


@pytest.fixture
def earlier(pytestconfig):
    return Path(pytestconfig.getoption("earlier") or pytest.skip("needs --earlier with a checkout of another version"))


def run(checkout, folder, *words):
    environment = os.environ | {"PYTHONPATH": str(checkout / "scripts")}
    environment.pop("OMP_WAIT_POLICY", None)  # Importing the library has set it here, and the command must do that.
    subprocess.run([sys.executable, "-P", "-m", "quorum", *words], cwd=folder, env=environment, check=True)


def run_seed(checkout, folder, cores):
    """Train and measure one seed of the default campaign, and return the costs of its jobs by rule."""
    shutil.copytree(ROOT / "resources" / "retrieved", folder / "resources" / "retrieved")
    run(checkout, folder, "run", "best_campaign", "--configfile", "config/quick.yaml", "--cores", str(cores))
    benchmarks = folder / "results" / "benchmarks"
    jobs = [
        pd.read_csv(path, sep="\t", na_values="-").assign(rule=path.relative_to(benchmarks).parts[0])
        for path in benchmarks.rglob("*.tsv")
    ]
    return pd.concat(jobs).groupby("rule").agg({"s": "sum", "cpu_time": "sum", "max_rss": "max"})


def test_a_busy_process_costs_a_seed_only_its_share(two_cores, tmp_path, record):
    quiet = run_seed(ROOT, tmp_path / "quiet", cores=2)
    with subprocess.Popen([sys.executable, "-c", "while True: pass"]) as neighbour:
        try:
            busy = run_seed(ROOT, tmp_path / "busy", cores=2)
        finally:
            neighbour.kill()
    beside, alone = (costs.loc[["train_task", "trace_task"]].sum() for costs in (busy, quiet))
    ratio = beside["cpu_time"] / alone["cpu_time"]
    what = "a training and its measures on two threads, beside a busy process and alone"
    record(f"{what}: CPU time", beside["cpu_time"], alone["cpu_time"], ratio, f"at most {BUSY_LIMIT}")
    record(f"{what}: wall time", beside["s"], alone["s"], beside["s"] / alone["s"])
    assert ratio <= BUSY_LIMIT


def test_a_seed_beside_the_earlier_version(two_cores, earlier, tmp_path, record):
    """Both run at once, on one thread each, so that the machine's load is the same for them."""
    with ThreadPoolExecutor() as pool:
        now, before = pool.map(run_seed, (ROOT, earlier), (tmp_path / "now", tmp_path / "before"), (1, 1))
    for rules in (["train_task"], ["trace_task"], now.index):
        seconds, reference = (costs["cpu_time"].filter(rules).sum() for costs in (now, before))
        record(f"CPU time of {rules[0] if len(rules) == 1 else 'all jobs'}", seconds, reference, reference / seconds)
    memory, reference = (costs.loc["train_task", "max_rss"] for costs in (now, before))
    record("peak memory of the training, in MB", f"{memory:.0f}", f"{reference:.0f}", reference / memory, "1")
    assert memory <= 1.05 * reference  # The allocator's gaps differ between runs.


@pytest.mark.parametrize("wording", ["{} in the {} room.", "{}. It was {}."], ids=["distinct", "repeated"])
def test_a_scan_beside_the_earlier_version(two_cores, earlier, tmp_path, record, pytestconfig, wording, request):
    """Every row has a clinician and a pronoun, which is the slowest kind of text."""
    sentences = pd.read_csv(ROOT / "resources" / "campaigns" / "diverse.csv")["text"].str.rstrip(".").tolist()
    rows = 1_000_000 // (QUICK if pytestconfig.getoption("quick") else 1)
    texts = [
        wording.format(sentences[place], " ".join(COLOURS[int(digit)] for digit in str(copy)))
        for copy, place in (divmod(row, len(sentences)) for row in range(rows))
    ]
    pd.DataFrame({"text": texts}).to_csv(tmp_path / "rows.csv", index=False)

    def scan(checkout, output):
        before = sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])
        _, seconds = timed(lambda: run(checkout, tmp_path, "scan", "rows.csv", "--output", output))
        return seconds, sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2]) - before

    times = zip(("wall", "CPU"), scan(ROOT, "now.csv"), scan(earlier, "before.csv"), strict=True)
    for clock, seconds, reference in times:
        what = f"scan of {rows:,} rows with {request.node.callspec.id} sentences, {clock} time"
        record(what, seconds, reference, reference / seconds)
    assert read_scan(tmp_path / "now.csv").by_profession.equals(read_scan(tmp_path / "before.csv").by_profession)
