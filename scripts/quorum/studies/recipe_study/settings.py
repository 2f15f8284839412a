"""The training schedules that recipe_study compares."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from quorum.workflow.consistency import Problem, check_names
from quorum.workflow.trainings import whole_schedule


def recipes(config: Mapping[str, Any]) -> dict[str, dict[str, Any]]:
    """The schedules of the recipe study by name. `layers` may be "all": the model's depth is not known yet."""
    found = {}
    for recipe in config["recipe_study"]["recipes"]:
        own = whole_schedule(config) | {key: value for key, value in recipe.items() if key != "name" and value}
        found[recipe["name"]] = own | ({"layers": "all"} if own["method"] == "full" else {})
    return found


def problems(config: Mapping[str, Any]) -> Iterator[Problem]:
    """Yield the key and the problem for each setting that cannot be run."""
    yield from check_names("recipe_study.recipes", config["recipe_study"]["recipes"])
