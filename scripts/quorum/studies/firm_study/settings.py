"""The corpus and campaign sizes that firm_study trains on."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any


def firms(config: Mapping[str, Any]) -> dict[str, Any]:
    """Which firms are trained on which campaigns, as `firm_sizes.trace` takes it."""
    study = config["firm_study"]
    edge = None if study["whole_curves"] else 0.5 + config["statistics"]["parity_margin"]
    return {key: study[key] for key in ("sizes", "ratios", "trainings", "steps_of")} | {"edge": edge}
