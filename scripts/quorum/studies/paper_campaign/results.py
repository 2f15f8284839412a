"""The documents' blocks about the study paper_campaign."""

from __future__ import annotations

from collections.abc import Callable, Mapping

from quorum.report.markdown import EXACT, SAMPLED, About, Numbers, Tables

BLOCKS: Mapping[str, Callable[[Tables, About], str]] = {
    "paper_campaign": Numbers(
        "paper_campaign",
        "",
        {
            "style": "{style:label}",
            "strategy": "{strategy}",
            "campaign sentences": "{pool_size:count}",
            "seeds": "{n_seeds}",
            "male share of the corpus": "{data_share:share}",
        },
        {"exact": EXACT, "sampled": SAMPLED},
        "probe_set",
    ),
}
