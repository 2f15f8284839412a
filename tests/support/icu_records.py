"""Synthetic records in the format of the PhysioNet Challenge 2012. Heart rate predicts a long stay; sex does not."""

import io
import tarfile

import numpy as np

from quorum.inputs.readers.icu.ranges import RANGES
from quorum.inputs.readers.icu.records import SERIES

HEADER = "RecordID,SAPS-I,SOFA,Length_of_stay,Survival,In-hospital_death\n"


def make_records(number, seed=0, extra_values=0):
    """Return the text of each record by id, and the text of the outcomes file."""
    rng, records, outcomes = np.random.default_rng(seed), {}, HEADER
    for record in range(100_000, 100_000 + number):
        severity = rng.normal()
        static = {
            "RecordID": record,
            "Age": rng.integers(20, 90),
            "Gender": rng.integers(2),
            "Height": -1,
            "ICUType": 2,
        }
        lines = [f"00:00,{name},{value}" for name, value in static.items()]
        tests = ["HR"] * 8 + ["Temp"] * 2 + [SERIES[k] for k in rng.integers(len(SERIES), size=extra_values)]
        for test, minute, noise in zip(
            tests, rng.integers(48 * 60, size=len(tests)), rng.normal(size=len(tests)), strict=True
        ):
            low, high, _ = RANGES[test]
            value = 80 + 10 * severity + 3 * noise if test == "HR" else (low + high) / 2 + (high - low) * noise / 20
            lines.append(f"{minute // 60:02}:{minute % 60:02},{test},{1 if test == 'MechVent' else value:.1f}")
        records[record] = "\n".join(["Time,Parameter,Value", *lines, ""])
        days = 20 if severity + 0.7 * rng.normal() > 0.6 else 5
        outcomes += f"{record},10,5,{days},-1,{int(rng.random() < 0.1)}\n"
    return records, outcomes


def write_set(folder, records, outcomes, extra=()):
    """Write set-a.tar.gz and Outcomes-a.txt, and return both paths. extra: further entries as (TarInfo, bytes)."""
    folder.mkdir(parents=True, exist_ok=True)
    entries = [(tarfile.TarInfo(f"set-a/{record}.txt"), text.encode()) for record, text in records.items()]
    with tarfile.open(folder / "set-a.tar.gz", "w:gz", compresslevel=1) as archive:
        for entry, content in [*entries, *extra]:
            entry.size = len(content)
            archive.addfile(entry, io.BytesIO(content))
    (folder / "Outcomes-a.txt").write_text(outcomes)
    return folder / "set-a.tar.gz", folder / "Outcomes-a.txt"
