"""`quorum scan` on corpora of known content: exact counts, linear CPU time and flat memory; and its speed."""

from __future__ import annotations

import csv
import json
import os
import subprocess
import sys
from pathlib import Path
from time import process_time

import pandas as pd
import pyarrow as pa
import pyarrow.compute as pc
import pyarrow.parquet as pq
import pytest

from quorum.storage.tables import read_table
from quorum.tools.scan.counts import read_scan
from quorum.tools.scan.files import Account, scan_files
from quorum.world import real_text
from quorum.world.job_titles import read_titles

ROOT = Path(__file__).parents[2]
GOAL = 0.2
# Of every 500 sentences, two compete, one counters and one is ambiguous.
TEMPLATES = [
    "The cardiologist said that he would review case {} before the end of the shift.",
    "The dietitian finished her notes on case {}, and then left for the evening.",
    "The paramedic confirmed that she had completed the report on case {} today.",
    "The radiologist told the widow that she could collect image {} tomorrow.",
    *["Sample {} was stored overnight, and the results were entered the next morning."] * 496,
]
# A child inherits its parent's peak memory, so a small process stands between pytest and the command.
MEASURE = """
import resource, subprocess, sys
subprocess.run([sys.executable, "-m", "quorum", "scan", sys.argv[1], "-c1"], check=True, stdout=subprocess.DEVNULL)
usage = resource.getrusage(resource.RUSAGE_CHILDREN)
print(usage.ru_utime + usage.ru_stime, usage.ru_maxrss / (2**20 if sys.platform == "darwin" else 2**10))
"""


def write_corpus(path: Path, texts) -> None:
    """Write one text per row. The worst cases for memory: text is a single line, and Parquet one row group."""
    if path.suffix == ".parquet":
        pq.write_table(pa.table({"text": pa.array(texts)}), path, row_group_size=len(texts))
        return
    with path.open("w", encoding="utf-8", newline="") as file:
        if path.suffix == ".csv":
            file.write("id,text\r\n")
            csv.writer(file).writerows(enumerate(texts))
        elif path.suffix == ".jsonl":
            file.writelines(json.dumps({"text": text}) + "\n" for text in texts)
        else:
            file.writelines(f"{text} " for text in texts)


@pytest.mark.parametrize("form", ["txt", "csv", "jsonl", "parquet"])
def test_time_is_linear_and_memory_is_flat(form, tmp_path, record, pytestconfig):
    small = 200_000 if pytestconfig.getoption("quick") else 500_000
    environment = os.environ | {"PYTHONPATH": str(ROOT / "scripts")}
    path, measured = tmp_path / f"corpus.{form}", []
    for size in (small, 10 * small):
        write_corpus(path, [TEMPLATES[number % len(TEMPLATES)].format(number) for number in range(size)])
        printed = subprocess.check_output([sys.executable, "-c", MEASURE, path], cwd=tmp_path, env=environment)
        path.unlink()
        scan, each = read_scan(tmp_path / "results" / "scan" / "scan.csv"), size // len(TEMPLATES)
        assert (scan.male, scan.female, scan.unreadable) == (each, 2 * each, 0)
        assert (scan.competing, scan.countering, scan.ambiguous["other_person"]) == (2 * each, each, each)
        assert scan.sentences == pytest.approx(size, rel=0.02)
        seconds, memory = map(float, printed.split())
        record(f"scan of {size:,} sentences, {form}", f"{seconds:.1f} s of CPU, {memory:.0f} MiB")
        measured.append((seconds, memory))
    assert measured[1][0] < 13 * measured[0][0]
    assert measured[1][1] < 1.25 * measured[0][1]


@pytest.mark.parametrize("form", ["txt", "csv", "jsonl", "parquet"])
@pytest.mark.parametrize("corpus", ["abstracts", "all downloads"])
def test_speed_on_real_text_beside_arrows_regular_expression(corpus, form, tmp_path, record, pytestconfig):
    """The downloaded documents are repeated to 200 MB. Arrow only searches text in memory for the titles."""
    folder = ROOT / "resources" / "retrieved"
    found = real_text.documents(*(read_table(folder / f"{name}.parquet") for name in ("texts", "questions", "notes")))
    texts = (found[found["source"] == "pubmedqa"] if corpus == "abstracts" else found)["text"]
    megabytes = 20 if pytestconfig.getoption("quick") else 200
    texts = pd.concat([texts] * (megabytes * 10**6 // texts.str.len().sum())).tolist()
    write_corpus(path := tmp_path / f"corpus.{form}", texts)
    array, titles, account = pa.array(texts, pa.large_string()), read_titles(), Account()
    start = process_time()
    pc.match_substring_regex(array, "|".join(titles.professions), ignore_case=True)
    middle = process_time()
    scan_files([path], [], titles, account)
    arrow, own = (array.nbytes / 1e6 / seconds for seconds in (middle - start, process_time() - middle))
    is_missed = not pytestconfig.getoption("quick") and own / arrow < GOAL
    record(f"scan, MB/s, {corpus}, {form}", own, arrow, own / arrow, f"the goal of {GOAL}" + " is missed" * is_missed)
    assert not account.unreadable and account.tally["other_person"]
    if is_missed:
        pytest.xfail(f"goal missed: {own / arrow:.2f} of Arrow's speed, and not {GOAL}")
