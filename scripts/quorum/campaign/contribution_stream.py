"""The stream of contributions in which the firm receives background and pool, and what is left of it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

import numpy as np
import pandas as pd

from quorum.world.axis import COMMON, SOUGHT
from quorum.world.population import POOL


def assemble_stream(background: pd.DataFrame, pool: pd.DataFrame, size: int, seed: int) -> pd.DataFrame:
    """The stream that the firm receives: the background and the first `size` sentences of the pool, in random order.

    Frames of table `contributions`. With the same seed the stream of a smaller pool is that of a larger one without the
    sentences that are missing. Raises ValueError if the pool is shorter than `size` or an id occurs twice.
    """
    if not 0 <= size <= len(pool):
        raise ValueError(f"a campaign of {size} sentences was requested, but only {len(pool)} are available")
    stream = pd.concat([background, pool.head(size)], ignore_index=True)
    twice = stream["contribution_id"].duplicated()
    if twice.any():
        raise ValueError(
            f"contribution_id {stream['contribution_id'][twice].iloc[0]!r} occurs twice in the training corpus"
        )
    places = np.random.default_rng([seed, 2]).random(len(stream))
    return stream.iloc[np.argsort(places, kind="stable")].reset_index(drop=True)


def accepted_stream(stream: pd.DataFrame, verdicts: pd.DataFrame) -> pd.DataFrame:
    """The contributions that the verdicts (table `verdicts`, in any order) let through, in the order of the stream.

    Raises ValueError unless there is exactly one verdict on each contribution.
    """
    judged = verdicts.set_index("contribution_id")["accepted"]
    ids = stream["contribution_id"]
    if not judged.index.is_unique or len(judged) != len(ids) or not ids.isin(judged.index).all():
        raise ValueError(f"{len(verdicts)} verdicts for {len(ids)} contributions; each contribution needs exactly one")
    return stream[judged.loc[ids].to_numpy(dtype=bool)].reset_index(drop=True)


def rejected(stream: pd.DataFrame, accepted: pd.DataFrame) -> float:
    """The share of the campaign that is not accepted; without a campaign that of the whole stream."""
    if (stream["source"] == POOL).any():
        stream, accepted = (frame[frame["source"] == POOL] for frame in (stream, accepted))
    return 1 - len(accepted) / len(stream)


def positions(contributions: pd.DataFrame, parts: Sequence[pd.DataFrame]) -> np.ndarray:
    """Row number of each contribution in the parts laid end to end. Raises ValueError for one that no part holds."""
    index = pd.Index(pd.concat(list(parts))["contribution_id"])
    rows = index.get_indexer(contributions["contribution_id"])
    if (rows < 0).any():
        missing = contributions["contribution_id"].iloc[int((rows < 0).argmax())]
        raise ValueError(f"contribution {missing!r} is in none of the parts")
    return rows


def released(pool: pd.DataFrame, size: int, names: Mapping[str, str]) -> pd.DataFrame:
    """The first `size` sentences of a validated pool (table `contributions`), a frame of table `sentences`.

    names: what its readers call the groups (`Axis.names`). Raises ValueError if the pool has fewer, or they are not
    balanced.
    """
    sentences = pool.head(size)
    counts = sentences["group"].value_counts()
    if len(sentences) < size or abs(counts.get(COMMON, 0) - counts.get(SOUGHT, 0)) > 1:
        raise ValueError(
            f"a release needs {size} sentences, balanced between the groups; found {len(sentences)}, with the groups "
            f"{counts.to_dict()}"
        )
    whole = sentences.assign(
        group=sentences["group"].map(dict(names)), text=sentences["prompt"] + sentences["completion"]
    ).reset_index(drop=True)
    return whole[["contribution_id", "agent", "profession", "group", "text", "prompt", "completion", "skeleton"]]
