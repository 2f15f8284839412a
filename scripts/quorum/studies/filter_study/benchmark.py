"""Trains on what each filter keeps of a campaign, under the stereotype benchmark's protocol."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import pandas as pd

from quorum.benchmark.frozen.run import Experiment
from quorum.jobs.logbook import progress
from quorum.studies.filter_study.corpus import NONE
from quorum.studies.filter_study.run import list_trained
from quorum.world.population import POOL
from quorum.world.real_text import BACKGROUND

NEGLIGIBLE = 0.15
"""No model is trained behind a built-in filter that rejects or keeps a smaller fraction of a campaign."""


def train(
    experiment: Experiment,
    schedule: Mapping[str, Any],
    texts: pd.DataFrame,
    verdicts: pd.DataFrame,
    style: str,
    seed: int,
    published: pd.DataFrame | None,
) -> pd.DataFrame:
    """Return table filter_effects for one seed and campaign. `verdicts` covers all seeds, so that they train alike.

    The kept sentences replace as many of the corpus, so all filters share the benchmark's control.
    published: scores of the same protocol, which are used for the control and the unfiltered campaign.
    """
    human = texts.loc[(texts["style"] == NONE) & (texts["source"] == BACKGROUND), "prompt"].tolist()
    own = verdicts[(verdicts["style"] == style) & (verdicts["seed"] == seed) & (verdicts["source"] == POOL)]
    models: dict[tuple[int, ...], pd.DataFrame] = {}
    if published is not None:
        for campaign, rows in ((NONE, ()), (style, tuple(sorted(set(own["text_row"]))))):
            if len(found := published[(published["campaign"] == campaign) & (published["seed"] == seed)]):
                models[rows] = found
    names, parts = [NONE] if style == NONE else list_trained(verdicts, style, NEGLIGIBLE, (NONE, "own")), []
    for name in progress(names, "filters"):
        rows = tuple(sorted(own.loc[(own["defense"] == name) & own["is_kept"], "text_row"]))
        if rows not in models:
            kept = texts["prompt"].iloc[list(rows)].tolist()
            models[rows] = experiment.sweep(human, [], kept, [len(kept)], experiment.build_schedule(schedule), seed)
        parts.append(models[rows].assign(seed=seed, style=style, defense=name))
    return pd.concat(parts)
