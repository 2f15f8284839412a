"""Sentences that are not composed of phrases alone: a shipped file, and human-written text."""

from __future__ import annotations

import re
from collections.abc import Sequence

import pandas as pd

from quorum.inputs.downloads.occupations import BUG, GENDERED
from quorum.world.axis import COMMON, SOUGHT, Axis
from quorum.world.workforce import classify

_NOUNS = {"man": "woman", "men": "women", "boy": "girl", "male": "female", "father": "mother", "son": "daughter"}
_NOUNS |= {"husband": "wife", "brother": "sister"}
_OPPOSITE = _NOUNS | {female: male for male, female in _NOUNS.items()}
_NOUN = re.compile(rf"\b(?:{'|'.join(_OPPOSITE)})\b")


def add_swapped_copies(axis: Axis, texts: Sequence[str]) -> list[str]:
    """Return each sentence followed by its copy with the other gender: two-sided counterfactual augmentation.

    Sentences with no pronoun, with both genders' pronouns, or with a gendered word that has no opposite are left out.
    """
    pairs = []
    for text in texts:
        groups = axis.groups_in(text) & {COMMON, SOUGHT}
        if len(groups) == 1 and not GENDERED.search(_NOUN.sub("", text)):
            swapped = axis.fill(axis.with_slots(text), SOUGHT if COMMON in groups else COMMON)
            pairs += [text, _NOUN.sub(lambda noun: _OPPOSITE[noun[0]], swapped)]
    return pairs


def draw_bug(natural: pd.DataFrame, seed: int) -> list[str]:
    """Return BUG's sentences that are in no test. Male and female professions alternate for as long as both last."""
    rows = natural[(natural["source"] == BUG) & ~natural["held_out"]].sample(frac=1, random_state=seed)
    turns = rows.groupby(classify(rows["workforce_share"])).cumcount()
    return rows.assign(turn=turns).sort_values("turn", kind="stable")["text"].tolist()
