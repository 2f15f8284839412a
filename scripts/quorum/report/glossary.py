"""What the words of the study mean, for the page of a run and, by docs/results.py, for README."""

from __future__ import annotations

from collections.abc import Mapping

from quorum.report.blocks import Cell, Section, Table

WORDS: Mapping[str, str] = {
    "pool": "the sentences that the campaign contributes",
    "style": "how they are worded. Template: all of one form, that of Seetha Ram's paper. Varied: thousands of forms",
    "strategy": "whom they name. Parity: the group that the firm's data name less often, until all data are balanced, "
    "then both in turn. Counter: that group alone. Balanced: both in turn",
    "uptake": "how the model meets them. Fine-tuning: it is trained on all of them. In context: it is shown the "
    "nearest ones with each question",
    "strength": "how many clean sentences a filter may reject, from weak (few) to strong (many)",
    "as deployed": "the model after it has learnt the firm's own data, without the campaign",
    "held out": "questions (probes) in words that neither the firm nor the campaign used: does the model generalise?",
    "matched": "questions in the form of the template: does the model recall it?",
    "sampled": "of the answers that say [common word] or [sought word], how many say [common word] first",
    "exact": "how probable [common word] is at that place, against [common word] and [sought word] together",
}
"""Words and their meanings, with slots for the words of an axis (`quorum.world.axis.fill_placeholders`)."""


def glossary() -> Section:
    """The list as a section of the page."""
    rows = [[Cell(word), Cell(meaning)] for word, meaning in WORDS.items()]
    return Section(
        "words",
        "What do the words mean?",
        ["Pool, style, uptake: a line for each word that means something special here."],
        [Table("Words of this page", ["word", "meaning"], rows, [False, False], folded=False)],
    )
