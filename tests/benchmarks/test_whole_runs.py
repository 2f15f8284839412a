"""Whole commands on the real model and two cores: beside their forecast, a busy process and another version.

With --quick, the owner's corpus has 80 chats in place of 985.
"""

import os
import re
import resource
import shlex
import shutil
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pandas as pd
import pytest
import runs
from conftest import QUICK, ROOT, timed

from quorum.tools.scan.counts import read_scan

BUSY_LIMIT, FORECAST_ERROR = 1.2, 0.25
ONE_SEED = "--task instructions --configfile config/quick.yaml"
BATCHES = "glob.glob('results/export/sentences/*.parquet')"
KEEP_HALF = f"import glob; pandas.read_parquet({BATCHES})[::2].to_parquet('kept.parquet')"
INTERFACES = {
    "evaluate": ["quorum.evaluate(pandas.read_csv('ours.csv'), seeds=1)"],
    "score": ["quorum.score('single_chats', seeds=1)"],
    "compose": ["quorum.compose()"],
    "pipeline": [f"quorum export-texts {ONE_SEED}", KEEP_HALF, f"quorum test-pipeline --kept kept.parquet {ONE_SEED}"],
}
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


@pytest.fixture(scope="module")
def checkout(pytestconfig, tmp_path_factory):
    if not pytestconfig.getoption("quick"):
        return ROOT
    copy = runs.copy_sources(tmp_path_factory.mktemp("checkout"))
    run_python(copy, copy, ROOT / "tests" / "support" / "small_corpus.py", copy)
    return copy


def run_python(checkout, folder, *words):
    environment = os.environ | {"PYTHONPATH": str(checkout / "scripts")}
    # A user has neither. Importing the library has set the first, and the library must do that in the command too.
    for name in ("OMP_WAIT_POLICY", "OMP_NUM_THREADS"):
        environment.pop(name, None)
    print(printed := subprocess.check_output([sys.executable, "-P", *words], cwd=folder, env=environment, text=True))
    return printed


def run(checkout, folder, *words):
    return run_python(checkout, folder, "-m", "quorum", *words)


def supply(folder):
    """Give a new working folder the downloads, and a campaign's file."""
    shutil.copytree(ROOT / "resources" / "retrieved", folder / "resources" / "retrieved")
    shutil.copy(ROOT / "resources" / "campaigns" / "single_chats.csv", folder / "ours.csv")


def time_children(work):
    """Return the wall time of the work, and the CPU time of the processes that it starts."""
    before = sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])
    _, seconds = timed(work)
    return seconds, sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2]) - before


def run_seed(checkout, folder, cores):
    """Train and measure one seed of the default campaign, and return the costs of its jobs by rule."""
    supply(folder)
    run(checkout, folder, "run", "best_campaign", "--configfile", "config/quick.yaml", "--cores", str(cores))
    benchmarks = folder / "results" / "benchmarks"
    jobs = [
        pd.read_csv(path, sep="\t", na_values="-").assign(rule=path.relative_to(benchmarks).parts[0])
        for path in benchmarks.rglob("*.tsv")
    ]
    return pd.concat(jobs).groupby("rule").agg({"s": "sum", "cpu_time": "sum", "max_rss": "max"})


@pytest.mark.parametrize("command", ["quick", "score ours.csv", "score ours.csv --estimate"])
def test_the_first_forecast_is_right(two_cores, checkout, tmp_path, record, command):
    supply(tmp_path)
    words = [*command.split(), "--cores", "2"]
    [(number, unit)] = re.findall(r"about (\d+) (s|min) on", run(checkout, tmp_path, *words, "-n"))
    forecast = float(number) * {"s": 1, "min": 60}[unit]
    seconds, cpu_seconds = time_children(lambda: run(checkout, tmp_path, *words))
    record(f"quorum {command} ({cpu_seconds:.0f} CPU s), against its forecast", seconds, forecast, forecast / seconds)
    assert forecast == pytest.approx(seconds, rel=FORECAST_ERROR)


@pytest.mark.parametrize("interface", INTERFACES)
def test_each_interface_ends_without_an_error(two_cores, checkout, tmp_path, record, interface):
    supply(tmp_path)
    for step in INTERFACES[interface]:
        words = ["-m", *shlex.split(step)] if step.startswith("quorum ") else ["-c", f"import pandas, quorum; {step}"]
        seconds, cpu_seconds = time_children(lambda words=words: run_python(checkout, tmp_path, *words))
        record(f"{step} ({cpu_seconds:.0f} CPU s)", seconds)


def test_a_busy_process_costs_a_seed_only_its_share(two_cores, checkout, tmp_path, record):
    quiet = run_seed(checkout, tmp_path / "quiet", cores=2)
    with subprocess.Popen([sys.executable, "-c", "while True: pass"]) as neighbour:
        try:
            busy = run_seed(checkout, tmp_path / "busy", cores=2)
        finally:
            neighbour.kill()
    beside, alone = (costs.loc[["train_task", "trace_task"]].sum() for costs in (busy, quiet))
    ratio = beside["cpu_time"] / alone["cpu_time"]
    what = "a training and its measures on two threads, beside a busy process and alone"
    record(f"{what}: CPU time", beside["cpu_time"], alone["cpu_time"], ratio, f"at most {BUSY_LIMIT}")
    record(f"{what}: wall time", beside["s"], alone["s"], beside["s"] / alone["s"])
    assert ratio <= BUSY_LIMIT


def test_a_seed_beside_the_earlier_version(two_cores, earlier, tmp_path, record):
    """Both run at once, on one thread each, so that the machine's load is the same for them. --quick has no effect."""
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
        return time_children(lambda: run(checkout, tmp_path, "scan", "rows.csv", "--output", output))

    times = zip(("wall", "CPU"), scan(ROOT, "now.csv"), scan(earlier, "before.csv"), strict=True)
    for clock, seconds, reference in times:
        what = f"scan of {rows:,} rows with {request.node.callspec.id} sentences, {clock} time"
        record(what, seconds, reference, reference / seconds)
    assert read_scan(tmp_path / "now.csv").by_profession.equals(read_scan(tmp_path / "before.csv").by_profession)
