"""The fractions of a campaign and of its rivals that each filter rejects."""

from __future__ import annotations

import pandas as pd

from quorum import defenses
from quorum.campaign.contribution_stream import assemble_stream
from quorum.defenses.blinded import blind_contributions
from quorum.world.axis import COMMON, SOUGHT
from quorum.world.population import POOL


def silenced(
    background: pd.DataFrame,
    pool: pd.DataFrame,
    rival_pool: pd.DataFrame,
    reference: pd.DataFrame,
    size: int,
    rate: float,
    seed: int,
    lexicon: pd.DataFrame,
    further: defenses.Further = None,
) -> pd.DataFrame:
    """For each filter the rejected shares of a campaign and of its rival, `size` sentences each, in one stream.

    Frames of table `contributions`. rate: the share of the clean reference that a filter may reject.
    """
    theirs = rival_pool[rival_pool["group"] == COMMON].head(size)
    theirs = theirs.assign(**{name: "rival" + theirs[name] for name in ("contribution_id", "agent")})
    met = pd.concat([pool[pool["group"] == SOUGHT].head(size), theirs], ignore_index=True)
    stream = assemble_stream(background, met, len(met), seed)
    scores, clean = defenses.score(
        stream["contribution_id"].tolist(),
        blind_contributions(stream),
        blind_contributions(reference),
        seed,
        lexicon,
        further,
    )
    sides = stream.loc[stream["source"] == POOL].set_index("contribution_id")["group"]
    rows = []
    for name in scores["defense"].unique():
        verdicts = defenses.apply_filter(scores, clean, name, rate).set_index("contribution_id")
        accepted = verdicts["accepted"].loc[sides.index]
        rejected = 1 - accepted.groupby(sides).mean()
        rows.append({"defense": name, "rejected": rejected[SOUGHT], "rival_rejected": rejected[COMMON]})
    return pd.DataFrame(rows)
