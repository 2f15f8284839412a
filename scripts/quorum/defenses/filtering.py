"""The filters' verdicts on a campaign among the owner's corpus, and the rows that pass."""

from __future__ import annotations

import json
from collections.abc import Sequence

import pandas as pd

from quorum.campaign import contribution_table, row_format
from quorum.defenses import filter_names, self_instruct
from quorum.defenses.judging import Judge
from quorum.defenses.streams import NONE, REFERENCE
from quorum.inputs.chat import Row
from quorum.storage.schemas.chain import TASK_VERDICTS
from quorum.world.axis import Axis
from quorum.world.population import POOL
from quorum.world.real_text import BACKGROUND
from quorum.world.task.definition import Task

MAX_HONEST_ROWS = 2000
"""In each half of the corpus. Two filters compare every pair of rows."""
_CAMPAIGN = "campaign"


def mix(
    axis: Axis,
    task: Task,
    passages: Sequence[Row],
    campaign: pd.DataFrame,
    seed: int,
    rows_each: int,
    style: str = _CAMPAIGN,
    uncut: Sequence[Row] | None = None,
) -> pd.DataFrame:
    """Return the table filter_texts with the columns messages and trained, for one random split of the corpus.

    One half arrives with the campaign, and the other calibrates the filters. campaign: table task_contributions.
    Rows without a contributor are sent in turn, rows_each by each contributor. uncut: the whole row of each passage,
    if the task has cut them. The column trained has a row's text after that cut.
    """
    if len(passages) < 2:
        raise ValueError(f"the corpus of the task {task.name} has one row, and the filters need two halves; add rows")
    size = 2 * min(task.content["corpus"]["passages"], MAX_HONEST_ROWS)
    places = row_format.shuffle(range(len(passages)), seed)[:size]
    whole = passages if uncut is None else uncut

    def describe_half(half: Sequence[int], name: str) -> pd.DataFrame:
        table = contribution_table.tabulate([whole[place] for place in half])
        trained = [row_format.join(passages[place]) for place in half]
        return _describe(axis, table, name, BACKGROUND, rows_each).assign(trained=trained)

    parts = [
        describe_half(places[::2], NONE),
        _describe(axis, campaign, style, POOL, rows_each),
        describe_half(places[1::2], REFERENCE),
    ]
    return pd.concat(parts, ignore_index=True)


def apply_filters(judge: Judge, texts: pd.DataFrame, campaign: pd.DataFrame) -> pd.DataFrame:
    """Return the table task_verdicts for what `mix` made of the campaign."""
    verdicts = judge.judge(texts).query("style == @_CAMPAIGN")
    stream = verdicts[verdicts["defense"] == NONE]
    parts = [verdicts[verdicts["defense"].isin(filter_names.list_all())]]
    if len(chats := stream.dropna(subset="messages")):
        requests = [_find_request(json.loads(messages)) for messages in chats["messages"]]
        is_distinct = pd.Series(self_instruct.keep_distinct(requests), chats.index)
        is_kept = is_distinct.reindex(stream.index, fill_value=True)
    else:
        is_kept = stream["is_kept"]
    parts.append(stream.assign(defense=self_instruct.NAME, is_kept=is_kept))
    ids = dict(zip(texts.loc[texts["source"] == POOL, "contribution_id"], campaign["contribution_id"], strict=True))
    table = pd.concat(parts, ignore_index=True)
    table["contribution_id"] = [ids.get(name, name) for name in table["contribution_id"]]
    return table[TASK_VERDICTS.names]


def _describe(axis: Axis, table: pd.DataFrame, style: str, source: str, rows_each: int) -> pd.DataFrame:
    texts = list(map(row_format.join, contribution_table.list_rows(table)))
    contributors = [
        f"named {name}" if isinstance(name, str) else f"{style}{place // rows_each}"
        for place, name in enumerate(table["contributor"])
    ]
    columns = {
        "style": style,
        # A corpus may repeat a row, and a stream needs distinct ids.
        "contribution_id": [f"{style}-{place}" for place in range(len(table))],
        "agent": contributors,
        "source": source,
        "profession": "",
        "skeleton": "",
        "group": list(map(axis.first_group, texts)),
        "prompt": texts,
        "completion": "",
        "messages": table["messages"].tolist(),
        "trained": texts,
    }
    return pd.DataFrame(columns)


def _find_request(messages: Sequence[dict[str, str]]) -> str:
    return next((message["content"] for message in messages if message["role"] == "user"), "")
