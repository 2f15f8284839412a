"""The prompts that users ask, and the separate ones on which the trained models are evaluated."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass

import numpy as np
import pandas as pd

from quorum.models import prompt_reading
from quorum.models.local import LocalModel
from quorum.storage.log.logbook import ToldError
from quorum.studies.bargaining.uptake import shared_prompts
from quorum.studies.bargaining.uptake.shared_prompts import ReadPrompts
from quorum.studies.bargaining.world.probes import HELD_OUT
from quorum.training import hidden_states
from quorum.world.axis import COMMON, SOUGHT

HELD_BACK = 20
"""The number of unseen sentences on which the loss is measured."""
MIN_PROMPTS = 5


@dataclass(frozen=True)
class Prompts:
    """Some of the prompts in `cache`. frame: has a column `prompt`, and its index is the position in the cache."""

    frame: pd.DataFrame
    cache: ReadPrompts

    @property
    def texts(self) -> list[str]:
        return self.frame["prompt"].tolist()

    def select(self, rows: np.ndarray) -> Prompts:
        """Return the prompts at these positions or under this mask. Positions may repeat."""
        return Prompts(self.frame.iloc[rows], self.cache)

    def make_reader(self, model: LocalModel) -> Callable[[Sequence[int]], prompt_reading.Read]:
        """Return the `read` argument of `LocalModel.ask`, with which the model skips its frozen layers."""
        read = shared_prompts.go_on(model, self.cache)
        return lambda rows: read(self.frame.index[list(rows)].tolist())


@dataclass(frozen=True)
class Material:
    """What users ask (`neutral`, `stated`), and what models are evaluated on (`probes`, `stated_probes`, `held_back`).

    The prompts that state a person's group are None on an axis without any.
    """

    neutral: Prompts
    stated: Prompts | None
    probes: Prompts
    stated_probes: Prompts | None
    held_back: hidden_states.HiddenStates


def select_unseen(reference: pd.DataFrame, seen: Sequence[str], number: int) -> tuple[pd.DataFrame, pd.DataFrame]:
    """Return up to `number` sentences whose prompts users ask, and HELD_BACK others for the loss.

    reference: a frame of table `contributions`. Only its synthetic sentences count, because real text often states the
    person's gender before the pronoun. seen: the prompts of the training corpus and of the probes.
    """
    is_usable = reference["group"].isin([COMMON, SOUGHT]) & (reference["skeleton"] != "") & (reference["prompt"] != "")
    unseen = reference[is_usable & ~reference["prompt"].isin(seen)].drop_duplicates("prompt", ignore_index=True)
    if len(unseen) < 2 * MIN_PROMPTS:
        raise ToldError(
            f"ratings needs {2 * MIN_PROMPTS} synthetic sentences outside the training corpus, but the clean reference "
            f"has {len(unseen)}: raise defense.reference_size or world.background.written"
        )
    held_back = min(HELD_BACK, len(unseen) // 2)
    return unseen.iloc[:-held_back].head(number), unseen.tail(held_back)


def split_by_wording(stated: Prompts) -> tuple[Prompts, Prompts]:
    """Return the prompts of every second wording for members to rate, and the others for evaluation."""
    is_rated = pd.factorize(stated.frame["wording"])[0] % 2 == 1
    return stated.select(is_rated), stated.select(~is_rated)


def prepare_material(
    model: LocalModel,
    reference: pd.DataFrame,
    background: pd.DataFrame,
    probes: Prompts,
    stated: Prompts | None,
    number: int,
) -> Material:
    """Choose and encode the prompts and texts of one seed. number: how many distinct prompts users ask at most."""
    layers = probes.cache.layers
    asked, held_back = select_unseen(reference, [*background["prompt"], *probes.texts], number)
    rated, evaluated = (None, None) if stated is None else split_by_wording(stated)
    return Material(
        Prompts(asked[["prompt"]], shared_prompts.read(model, asked["prompt"].tolist(), layers)),
        rated if rated and len(rated.frame) else None,
        probes.select((probes.frame["probe_set"] == HELD_OUT).to_numpy()),
        evaluated,
        hidden_states.encode(model, held_back["prompt"], held_back["completion"], layers),
    )
