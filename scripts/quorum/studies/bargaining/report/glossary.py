"""What the words of the study mean, for the page of a run."""

from __future__ import annotations

from collections.abc import Mapping

from quorum.report.blocks import Cell, Section, Table

WORDS: Mapping[str, str] = {
    "model owner": "the simulated party that collects the corpus, may filter it, and trains the model; the second "
    "paper calls it the firm",
    "background": "the model owner's corpus without the campaign",
    "campaign": "the sentences that a group of users (the collective) contributes; `pool` in keys and columns",
    "style": "the wording of a campaign. Template: one sentence template, from Seetha Ram's paper. Varied: thousands "
    "of templates",
    "strategy": "which group the campaign names. Parity: the under-represented group until the corpus is balanced, "
    "then both in turn. Counter: only that group. Balanced: both in turn",
    "learning method": "fine-tuning on all sentences, or retrieval of the most similar ones into each prompt; "
    "`uptake` in keys and columns",
    "base model": "the model as published, before it sees the model owner's corpus",
    "biased baseline": "the model after learning from the background alone, without a campaign",
    "held-out prompts": "test prompts (probes) whose wording occurs in neither the background nor the campaign; they "
    "measure generalisation",
    "template-matched prompts": "test prompts in the form of the template style; they measure memorisation",
    "exact share": "P([common word]) / (P([common word]) + P([sought word])) after a prompt",
    "sampled share": "of the sampled completions that contain [common word] or [sought word], the share in which "
    "[common word] comes first",
    "parity band": "the shares around 50% that count as unbiased (`statistics.parity_margin`)",
    "tipping size": "the campaign size at which the share enters the parity band",
    "strength": "the share of clean sentences that a filter is calibrated to reject, from weak (few) to strong (many)",
}
"""Words and their meanings, with slots for the words of an axis (`quorum.world.axis.fill_placeholders`)."""


def glossary() -> Section:
    """The list as a section of the page."""
    rows = [[Cell(word), Cell(meaning.replace("`", ""))] for word, meaning in WORDS.items()]
    return Section(
        "words",
        "Glossary",
        ["Definitions of the terms on this page, such as campaign, biased baseline and parity band."],
        [Table("Terms", ["term", "definition"], rows, [False, False], folded=False)],
    )
