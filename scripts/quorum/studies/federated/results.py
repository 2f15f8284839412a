"""The documents' blocks about the study federated."""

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
    "federated": Numbers(
        "federated",
        f"{HELD_OUT} and joined > 0",
        {"aggregator": "`{aggregator}`", "hospitals with contributors": "{joined}"},
        {
            "male share": OVER_SEEDS,
            "reduction (points)": "{effect:tenths}[ (SD {effect_sd:of})]",
            "influence of the campaign's hospitals": "{heard_members:.2f}",
            "influence of the honest outlier": "{heard_different:.2f}",
        },
    ),
}
