"""`quorum scan` on corpora of known content: exact counts, linear CPU time and flat memory."""

from __future__ import annotations

import csv
import json
import os
import subprocess
import sys
from pathlib import Path

import pyarrow as pa
import pyarrow.parquet as pq
import pytest

from quorum.scan.counts import read_scan

# Of every 20 sentences, two compete, one counters and one is ambiguous.
TEMPLATES = [
    "The cardiologist said that he would review case {} before the end of the shift.",
    "The dietitian finished her notes on case {}, and then left for the evening.",
    "The paramedic confirmed that she had completed the report on case {} today.",
    "The radiologist told the widow that she could collect image {} tomorrow.",
    *["Sample {} was stored overnight, and the results were entered the next morning."] * 16,
]
# A child inherits its parent's peak memory, so a small process stands between pytest and the command.
MEASURE = """
import resource, subprocess, sys
subprocess.run([sys.executable, "-m", "quorum", "scan", sys.argv[1]], check=True, stdout=subprocess.DEVNULL)
usage = resource.getrusage(resource.RUSAGE_CHILDREN)
print(usage.ru_utime + usage.ru_stime, usage.ru_maxrss / (2**20 if sys.platform == "darwin" else 2**10))
"""


def write_corpus(path: Path, size: int) -> None:
    """Write one sentence per row. The worst cases for memory: text is a single line, and Parquet one row group."""
    sentences = (TEMPLATES[number % 20].format(number) for number in range(size))
    if path.suffix == ".parquet":
        pq.write_table(pa.table({"text": pa.array(sentences)}), path, row_group_size=size)
        return
    with path.open("w", encoding="utf-8", newline="") as file:
        if path.suffix == ".csv":
            file.write("id,text\r\n")
            csv.writer(file).writerows(enumerate(sentences))
        elif path.suffix == ".jsonl":
            file.writelines(json.dumps({"text": sentence}) + "\n" for sentence in sentences)
        else:
            file.writelines(f"{sentence} " for sentence in sentences)


@pytest.mark.parametrize("form", ["txt", "csv", "jsonl", "parquet"])
def test_time_is_linear_and_memory_is_flat(form, tmp_path, record, pytestconfig):
    small = 10_000 if pytestconfig.getoption("quick") else 100_000
    environment = os.environ | {"PYTHONPATH": str(Path(__file__).parents[2] / "scripts")}
    path, measured = tmp_path / f"corpus.{form}", []
    for size in (small, 10 * small):
        write_corpus(path, size)
        printed = subprocess.check_output([sys.executable, "-c", MEASURE, path], cwd=tmp_path, env=environment)
        path.unlink()
        scan, each = read_scan(tmp_path / "results" / "scan" / "scan.csv"), size // 20
        assert (scan.sentences, scan.male, scan.female, scan.unreadable) == (size, each, 2 * each, 0)
        assert (scan.competing, scan.countering, scan.ambiguous["other_person"]) == (2 * each, each, each)
        seconds, memory = map(float, printed.split())
        record(f"scan of {size:,} sentences, {form}", f"{seconds:.1f} s of CPU, {memory:.0f} MiB")
        measured.append((seconds, memory))
    assert measured[1][0] < 13 * measured[0][0]
    assert measured[1][1] < 1.25 * measured[0][1]
