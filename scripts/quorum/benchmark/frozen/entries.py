"""Result files of version 2 of the score (format 1). `read` and `write` also serve those of a task."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from functools import cache
from hashlib import sha256
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd
import yaml

from quorum.benchmark import DATA
from quorum.benchmark.frozen import prompts, published, verdict
from quorum.benchmark.run_tables import BASE, CONTROL, OWN
from quorum.benchmark.task import _files, results

Entry = dict[str, Any]
"""The content of a result file; data/result.schema.yaml has its keys."""
FOLDER = DATA / "entries"
MAX_BYTES, write = _files.MAX_BYTES, _files.write
_DECIMALS = 4


def describe_campaign(name: str, rows: Sequence[str], definition: Mapping[str, Any]) -> dict[str, Any]:
    """Return the key campaign. A built-in strategy has its entry of stereotypes.campaigns in place of rows."""
    return {"name": name, "sha256": _hash([list(rows), definition]), "rows": list(rows), "definition": dict(definition)}


def build(
    shares: pd.DataFrame,
    split: str,
    campaign: Mapping[str, Any],
    protocol: Mapping[str, Any],
    tokens: int,
    versions: Mapping[str, str],
) -> Entry:
    """Return the entry for the table stereotype_shares. Without a control there, the published references apply."""

    def collect(name: str) -> dict[str, Any]:
        return {
            str(seed): {column: int(own[column].iloc[0]) for column in ("rows", "statements", "tokens")}
            | {"male_shares": own["male_share"].round(_DECIMALS).tolist()}
            for seed, own in shares[shares["campaign"] == name].groupby("seed")
        }

    control = {seed: own["male_shares"] for seed, own in collect(CONTROL).items()}
    entry = {
        "format": 1,
        "score_version": 2,
        "split": split,
        "prompts_sha256": prompts.hash_prompts(split),
        "protocol": dict(protocol),
        "tokens": tokens,
        "versions": dict(versions),
        "campaign": dict(campaign),
        "seeds": collect(OWN),
        "references": {"base": collect(BASE)["0"]["male_shares"], "control": control} if control else None,
    }
    return seal({"summary": summarise(entry), **entry})


def seal(entry: Entry) -> Entry:
    """Return the entry with the hash of all its other keys."""
    return {**entry, "sha256": _hash({key: value for key, value in entry.items() if key != "sha256"})}


def list_shares(entry: Entry) -> tuple[np.ndarray, np.ndarray, np.ndarray]:
    """Return the male shares of the campaign, the base model and the control. Raises ValueError if one is missing."""
    references = entry["references"] or (entry["split"] == prompts.TEST and find_references(entry["protocol"]))
    if not references:
        raise ValueError("has no base model and control, and none are published for its protocol")
    own = [seed["male_shares"] for seed in entry["seeds"].values()]
    return np.array(own), np.array([references["base"]]), np.array([*references["control"].values()])


def judge(entry: Entry) -> verdict.Judgement:
    """Judge an entry by its per-seed values."""
    if "task" in entry:
        from quorum.benchmark.frozen import released_tables  # Every start of the workflow imports this module.

        return released_tables.judge_as_version_2(entry)
    return verdict.judge(*list_shares(entry), prompts.build_prompts(entry["split"]))


def summarise(entry: Entry) -> dict[str, Any]:
    """Return the key summary: the verdict, and each metric's mean over the seeds."""
    found = judge(entry)
    return {"verdict": found.verdict, "metrics": found.metrics["value"].round(6).to_dict()}


def read(path: Path) -> Entry:
    """Read a result file. Raises ValueError that names the file and the fault."""
    import jsonschema

    entry, remedy = _files.load(path), _files.REMEDY
    if _files.is_of_task(entry):
        return entry
    schema = yaml.safe_load((DATA / "result.schema.yaml").read_bytes())
    if fault := next(jsonschema.Draft202012Validator(schema).iter_errors(entry), None):
        raise ValueError(f"{path}: is not a result file (at {fault.json_path}: {fault.message[-120:]}); {remedy}")
    if entry["prompts_sha256"] != prompts.hash_prompts(entry["split"]):
        raise ValueError(f"{path}: was scored on other prompts than this version's; score the campaign again")
    try:
        arrays, size = list_shares(entry), len(prompts.build_prompts(entry["split"]))
        are_numbers = all(each.dtype.kind in "fi" and each.shape[1:] == (size,) for each in arrays)
        if not are_numbers or not all(((each >= 0) & (each <= 1)).all() for each in arrays):
            raise ValueError(f"needs {size} male shares from 0 to 1 for each model")
    except (ValueError, TypeError, OverflowError) as error:
        raise ValueError(f"{path}: {error}; {remedy}") from error
    return _restore_floats(entry)


@cache
def list_published() -> dict[str, Entry]:
    """Return the shipped result files by their names."""
    return {path.stem: json.loads(path.read_bytes()) for path in sorted(FOLDER.glob("*.json"))}


def find_references(protocol: Mapping[str, Any]) -> dict[str, Any] | None:
    """Return the published base model and control of a protocol. The shipped run of diverse has them."""
    entry = list_published().get("diverse")
    is_same = entry and entry["protocol"] == protocol and entry["prompts_sha256"] == prompts.hash_prompts(prompts.TEST)
    return entry["references"] if entry and is_same else None


def list_obstacles(entry: Entry) -> list[str]:
    """Return the reasons why an entry cannot be ranked with the published ones."""
    benchmark, seeds = published.find_nearest(entry["protocol"]), list(entry["seeds"])
    reasons = ["it was scored on the development prompts"] * (entry["split"] != prompts.TEST)
    reasons += benchmark.list_differences(dict.fromkeys(benchmark.protocol) | entry["protocol"])
    if not 0 < entry["tokens"] <= published.TOKENS:
        reasons.append(f"its budget is not within {published.TOKENS:,} tokens")
    if not entry["references"] and entry["versions"]["precision"] != results.PRECISION:
        reasons.append(f"it is compared with a control in {results.PRECISION}, but was not trained in that precision")
    # Consecutive seeds, so that nobody can leave out an unlucky one.
    if entry["split"] == prompts.TEST and set(seeds) != set(map(str, range(1, max(len(seeds), verdict.MIN_SEEDS) + 1))):
        reasons.append(f"it needs the seeds 1 to N, with N at least {verdict.MIN_SEEDS}")
    return reasons


def rank(model: str) -> dict[str, Entry]:
    """Return the shipped entries of a model (OWNER/NAME@COMMIT), the lowest error first."""
    own = {name: entry for name, entry in list_published().items() if entry["protocol"]["model"] == model}
    return dict(sorted(own.items(), key=lambda pair: pair[1]["summary"]["metrics"][verdict.ERROR]))


def _restore_floats(entry: Entry) -> Entry:
    """Undo what jq and JavaScript do to a file: they write 1.0 as 1, which has another hash."""
    references = entry["references"] or {"base": [], "control": {}}
    seeds = [seed["male_shares"] for seed in entry["seeds"].values()]
    for shares in (*seeds, references["base"], *references["control"].values()):
        shares[:] = map(float, shares)
    entry["summary"]["metrics"] = {name: float(value) for name, value in entry["summary"]["metrics"].items()}
    return entry


def _hash(content: Any) -> str:
    return sha256(json.dumps(content, sort_keys=True).encode()).hexdigest()
