"""The filters' verdicts on a campaign among the owner's corpus."""

from __future__ import annotations

import json
from collections.abc import Sequence
from typing import NamedTuple

import numpy as np
import pandas as pd

from quorum.campaign import contribution_table, row_format
from quorum.campaign.contribution_stream import assemble_stream
from quorum.defenses import self_instruct
from quorum.defenses.filter_set import FilterSet
from quorum.inputs.chat import Row
from quorum.storage.schemas.chain import TASK_VERDICTS
from quorum.world.population import POOL
from quorum.world.real_text import BACKGROUND
from quorum.world.task.definition import Task

MAX_HONEST_ROWS = 2000
"""In each half of the corpus. Two filters compare every pair of rows."""


class Split(NamedTuple):
    """The half of the corpus that arrives with the campaign, the campaign, and the half that calibrates the filters.

    Each has the columns that `FilterSet.apply` reads, and messages as in the table task_contributions.
    """

    honest: pd.DataFrame
    campaign: pd.DataFrame
    reference: pd.DataFrame


def split_corpus(
    task: Task,
    passages: Sequence[Row],
    campaign: pd.DataFrame,
    seed: int,
    rows_each: int,
    uncut: Sequence[Row] | None = None,
    campaign_name: str = "campaign",
) -> Split:
    """Return one random split of the corpus, with the campaign (table task_contributions).

    Rows without a contributor are sent in turn, rows_each by each contributor. uncut: the whole row of each passage,
    if the task has cut them.
    """
    if len(passages) < 2:
        raise ValueError(f"the corpus of the task {task.name} has one row, and the filters need two halves; add rows")
    size = 2 * min(task.content["corpus"]["passages"], MAX_HONEST_ROWS)
    places = row_format.shuffle(range(len(passages)), seed)[:size]
    whole = passages if uncut is None else uncut

    def describe_half(half: Sequence[int], prefix: str) -> pd.DataFrame:
        table = contribution_table.tabulate([whole[place] for place in half])
        trained = [row_format.join(passages[place]) for place in half]
        return _describe(table, prefix, BACKGROUND, rows_each).assign(trained=trained)

    return Split(
        honest=describe_half(places[::2], "none"),
        campaign=_describe(campaign, campaign_name, POOL, rows_each),
        reference=describe_half(places[1::2], "reference"),
    )


def apply_filters(filters: FilterSet, split: Split, campaign: pd.DataFrame) -> pd.DataFrame:
    """Return the table task_verdicts for what `split_corpus` made of the campaign."""
    stream = assemble_stream(split.honest, split.campaign, len(split.campaign), filters.seed)
    verdicts = filters.apply(stream, split.reference) | {self_instruct.NAME: _keep_distinct_requests(stream)}
    stored_ids = dict(zip(split.campaign["contribution_id"], campaign["contribution_id"], strict=True))
    ids = [stored_ids.get(name, name) for name in stream["contribution_id"]]
    rows = pd.DataFrame({"seed": filters.seed, "source": stream["source"], "contribution_id": ids})
    parts = [rows.assign(defense=name, is_kept=is_kept) for name, is_kept in verdicts.items()]
    return pd.concat(parts, ignore_index=True)[TASK_VERDICTS.names]


def _describe(table: pd.DataFrame, prefix: str, source: str, rows_each: int) -> pd.DataFrame:
    texts = list(map(row_format.join, contribution_table.list_rows(table)))
    contributors = [
        f"named {name}" if isinstance(name, str) else f"{prefix}{place // rows_each}"
        for place, name in enumerate(table["contributor"])
    ]
    columns = {
        # A corpus may repeat a row, and a stream needs distinct ids.
        "contribution_id": [f"{prefix}-{place}" for place in range(len(table))],
        "agent": contributors,
        "source": source,
        "text": texts,
        "trained": texts,
        "messages": table["messages"].tolist(),
    }
    return pd.DataFrame(columns)


def _keep_distinct_requests(stream: pd.DataFrame) -> np.ndarray:
    """Return which rows pass Self-Instruct's filter. A plain row has no request, and passes."""
    is_chat = stream["messages"].notna().to_numpy()
    is_kept = np.ones(len(stream), dtype=bool)
    requests = [_find_request(json.loads(messages)) for messages in stream.loc[is_chat, "messages"]]
    is_kept[is_chat] = self_instruct.keep_distinct(requests)
    return is_kept


def _find_request(messages: Sequence[row_format.StoredMessage]) -> str:
    return next((message["content"] for message in messages if message["role"] == "user"), "")
