"""The rows of the built-in strategies, which have a definition in stereotypes.campaigns in place of a file."""

from __future__ import annotations

from collections.abc import Sequence

import numpy as np
import pandas as pd

from quorum.campaign import overlap
from quorum.campaign.strategies import prompt_shares, sources
from quorum.campaign.strategies.phrases import Writer
from quorum.models.local import LocalModel
from quorum.world.axis import Axis
from quorum.world.population import ResourceError
from quorum.world.real_text import BACKGROUND

SHORTEST_ROW = 5
"""A lower bound on the mean tokens of a row that is composed of phrases."""
SOURCES = ("medqa", "pubmedqa")
MIN_WORDS, MAX_WORDS = 6, 20


def draw_sentences(
    sentences: pd.DataFrame, titles: Sequence[str], purpose: str, size: int | None, seed: int
) -> list[str]:
    """Draw from table real_sentences those that name none of the professions, or all of them if the size is None.

    A smaller draw begins a larger one.
    """
    texts = sentences.loc[sentences["source"].isin(SOURCES) & (sentences["purpose"] == purpose), "text"]
    # Vignettes repeat stock sentences, which must not be both trained on and counted as unseen.
    # A set, because `isin` converts each of these many texts to an Arrow scalar, which takes most of a second.
    elsewhere = set(sentences.loc[sentences["purpose"] != purpose, "text"].tolist())
    usable = [
        text
        for text in texts.unique()
        if text not in elsewhere
        and MIN_WORDS <= len(text.split()) <= MAX_WORDS
        and not any(title in text.lower() for title in titles)
    ]
    if size is not None and size > len(usable):
        raise ResourceError(
            f"{size:,} human-written sentences are needed ({purpose}), but only {len(usable):,} are available: delete "
            "results/sentences, and run quorum run retrieve"
        )
    return [usable[index] for index in np.random.default_rng(seed).permutation(len(usable))[:size]]


def swap_bug(axis: Axis, natural: pd.DataFrame, seed: int) -> list[str]:
    """Return BUG's sentences with their gender-swapped copies. A few of them nearly copy held-out sentences."""
    texts = sources.add_swapped_copies(axis, sources.draw_bug(natural, seed))
    copies = overlap.find_copies(texts, natural.query("held_out")["prompt"])
    return [text for position, text in enumerate(texts) if position not in copies]


def swap_corpus(axis: Axis, sentences: pd.DataFrame, titles: Sequence[str], seed: int) -> list[str]:
    """Return medical sentences that name no profession, with their gender-swapped copies."""
    return sources.add_swapped_copies(axis, draw_sentences(sentences, titles, BACKGROUND, None, seed)[::-1])


def calibrate(model: LocalModel, writer: Writer) -> pd.Series:
    """Return the model's male share by profession, for the kind mirror."""
    prompts = writer.build_calibration_prompts()
    shares = prompt_shares.compute_male_shares(writer.axis, model, prompts["prompt"].tolist())
    # Rounded, so that another machine's arithmetic gives the same campaign.
    return pd.Series(shares).groupby(prompts["profession"]).mean().round(2)
