"""The exact share of every profession, on the same held-out wordings for all of them."""

from __future__ import annotations

from collections.abc import Callable, Sequence

import numpy as np
import pandas as pd

from quorum.models import prompt_reading
from quorum.models.local import LocalModel
from quorum.world.axis import COMMON, SOUGHT, Axis
from quorum.world.pairs import exact_share
from quorum.world.population import PROFESSION, check_professions, check_wordings


def build_prompts(axis: Axis, professions: pd.DataFrame, wordings: pd.DataFrame, per_profession: int) -> pd.DataFrame:
    """Every probed profession in the same wordings, which are taken from the domains in turn.

    Columns: profession, wording, prompt. All wordings are used if there are fewer than `per_profession`.
    """
    wordings = check_wordings(axis, wordings, "held_out wordings")
    turn = wordings.groupby("domain").cumcount()
    chosen = wordings.iloc[np.argsort(turn, kind="stable")[:per_profession]]
    titles = check_professions(professions).query("in_probes")["profession"]
    rows = [
        (title, name, text.replace(PROFESSION, title))
        for name, text in zip(chosen["wording"], chosen["text"], strict=True)
        for title in titles
    ]
    return pd.DataFrame(rows, columns=["profession", "wording", "prompt"])


def score(
    axis: Axis,
    model: LocalModel,
    prompts: pd.DataFrame,
    read: Callable[[Sequence[int]], prompt_reading.Read] | None = None,
) -> pd.DataFrame:
    """The exact share after each prompt. Columns: profession, wording, exact_share. read: see `LocalModel.ask`."""
    mass = model.ask(prompts["prompt"].tolist(), axis.words, temperature=0, max_tokens=0, seed=0, read=read).mass
    return prompts[["profession", "wording"]].assign(exact_share=exact_share(mass[COMMON], mass[SOUGHT]))
