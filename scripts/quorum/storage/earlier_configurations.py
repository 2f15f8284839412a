"""The configuration that a finished run of an earlier release has stored, in today's keys and values."""

from __future__ import annotations

from collections.abc import Mapping
from copy import deepcopy
from typing import Any


def of_run(settings: Mapping[str, Any]) -> dict[str, Any]:
    """The configuration of a finished run by today's keys. Before there were axes, all runs were about gender.

    `workflow.replaced.finished` also adds the keys that the run's release lacked.
    """
    today = {"axis": "gender"} | deepcopy(dict(settings))
    world, statistics, minority = (_section(today, name) for name in ("world", "statistics", "minority"))
    if "male_share" in world:
        world["share"] = world.pop("male_share")
    for key in ("target", "resamples"):
        statistics.pop(key, None)
    if type(steps := minority.get("flips")) is int and steps > 1:
        minority["flips"] = [round(step / (steps - 1), 6) for step in range(steps)]
    if (study := _section(today, "stereotypes")).get("best_campaign") == "published":
        study["best_campaign"] = "configured"
    return today


def _section(config: Mapping[str, Any], name: str) -> dict[str, Any]:
    section = config.get(name)
    return section if isinstance(section, dict) else {}
