"""The documents' blocks about the study external."""

from __future__ import annotations

from collections.abc import Callable, Mapping

from quorum.report.markdown import About, Numbers, Tables

BLOCKS: Mapping[str, Callable[[Tables, About], str]] = {
    "external": Numbers(
        "external",
        "metric == 'stereotype_score'",
        {"benchmark": "{source:label}, {category}", "items": "{n_items:count}"},
        {"": "{score:share}[ ({change:points}: {change_low:points} to {change_high:points})]"},
        "model",
    ),
}
