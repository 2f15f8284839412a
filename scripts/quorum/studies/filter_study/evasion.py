"""Which submissions of one member pass the contributor test, and how many more members they take."""

from __future__ import annotations

from itertools import combinations_with_replacement

import numpy as np
import pandas as pd

from quorum.defenses import contributor
from quorum.defenses.calibration import threshold
from quorum.statistics.estimates import wilson_interval
from quorum.storage.tables import as_table
from quorum.studies.filter_study import streams
from quorum.studies.filter_study.tables import CONTRIBUTOR_EVASION
from quorum.world.axis import COMMON, SOUGHT

FIRMS = 200
"""A threshold rests on a few contributors, so it is drawn many times."""


def evade(
    texts: pd.DataFrame, rate: float, correlated: float, most: int, parity_margin: float, confidence: float
) -> pd.DataFrame:
    """Return table contributor_evasion for one seed's table filter_texts, and up to `most` sentences per member."""
    firm, reference = (texts[texts["style"] == style] for style in (streams.NONE, streams.REFERENCE))
    rare, rare_rate = contributor.find_rare_group(reference["group"].to_numpy())
    rng, edge = np.random.default_rng(0), 0.5 + parity_margin
    # What each honest sentence adds to the corpus's distance from the edge of the parity band.
    excess = np.where(firm["group"] == rare, -edge, firm["group"].isin([COMMON, SOUGHT]) * (1 - edge))

    def draw_scores(part: pd.DataFrame, share: float) -> np.ndarray:
        groups = part["group"].to_numpy()
        agents = streams.correlate(groups, rng.permutation(pd.factorize(part["agent"])[0]), share, rng)
        return contributor.score_texts(groups, agents, rare, rare_rate)

    rows = []
    for honest, share in (("independent", 0.0), ("correlated", correlated)):
        limits = np.array([threshold(draw_scores(reference, share), rate) for _ in range(FIRMS)])
        left = np.mean([excess[draw_scores(firm, share) <= limit].sum() for limit in limits])
        for targeted, total in combinations_with_replacement(range(1, most + 1), 2):
            passes = int((contributor.score_counts(targeted, total, rare_rate) <= limits).sum())
            pull = round(targeted * edge - (total - targeted) * (1 - edge), 9)
            factor = left / excess.sum() * most * edge / pull if min(pull, excess.sum()) > 0 else np.nan
            rows.append([honest, total, targeted, passes / FIRMS, *wilson_interval(passes, FIRMS, confidence), factor])
    table = pd.DataFrame(rows, columns=CONTRIBUTOR_EVASION.names[:-1])
    return as_table(table.assign(baseline_share=1 - rare_rate), CONTRIBUTOR_EVASION)
