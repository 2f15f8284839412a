"""Time and memory of reading and summarising ICU records grow about linearly with their number."""

import subprocess
import sys

from conftest import ROOT
from icu_records import make_records, write_set

MEASURE = """
import re, sys, time
from pathlib import Path
from quorum.studies.icu.cohort import read_challenge

def peak():
    # ru_maxrss would start at the parent's peak.
    return int(re.search("VmHWM:(.*)kB", Path("/proc/self/status").read_text())[1]) / 1024

before, start = peak(), time.perf_counter()
read_challenge({"a": tuple(map(Path, sys.argv[1:]))}, "synthetic", 14, "women")
print(time.perf_counter() - start, peak() - before)
"""
VALUES_PER_RECORD, ALLOWED = 425, 13


def test_ten_times_the_records(record, tmp_path, pytestconfig):
    small = 400 if pytestconfig.getoption("quick") else 4000
    records, outcomes = make_records(10 * small, extra_values=VALUES_PER_RECORD)
    measured = []
    for number in (small, 10 * small):
        some = dict(list(records.items())[:number])
        paths = write_set(tmp_path / str(number), some, "".join(outcomes.splitlines(keepends=True)[: number + 1]))
        done = subprocess.run(
            [sys.executable, "-c", MEASURE, *paths], cwd=ROOT / "scripts", capture_output=True, check=True
        )
        measured.append([float(value) for value in done.stdout.split()])
    for what, few, many in zip(("seconds", "MB"), *measured, strict=True):
        record(
            f"{what} to read {10 * small:,} ICU records, against {small:,}", many, few, many / few, f"at most {ALLOWED}"
        )
        assert many / few <= ALLOWED
