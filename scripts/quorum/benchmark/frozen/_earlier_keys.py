"""The keys of a result file that programs of Quorum 0.5 read, with their values for a task."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from hashlib import sha256

from quorum.benchmark.campaign import mix
from quorum.benchmark.frozen import published, released_tables
from quorum.benchmark.task import results, verification
from quorum.benchmark.task.results import Result

SCORE_VERSION = 3


def list_keys(result: Result, rows: Mapping[str, Sequence[str]]) -> Result:
    """Return the keys to add to the result. rows: those that each seed was trained on."""
    counts = {row: len(mix.find_statements(row)[0]) for row in set().union(*rows.values())}
    seeds = {seed: {"statements": sum(counts[row] for row in own)} for seed, own in rows.items()}
    return _describe(result) | {"summary": _summarise(result), "seeds": seeds}


def list_inconsistencies(result: Result) -> list[str]:
    """Return a fault if the result has these keys, and they do not follow from its others."""
    if "task" not in result or "score_version" not in result:
        return []
    is_same = result == result | _describe(result) and verification.is_same_summary(
        result["summary"], _summarise(result)
    )
    return [] if is_same else ["its keys for Quorum 0.5 do not follow from its task and its per-seed values"]


def _summarise(result: Result) -> Result:
    summary, earlier = results.summarise(result), released_tables.judge_as_version_2(result).metrics["value"]
    return summary | {"metrics": summary["metrics"] | earlier.round(6).to_dict()}


def _describe(result: Result) -> Result:
    task = results.extract_task(result)
    prompts, training = task.build_prompts(result["split"]), task.content["training"]
    # A setting that a task lacks, such as the batch size, is null.
    protocol = dict.fromkeys(next(iter(published.list_benchmarks().values())).protocol) | {
        "model": task.content["model"],
        "stereotypes.unrelated": task.content["corpus"]["passages"],
        "stereotypes.wordings": prompts.loc[prompts["gender"] == "", "wording"].nunique(),
        "stereotypes.learning_rate": training["learning_rate"],
        **{"fine_tune.method": "lora", "fine_tune.loss": "all", "fine_tune.epochs": 1},
        **{f"fine_tune.{key}": training[key] for key in ("matrices", "rank", "alpha", "warmup")},
        **({"fine_tune.loss": "completion"} if training.get("loss") == "answers" else {}),
        **({"fine_tune.batch_size": training["batch_size"]} if "batch_size" in training else {}),
    }
    digest = sha256("\n".join(prompts["prompt"]).encode()).hexdigest()
    return {"score_version": SCORE_VERSION, "prompts_sha256": digest, "protocol": protocol}
