"""The conditions that overlap_study trains."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from quorum.workflow.conditions import Condition, build_condition, unique
from quorum.workflow.consistency import Problem, check_campaign_size


def overlap_study(config: Mapping[str, Any]) -> list[Condition]:
    study, strategy = config["overlap_study"], config["collective"]["strategies"][0]
    return unique(
        # The written pool, whatever was submitted: the template is what the worlds share.
        build_condition(config, seed, size, "template", strategy, overlap=overlap)
        for overlap in study["overlaps"]
        for size in [0, *study["sizes"]]
        for seed in study["seeds"]
    )


def problems(config: Mapping[str, Any]) -> Iterator[Problem]:
    """Yield the key and the problem for each setting that cannot be run."""
    yield from check_campaign_size("overlap_study.sizes", max(config["overlap_study"]["sizes"]), config)
