"""The documents' blocks about the study axes."""

from __future__ import annotations

from collections.abc import Callable, Mapping

from quorum.report.markdown import EXACT, HELD_OUT, SIZE, About, Numbers, Tables

BLOCKS: Mapping[str, Callable[[Tables, About], str]] = {
    "axes": Numbers(
        "axes",
        HELD_OUT,
        {"axis": "`{axis}`", "base model": "{released_exact:share}", **SIZE},
        {"share of the over-represented group": EXACT},
    ),
}
