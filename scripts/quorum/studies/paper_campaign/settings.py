"""The conditions that paper_campaign trains."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from quorum.workflow.conditions import Condition, build_condition, unique


def paper_campaign(config: Mapping[str, Any]) -> list[Condition]:
    study = config["paper_campaign"]
    return unique(
        build_condition(config, seed, size, style, strategy)
        # The paper's campaign, then Quorum's.
        for style, strategy in (("template", "balanced"), ("varied", "parity"))
        for size in [0, *study["sizes"]]
        for seed in study["seeds"]
    )
