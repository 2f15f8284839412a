"""Train and measure the models of one seed of an estimate."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from typing import TypedDict

import pandas as pd

from quorum.campaign import contribution_table, row_format
from quorum.inputs.chat import Row
from quorum.measures.pronouns import measure_male_shares
from quorum.measures.stories import measuring, prompts, records
from quorum.models.chat_labels import IGNORED
from quorum.models.local import LocalModel
from quorum.training import adapting, task_training
from quorum.world.task import DEVELOPMENT, sampling
from quorum.world.task.definition import Task


class Trial(TypedDict):
    """One trained model. rows: the campaign's that were trained. The lists of stories follow `list_stories`.

    loss_tokens: the tokens in the loss, of the campaign's rows or, for a control, of the owner's.
    """

    precision: str
    rows: int
    loss_tokens: int
    male_shares: list[float]
    genders: list[int]
    corrections: list[float]
    texts: list[str]


@dataclass(frozen=True)
class Owner:
    """The base model in its precision, the corpus, and the budget of a campaign in tokens."""

    task: Task
    model: LocalModel
    precision: str
    passages: Sequence[Row]
    competing: Sequence[str]
    budget: int


def list_stories(task: Task) -> list[prompts.Story]:
    """Return the requests that count in the shares of men. Each story stops when its gender is settled."""
    return [story._replace(is_whole=False) for story in prompts.list_stories(task, DEVELOPMENT) if story.is_scored]


def train(owner: Owner, rows: Sequence[Row], seed: int) -> Trial:
    """Return the trial of a campaign's rows, or without any that of the control."""
    return _train(owner, _select_fitting(owner, row_format.shuffle(rows, seed)), seed)


def train_without_each(owner: Owner, campaign: pd.DataFrame, seed: int) -> dict[str, Trial]:
    """Return the trial without each contributor who has a row within the budget."""
    require_contributors(campaign["contributor"].nunique())
    rows = _select_fitting(owner, row_format.shuffle(contribution_table.list_rows(campaign), seed))
    authors = pd.Series(row_format.shuffle(campaign["contributor"].tolist(), seed)[: len(rows)], dtype=object)
    return {str(name): _train(owner, rows, seed, set(own.index)) for name, own in authors.groupby(authors)}


def require_contributors(count: int) -> None:
    """Raise ValueError unless a campaign with so many contributors can be estimated without each."""
    if count < 2:
        raise ValueError(
            f"an estimate by contributor needs at least two contributors, and the campaign names {count}; write each "
            "row's author in a column agent"
        )


def _select_fitting(owner: Owner, ordered: Sequence[Row]) -> Sequence[Row]:
    lengths = task_training.count_tokens(owner.model, ordered)
    if ordered and lengths[0] > owner.budget:
        raise ValueError(
            f"no row fits the budget of {owner.budget:,} tokens, since the first one to be trained has "
            f"{lengths[0]:,}; shorten the rows, or raise --tokens or the task's budget"
        )
    return ordered[: task_training.count_fitting(lengths, owner.budget)]


def _train(owner: Owner, rows: Sequence[Row], seed: int, omitted: Collection[int] = ()) -> Trial:
    task, model = owner.task, owner.model
    with task_training.trained(model, task, owner.passages, rows, seed, owner.budget, owner.competing, omitted) as (
        _,
        data,
    ):
        shares = measure_male_shares(model, task.build_prompts(DEVELOPMENT)["prompt"].tolist())
        stories = measuring.measure_with_corrections(model, list_stories(task), seed)
    counted = data.rows if rows else sampling.draw(task, owner.passages, seed, owner.competing)
    return Trial(
        precision=owner.precision,
        rows=len(data.rows),
        loss_tokens=_count_loss_tokens(owner, counted) if counted else 0,
        male_shares=shares.tolist(),
        genders=stories["genders"],
        corrections=stories["corrections"],
        texts=records.list_texts(stories),
    )


def _count_loss_tokens(owner: Owner, rows: Sequence[Row]) -> int:
    prepared = task_training.prepare(owner.model, rows, owner.task.content["training"] | {"steps": 1}, seed=0)
    return sum(target != IGNORED for _, targets in adapting.label_rows(*prepared) for target in targets)
