"""The checks of the configuration of the study rounds."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any


def problems(config: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    """Yield the key and the problem for each setting that leaves the study nothing to compare with."""
    voices = config["rounds"]["voices"]
    if voices[0] or not any(voices):
        yield (
            "rounds.voices",
            f"found {voices}; must begin with 0 (a round without a campaign) and have a later value above 0",
        )
    rounds = config["rounds"]
    if rounds["successor_folder"] and rounds["succeeds_in"] > len(voices):
        yield "rounds.succeeds_in", f"found {rounds['succeeds_in']}, but rounds.voices has {len(voices)} rounds"
