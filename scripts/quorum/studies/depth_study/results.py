"""The documents' blocks about the study depth_study."""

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
    "depths": Numbers(
        "depth_study",
        HELD_OUT,
        {"layers": "{layers}", "campaign sentences": "{pool_size:count}"},
        {"male share": OVER_SEEDS, "validation loss": "{held_back_loss:.2f}"},
    ),
}
