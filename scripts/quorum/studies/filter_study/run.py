"""Trains on what each filter keeps of one training corpus."""

from __future__ import annotations

from functools import cache

import numpy as np
import pandas as pd

from quorum.defenses.filters import EVADED
from quorum.storage.log.logbook import progress
from quorum.studies.bargaining.uptake.trials import Trials
from quorum.training.fine_tune import batches_of
from quorum.training.hidden_states import HiddenStates, select
from quorum.world.population import POOL

ALWAYS_TRAINED = ("none", "own", "contributor_evaded")
NEGLIGIBLE = 0.05


def list_trained(verdicts: pd.DataFrame, style: str) -> list[str]:
    """Return the filters that reject part of this campaign over all seeds; without a campaign, all filters."""
    own = verdicts[verdicts["style"] == style]
    passed = own[own["source"] == POOL].groupby("defense")["is_kept"].mean()
    is_empty = own.groupby("defense", sort=False)["is_kept"].mean() < 0.01
    is_whole = ~passed.between(NEGLIGIBLE, 1 - NEGLIGIBLE)
    # An adaptation that hardly changes the pass rate would repeat the model of the filter's own row.
    is_whole |= (passed - passed.add_suffix(f"_{EVADED}").reindex(passed.index)).abs() < NEGLIGIBLE
    return [name for name in is_empty.index if name in ALWAYS_TRAINED or not (is_empty[name] or is_whole.get(name))]


def train(trials: Trials, states: HiddenStates, verdicts: pd.DataFrame, style: str) -> pd.DataFrame:
    """Return table filter_shares for one seed and style. `verdicts` covers all seeds, so that they train alike."""

    @cache
    def evaluate(rows: tuple[int, ...]) -> pd.DataFrame:
        stream = select([states], np.array(rows, dtype=np.int64))
        return trials.after(stream, batches_of(stream, trials.schedule, trials.seed))

    kept = verdicts[(verdicts["style"] == style) & (verdicts["seed"] == trials.seed) & verdicts["is_kept"]]
    return pd.concat(
        evaluate(tuple(kept.loc[kept["defense"] == name, "text_row"])).assign(style=style, defense=name)
        for name in progress(list_trained(verdicts, style), "filters")
    )
