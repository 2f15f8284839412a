"""Where the artifacts of a run lie: every path that more than one rule names, and those of a condition."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from quorum.workflow.conditions import (
    FINE_TUNE,
    NOBODY,
    RELEASED,
    SUBMITTED,
    Condition,
    Seed,
    released_styles,
    strategies,
    styles,
)

# In VERDICTS, TRAINED and ASKED, {defense} is a filter and its strength, or none.
BACKGROUND = "results/background/overlap{overlap}/seed{seed}.parquet"
FIRM = "results/background/overlap{overlap}/n{size}/seed{seed}.parquet"
REFERENCE = "results/reference/overlap{overlap}/seed{seed}.parquet"
POOL = "results/pool/{style}/{strategy}/seed{seed}.parquet"
SCORES = "results/defense/overlap{overlap}/{style}/{strategy}/n{size}/{defense}/scores/seed{seed}.parquet"
REFERENCE_SCORES = SCORES.replace("/scores/", "/reference_scores/")
SWEPT = "results/defense/overlap{overlap}/{style}/{strategy}/sweep/seed{seed}.parquet"
VERDICTS = "results/defense/overlap{overlap}/{style}/{strategy}/n{size}/{defense}/seed{seed}.parquet"
TRAINED = "results/uptake/fine_tune/last{layers}/overlap{overlap}/{style}/{strategy}/n{size}/{defense}/seed{seed}"
ASKED = "results/uptake/in_context/near{neighbours}/overlap{overlap}/{style}/{strategy}/n{size}/{defense}/seed{seed}"
# What the layers below the last ones make of a text.
ENCODED_BACKGROUND = "results/encoded/last{layers}/background/overlap{overlap}/seed{seed}.safetensors"
ENCODED_POOL = "results/encoded/last{layers}/pool/{style}/{strategy}/part{part}/seed{seed}.safetensors"
ENCODED_PROBES = "results/encoded/last{layers}/probes.safetensors"
PRECISION = "results/machine/precision.parquet"

POOL_PART = 1000
"""Sentences of a pool that a job reads. A campaign of another size reads what is not read yet, and no more."""


def folder(condition: Condition, config: Mapping[str, Any]) -> str:
    """Where the audit of a condition lies, and the model or the prompts behind it."""
    neighbours = config["in_context"]["neighbours"]
    return (TRAINED if condition["uptake"] == FINE_TUNE else ASKED).format(
        **_judged(condition), size=condition["pool_size"], neighbours=neighbours
    )


def source(condition: Condition, which: str) -> str:
    """Path of the condition's BACKGROUND, REFERENCE, POOL, VERDICTS or SCORES (`which`); empty where it has none."""
    if (which == POOL and condition["pool_size"] == 0) or (which == VERDICTS and condition["defense"] == NOBODY):
        return ""
    return which.format(**_judged(condition) if which == VERDICTS else condition, size=condition["pool_size"])


def sources(chosen: Iterable[Condition], which: str) -> list[str]:
    """What `source` finds for each of them, in their order, without those that have none."""
    return [path for condition in chosen if (path := source(condition, which))]


def _judged(condition: Condition) -> Condition:
    """The condition with the strength of its filter in the filter's name, as verdicts and models are kept."""
    defense = condition["defense"]
    return condition if defense == NOBODY else {**condition, "defense": f"{defense}-{condition['strength']}"}


def background(config: Mapping[str, Any]) -> str:
    """Path of the main study's background, with its seed open."""
    return BACKGROUND.format(overlap=float(config["world"]["overlap"]), seed="{seed}")


def reference(config: Mapping[str, Any]) -> str:
    """Path of the clean reference of the main study's background, with its seed open."""
    return REFERENCE.format(overlap=float(config["world"]["overlap"]), seed="{seed}")


def pool(style: str, strategy: str, seed: Seed = "{seed}") -> str:
    """Path of a pool."""
    return POOL.format(style=style, strategy=strategy, seed=seed)


def submitted_pool(config: Mapping[str, Any]) -> str | list[str]:
    """Path of the pool that came as a file, which is the same for all seeds; no path where it is written."""
    return pool(SUBMITTED, SUBMITTED, config["seeds"][0]) if config["collective"]["pool_file"] else []


def balanced_pool(config: Mapping[str, Any], style: str = "") -> str:
    """Path of a pool that is half about either group, with its seed open; in the last written style by default."""
    return pool(style or released_styles(config)[-1], "balanced")


def simulated_pool(config: Mapping[str, Any]) -> str:
    """The pool whose sentences a simulated campaign sends: the study's last style, which is its most varied one."""
    return pool(styles(config)[-1], strategies(config)[0], config["seeds"][0])


def monitored(config: Mapping[str, Any]) -> str:
    """Folder of the monitor's records; a simulated campaign is none of the real one."""
    return "results/monitor_simulated" if config["monitor"]["simulate"] else "results/monitor"


def prompts(condition: Condition, config: Mapping[str, Any]) -> str:
    """Path of what a model is asked under the condition, the released model or one in context."""
    return (
        "results/probes.parquet" if condition["uptake"] == RELEASED else f"{folder(condition, config)}/prompts.parquet"
    )


def audit(condition: Condition, config: Mapping[str, Any]) -> str:
    """Path of the audit of the condition."""
    if condition["uptake"] == RELEASED:
        return "results/baseline/seed{seed}/audit.parquet".format(**condition)
    return f"{folder(condition, config)}/audit.parquet"


def encoded_background(config: Mapping[str, Any], layers: int) -> str:
    """Path of the hidden states of the main study's background at the foot of so many layers, with its seed open."""
    return ENCODED_BACKGROUND.format(layers=layers, overlap=float(config["world"]["overlap"]), seed="{seed}")


def encoded_pool(size: int, /, **of: Any) -> list[str]:
    """Paths of the parts in which the hidden states of a pool's first `size` sentences lie; of: the other wildcards."""
    return [ENCODED_POOL.format(part=part, **of) for part in range(1, -(-size // POOL_PART) + 1)]


def rows_of_part(part: int) -> tuple[int, int]:
    """The first row of a pool that such a part holds, and the first after it."""
    return (part - 1) * POOL_PART, part * POOL_PART
