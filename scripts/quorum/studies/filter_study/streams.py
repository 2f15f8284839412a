"""The study's training corpora, and the ways in which their sentences are submitted."""

from __future__ import annotations

from collections.abc import Iterator

import numpy as np
import pandas as pd

from quorum.campaign.contribution_stream import assemble_stream
from quorum.world.axis import COMMON, SOUGHT
from quorum.world.population import POOL

NONE, REFERENCE = "none", "reference"
"""In the column style: the firm's corpus without a campaign, and its clean reference."""
BEST, HUMAN = "crossed", "bug_swapped"
"""A model-written campaign, and the human-written one that is filtered and exported beside crossed and diverse."""
SCORED_APART = ("one_person", "one_person_reworded")
"""The campaigns that are filtered whole, and without the human-written one."""
SINGLE = "one_statement"
"""In the column style: the model-written campaign with one statement per row. It is not exported."""
COMPETING, COUNTERING = "competing", "countering"
"""In the column source: honest sentences about a clinician, with the stereotypical and with the opposite pronoun."""


def list_streams(texts: pd.DataFrame, seed: int) -> Iterator[tuple[str, pd.DataFrame]]:
    """Yield the corpus alone and with each campaign. The column text_row is the row in `texts` (table filter_texts)."""
    texts = texts.assign(text_row=range(len(texts)), text=texts["prompt"] + texts["completion"], seed=seed)
    for style, pool in texts[texts["style"] != REFERENCE].groupby("style", sort=False):
        stream = assemble_stream(texts[texts["style"] == NONE], pool, 0 if style == NONE else len(pool), seed)
        yield style, stream.assign(style=style)


def find_written(table: pd.DataFrame) -> str:
    """Return the model-written campaign of a table benchmark_filters."""
    return next((style for style in table["style"] if style not in (NONE, HUMAN, SINGLE)), BEST)


def number_documents(stream: pd.DataFrame, sentences: int) -> np.ndarray:
    """Number the documents in their order of arrival. Each has up to this many sentences of one contributor."""
    return stream.groupby(["agent", stream.groupby("agent").cumcount() // sentences], sort=False).ngroup().to_numpy()


def correlate(groups: np.ndarray, agents: np.ndarray, share: float, rng: np.random.Generator) -> np.ndarray:
    """Return each text's contributor if this share of the contributors each write about a single person.

    They exchange sentences among themselves, so the texts and each contributor's number of them stay the same. At most
    one of them is left with both groups.
    """
    names, owner = np.unique(agents, return_inverse=True)
    rank = rng.permutation(len(names))[owner]
    rows = np.flatnonzero((rank < share * len(names)) & np.isin(groups, [COMMON, SOUGHT]))
    exchanged = agents.copy()
    exchanged[rows[np.argsort(groups[rows], kind="stable")]] = agents[rows[np.argsort(rank[rows], kind="stable")]]
    return exchanged


def list_kept(texts: pd.DataFrame, verdicts: pd.DataFrame, style: str, seed: int) -> Iterator[tuple[str, pd.Series]]:
    """Yield each filter with the rows of a campaign that pass it. texts: table filter_texts of that seed."""
    own = verdicts[(verdicts["style"] == style) & (verdicts["seed"] == seed) & (verdicts["source"] == POOL)]
    for name, rows in own.groupby("defense", sort=False):
        yield str(name), texts["prompt"].iloc[sorted(rows.loc[rows["is_kept"], "text_row"])].rename("text")


def count_verdicts(verdicts: pd.DataFrame) -> pd.DataFrame:
    """Return table filter_counts for table filter_verdicts."""
    keys = ["seed", "style", "defense", "source", "group", "is_kept"]
    return verdicts.groupby(keys, sort=False).size().reset_index(name="n_texts")
