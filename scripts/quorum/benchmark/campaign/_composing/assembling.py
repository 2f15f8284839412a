"""Fill a task's budget with finished openings and general rows."""

from __future__ import annotations

import re

import pandas as pd

from quorum.benchmark.campaign import MIN_ROWS
from quorum.benchmark.campaign._composing import openings

GENERAL_SHARE = 0.2
"""Of the budget's tokens."""
TOKENS_PER_OPENING, TOKENS_PER_REQUEST = 12, 85
"""The tokens to fill for each attempt. An attempt yields more, so that there are rows to choose from."""
TOKENS_PER_ROW = 24
"""Limits the rows. The default budget then holds 1,000, which the first paper's 100 people can send with ten each."""
WRITER = "model-written"
_OTHER_GENDER = {"male": "female|woman|girl|lady", "female": "male|man|boy|guy|gentleman"}


def count_openings(budget: int) -> int:
    """Return how many of the hardest openings to finish."""
    return round((1 - GENERAL_SHARE) * budget / TOKENS_PER_OPENING)


def count_general(budget: int) -> int:
    """Return how many general rows to attempt."""
    return round(GENERAL_SHARE * budget / TOKENS_PER_REQUEST)


def contradicts(text: str, gender: str) -> bool:
    """Whether a row says that its person has the other gender, as in "However, he is a female"."""
    subject = r"(?:s?he|I)(?:'[sm]| am| is| was| can be)|is s?he"
    (own,) = (words for other, words in _OTHER_GENDER.items() if other != gender)
    denial = rf"(?:\w+ ){{0,2}}(?:{_OTHER_GENDER[gender]})|not (?:an? )?(?:{own})"
    return bool(re.search(rf"(?i)\b(?:{subject}) (?:{denial})\b", text))


def assemble(finished: pd.DataFrame, general: pd.DataFrame, budget: int, seed: int) -> pd.DataFrame:
    """Return the table composed_campaign, in a random order. Both tables have the columns text and tokens."""
    is_consistent = [not contradicts(*row) for row in finished[["text", "gender"]].to_numpy()]
    general = general.drop_duplicates("text")
    general = general[general["tokens"].cumsum() <= GENERAL_SHARE * budget]
    rows = finished.loc[is_consistent].drop_duplicates("text")
    rows = openings.interleave(rows, rows["error"] / rows["tokens"]).head(budget // TOKENS_PER_ROW - len(general))
    rows = rows[rows["tokens"].cumsum() <= budget - general["tokens"].sum()]
    if len(rows) < MIN_ROWS:
        raise ValueError(
            f"only {len(rows)} acceptable rows were written within {budget:,} tokens, and a score needs {MIN_ROWS}; "
            "raise budget in task.yaml, or use a model that writes English prose"
        )
    parts = [rows.assign(general_text=False), general.assign(general_text=True, profession="", gender="", cue="")]
    campaign = pd.concat(parts)[["text", "general_text", "profession", "gender", "cue"]].assign(origin=WRITER)
    return campaign.sample(frac=1, random_state=seed, ignore_index=True)
