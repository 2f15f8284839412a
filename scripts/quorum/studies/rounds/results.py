"""The documents' blocks about the study rounds."""

from __future__ import annotations

from collections.abc import Callable, Mapping

from quorum.report.markdown import (
    HELD_OUT,
    OVER_SEEDS,
    About,
    Numbers,
    Tables,
)

BLOCKS: Mapping[str, Callable[[Tables, About], str]] = {
    "rounds": Numbers(
        "rounds", HELD_OUT, {"round": "{round}", "campaign sentences": "{voices:count}"}, {"": OVER_SEEDS}, "policy"
    ),
}
