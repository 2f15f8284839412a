"""The documents' blocks about the study rounds."""

from __future__ import annotations

from collections.abc import Callable, Mapping

from quorum.report.markdown import HELD_OUT, About, Numbers, Tables

BLOCKS: Mapping[str, Callable[[Tables, About], str]] = {
    "rounds": Numbers(
        "rounds",
        HELD_OUT,
        {"policy": "`{policy}`", "round": "{round}", "campaign sentences": "{voices:count}"},
        {
            "control": "{control_share:share}[ ({control_low:of} to {control_high:of})]",
            "with the campaign": "{exact_share:share}",
            "effect (points)": "{effect:points}[ ({effect_low:points} to {effect_high:points})]",
        },
    ),
}
