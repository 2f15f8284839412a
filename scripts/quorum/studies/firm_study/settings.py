"""The corpus and campaign sizes that firm_study trains on."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from quorum.workflow.worlds import place_of_hub, uses_hub


def firms(config: Mapping[str, Any]) -> dict[str, Any]:
    """Which firms are trained on which campaigns, as `firm_sizes.trace` takes it."""
    study = config["firm_study"]
    edge = None if study["whole_curves"] else 0.5 + config["statistics"]["parity_margin"]
    return {key: study[key] for key in ("sizes", "ratios", "trainings", "steps_of")} | {"edge": edge}


def list_downloads(config: Mapping[str, Any]) -> list[str]:
    """Return the second model, if it is trained."""
    model = config["firm_study"]["second_model"]
    is_wanted = (
        uses_hub(config["model"]) or config["planner"]["own_scaling"] or "firm_study" in config["report"]["studies"]
    )
    return [f"resources/retrieved/{place_of_hub(model)}/config.json"] if is_wanted and model["sizes"] else []
