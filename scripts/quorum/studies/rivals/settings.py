"""The campaign sizes that the study rivals trains on, and the checks of its configuration."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any


def meetings(config: Mapping[str, Any]) -> list[dict[str, Any]]:
    """How many sentences of a campaign meet how many of its rivals; and the largest campaign where a share `noise` of
    the members writes about the other group."""
    sizes, most = config["rivals"]["sizes"], max(config["rivals"]["sizes"])
    wrong = {noise: round(noise * most) for noise in config["rivals"]["noise"]}
    return [
        *({"noise": 0.0, "voices": ours, "rival_voices": theirs} for ours in sizes for theirs in sizes),
        *({"noise": noise, "voices": most - n, "rival_voices": n} for noise, n in wrong.items()),
    ]


def problems(config: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    """Yield the key and the problem for each setting that leaves the study nothing to compare with."""
    sizes = config["rivals"]["sizes"]
    if 0 not in sizes:
        yield "rivals.sizes", f"found {sizes}; must include 0, so that each side is also measured without its rival"
