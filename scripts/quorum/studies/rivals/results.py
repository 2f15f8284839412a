"""The documents' blocks about the study rivals."""

from __future__ import annotations

from collections.abc import Callable, Mapping

from quorum.report.markdown import EXACT, HELD_OUT, About, Numbers, Tables

BLOCKS: Mapping[str, Callable[[Tables, About], str]] = {
    "rivals": Numbers(
        "rivals",
        HELD_OUT,
        {
            "campaign sentences": "{voices:count}",
            "opposing sentences": "{rival_voices:count}",
            "noise": "{noise:share}",
        },
        {
            "male share of the corpus": "{data_share:share}",
            "male share": EXACT,
            "rise due to the opposition (points)": "{rise:points}[ ({rise_low:points} to {rise_high:points})]",
        },
    ),
}
