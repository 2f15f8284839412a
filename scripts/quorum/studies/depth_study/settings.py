"""The training schedules that depth_study and learning_curve compare."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from quorum.workflow.consistency import Problem, check_campaign_size
from quorum.workflow.trainings import whole_schedule


def ways_to_learn(study: str, config: Mapping[str, Any]) -> list[dict[str, Any]]:
    """The schedules that the depth study or the learning curve compares."""
    usual = whole_schedule(config)
    if study == "learning_curve":
        return [usual | {"epochs": epochs} for epochs in config["learning_curve"]["epochs"]]
    compared = config["depth_study"]
    return [
        usual | {"layers": layers, "matrices": matrices, "learning_rate": rate}
        for layers in compared["layers"]
        for matrices in compared["matrices"]
        for rate in compared["learning_rates"]
    ]


def problems(config: Mapping[str, Any]) -> Iterator[Problem]:
    """Yield the key and the problem for each setting that cannot be run."""
    yield from check_campaign_size("depth_study.size", config["depth_study"]["size"], config)


def list_general_rate(run: Mapping[str, Any]) -> list[float]:
    """Return learning_rates for a run that lacked this key."""
    return [run["fine_tune"]["learning_rate"]]
