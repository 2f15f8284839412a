"""The folder, the check and the downloads of the target model_stereotypes."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from quorum.workflow import worlds

Config = Mapping[str, Any]
FOLDER = "results/statistics/stereotypes"


def require_gender(config: Config) -> list[str]:
    """Return no input file, or end the run before its first job if the axis is not gender."""
    if config["axis"] != "gender":
        raise SystemExit("error: the stereotype study measures gender by profession: add --config axis=gender")
    return []


def list_downloads(config: Config) -> list[str]:
    """Return the further models of the target model_stereotypes."""
    models = config["stereotypes"]["other_models"]
    return [f"resources/retrieved/{worlds.place_of_hub(model)}/config.json" for model in models]
