"""The training schedules that recipe_study compares."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from quorum.workflow.trainings import whole_schedule


def recipes(config: Mapping[str, Any]) -> dict[str, dict[str, Any]]:
    """The schedules of the recipe study by name. `layers` may be "all": the model's depth is not known yet."""
    found = {}
    for recipe in config["recipe_study"]["recipes"]:
        own = whole_schedule(config) | {key: value for key, value in recipe.items() if key != "name" and value}
        found[recipe["name"]] = own | ({"layers": "all"} if own["method"] == "full" else {})
    return found
