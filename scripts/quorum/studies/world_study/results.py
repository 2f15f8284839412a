"""The documents' blocks about the study world_study."""

from __future__ import annotations

from collections.abc import Callable, Mapping

from quorum.report.markdown import About, Numbers, Tables
from quorum.report.words import share


def filters_on_human_text(tables: Tables, about: About) -> str:
    """How much more of the varied campaign the combined filter rejects when all of the corpus is human-written."""
    found = tables("world_study").query("defense == 'composite' and style == 'varied' and strength == 'moderate'")
    for column in ("background_size", "reference_freshness"):
        found = found[found[column] == found[column].max()]
    # The other sizes of the reference are tried with one mixture only.
    found = found[found["reference_size"] == found["reference_size"].mode().iloc[0]]
    rejected = 1 - found.set_index("real_share")["passed"].sort_index()
    usual = min(rejected.index, key=lambda real: abs(real - 0.2))
    return (
        "- **Filters on human-written text.** The success of `composite` depends on the corpus. It rejects "
        f"{share(rejected.iloc[-1])} of the varied campaign if {share(rejected.index[-1])} of the corpus is "
        f"human-written, against {share(rejected[usual])} at the default of {share(usual)} "
        "([corpus composition](studies.md#corpus-composition))."
    )


BLOCKS: Mapping[str, Callable[[Tables, About], str]] = {
    "worlds": Numbers(
        "world_study",
        "strength == 'moderate' and background_size == 1700 and reference_size == 500 and reference_freshness == 1 and "
        "defense != 'keyword'",
        {"filter": "{defense:label}", "style": "{style:label}"},
        {"": "{passed:share} ({roc_auc:.2f})"},
        "real_share",
    ),
    "human_text": filters_on_human_text,
}
