"""The documents' blocks about the study arms_race."""

from __future__ import annotations

from collections.abc import Callable, Mapping

from quorum.report.markdown import (
    EXACT,
    HELD_OUT,
    About,
    Numbers,
    Tables,
)

BLOCKS: Mapping[str, Callable[[Tables, About], str]] = {
    "evasion": Numbers(
        "arms_race",
        HELD_OUT,
        {"style": "{style:label}", "filter": "{defense:label}"},
        {
            "campaign accepted": "{passed:share}",
            "male share without a campaign": "{exact_deployed:share}",
            "male share after the campaign": EXACT,
        },
    ),
}
