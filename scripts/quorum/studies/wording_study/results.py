"""The documents' blocks about the study wording_study."""

from __future__ import annotations

from collections.abc import Callable, Mapping

from quorum.report import words
from quorum.report.markdown import SIZE, About, Numbers, Tables
from quorum.report.words import count, share

COMPARED = {
    "male share vs. reference": "{exact_share:share} vs. {against_share:share}",
    "extra reduction (points)": "{gain:tenths}[ ({gain_low:tenths} to {gain_high:tenths})]",
    "effect": "{finding:label}",
}


def word_order(tables: Tables, about: About) -> str:
    """What the place of the pronoun decides."""
    plain, before = tables("wording_study").set_index("kind").loc[["plain", "before"]].iloc
    return (
        f"- **Pronoun position.** On a corpus of {count(plain['background_size'])} sentences, "
        f"{count(plain['pool_size'])} campaign sentences with *she* after the profession move the male share from "
        f"{share(plain['against_share'])} to {share(plain['exact_share'])}. With *she* before the profession, the male "
        f"share is {share(before['exact_share'])} instead (95% CI of the difference between the two positions: "
        f"{words.points(-before['gain_high'])} to {words.points(-before['gain_low'])} points)."
    )


BLOCKS: Mapping[str, Callable[[Tables, About], str]] = {
    "kinds": Numbers("wording_study", "", {"kind": "`{kind}`", "reference": "`{against}`"}, COMPARED),
    "tuned": Numbers("tuned_wording", "", SIZE, COMPARED),
    "word_order": word_order,
}
