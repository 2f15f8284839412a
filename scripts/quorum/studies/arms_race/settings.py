"""The conditions that arms_race trains."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from quorum.workflow.conditions import Condition, build_condition, compared, race_campaigns, unique


def arms_race(config: Mapping[str, Any]) -> list[Condition]:
    names, size = config["defense"]["names"], config["defense"]["at_size"]
    return unique(
        condition
        for seed in compared(config["seeds"], config)
        for condition in [
            build_condition(config, seed, 0),
            *(
                build_condition(config, seed, size, style, strategy, name)
                for style, strategy in race_campaigns(config)
                for name in names
            ),
        ]
    )


def filtered_background(config: Mapping[str, Any]) -> list[Condition]:
    names = config["defense"]["names"]
    return unique(
        build_condition(config, seed, 0, defense=name) for name in names for seed in compared(config["seeds"], config)
    )
