"""The grid: which campaign, of which size, gets through which filter at which strength."""

from __future__ import annotations

from collections.abc import Iterable, Mapping

import pandas as pd

from quorum import defenses
from quorum.campaign.contribution_stream import assemble_stream
from quorum.defenses.blinded import blind_contributions
from quorum.statistics import estimates
from quorum.studies.bargaining.findings.summaries import Row, common_share
from quorum.world.population import POOL

CELL = ["style", "strategy", "defense", "strength", "pool_size"]
WORLD = ["real_share", "background_size", "reference_size", "reference_freshness"]


def cells(
    stream: pd.DataFrame,
    scores: pd.DataFrame,
    reference_scores: pd.DataFrame,
    names: Iterable[str],
    strengths: Mapping[str, float],
) -> list[Row]:
    """One row for each filter and strength on one stream: accepted share of its pool, rejected share of its background,
    share of what is accepted, and the area under the ROC curve of the scores (all in 0..1).

    stream: a frame of table `contributions`, with at least one sentence of the pool. scores, reference_scores: its
    tables of these names. names: filters; "none" has no row. strengths: false-positive rate by name.
    """
    in_pool = stream.set_index("contribution_id")["source"] == POOL
    rows = []
    for name in names:
        if name == "none":
            continue
        of_filter = scores[scores["defense"] == name].set_index("contribution_id")["score"].loc[in_pool.index]
        area = estimates.roc_auc(in_pool, of_filter)
        for strength, rate in strengths.items():
            verdicts = defenses.apply_filter(scores, reference_scores, name, rate).set_index("contribution_id")
            accepted = verdicts["accepted"].loc[in_pool.index]
            rows.append(
                {
                    "defense": name,
                    "strength": strength,
                    "passed": float(accepted[in_pool].mean()),
                    "background_rejected": 1 - float(accepted[~in_pool].mean()),
                    "data_share": common_share(stream["group"][accepted.to_numpy()]),
                    "roc_auc": area,
                }
            )
    return rows


def judged(
    background: pd.DataFrame,
    pool: pd.DataFrame,
    reference: pd.DataFrame,
    size: int,
    names: Iterable[str],
    strengths: Mapping[str, float],
    seed: int,
    lexicon: pd.DataFrame,
    further: defenses.Further = None,
) -> pd.DataFrame:
    """The `cells` of the background and the first `size` sentences of the pool, all three frames of table
    `contributions`, with the pool's size."""
    stream = assemble_stream(background, pool, size, seed)
    found = defenses.score(
        stream["contribution_id"].tolist(),
        blind_contributions(stream),
        blind_contributions(reference),
        seed,
        lexicon,
        further,
    )
    return pd.DataFrame(cells(stream, *found, names, strengths)).assign(pool_size=size)
