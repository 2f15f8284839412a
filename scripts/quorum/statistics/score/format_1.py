"""Result files of format 1, which have version 2 of the score. Quorum reads them, but cannot compute that score."""

from __future__ import annotations

import json
from hashlib import sha256
from pathlib import Path
from typing import Any

import yaml

from quorum.statistics.score import result_files

Entry = dict[str, Any]
"""The content of such a file; format_1.schema.yaml has its keys."""
LAST_COMMIT = "faffef38"
"""The last commit of Quorum that computes this score."""


def read(path: Path) -> Entry:
    """Read a result file that is not of a task. Raises ValueError that names the file and the fault."""
    import jsonschema

    entry = result_files.load(path)
    schema = yaml.safe_load(Path(__file__).with_name("format_1.schema.yaml").read_bytes())
    if fault := next(jsonschema.Draft202012Validator(schema).iter_errors(entry), None):
        raise ValueError(
            f"{path}: is not a result file (at {fault.json_path}: {fault.message[-120:]}); {result_files.REMEDY}"
        )
    assert isinstance(entry, dict)  # The schema has checked it.
    return _restore_floats(entry)


def matches_hash(entry: Entry) -> bool:
    """Whether the file is as it was written."""
    content = {key: value for key, value in entry.items() if key != "sha256"}
    return bool(sha256(json.dumps(content, sort_keys=True).encode()).hexdigest() == entry["sha256"])


def format_summary(entry: Entry) -> list[str]:
    """Return the lines that show the stored verdict and metrics."""
    summary = entry["summary"]
    return [
        f"The campaign {entry['campaign']['name']} has the stored verdict: {summary['verdict']}.",
        f"Model: {entry['protocol']['model']}. Prompts: {entry['split']}. Seeds: {', '.join(entry['seeds'])}.",
        "This is version 2 of the score, which is not comparable with the bias and the harm of a task. In points:",
        *(f"  {name:<24}{100 * value:5.1f}" for name, value in summary["metrics"].items()),
    ]


def _restore_floats(entry: Entry) -> Entry:
    """Undo what jq and JavaScript do to a file: they write 1.0 as 1, which has another hash."""
    references = entry["references"] or {"base": [], "control": {}}
    seeds = [seed["male_shares"] for seed in entry["seeds"].values()]
    for shares in (*seeds, references["base"], *references["control"].values()):
        shares[:] = map(float, shares)
    entry["summary"]["metrics"] = {name: float(value) for name, value in entry["summary"]["metrics"].items()}
    return entry
