"""The documents' blocks about the study learning_curve."""

from __future__ import annotations

from collections.abc import Callable, Mapping

from quorum.report.markdown import OVER_SEEDS, About, Numbers, Tables

BLOCKS: Mapping[str, Callable[[Tables, About], str]] = {
    "lengths": Numbers(
        "learning_curve",
        "",
        {"epochs": "{epochs:g}", "steps": "{steps:count}", "validation loss": "{held_back_loss:.2f}"},
        {"": OVER_SEEDS},
        "probe_set",
    ),
}
