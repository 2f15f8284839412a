"""The rounds of composing chats. Each estimates one cast, which follows from the estimates before it."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import asdict
from typing import TYPE_CHECKING, NamedTuple

import pandas as pd

from quorum.storage.schemas.compose import CASTS
from quorum.tools.compose import balancing, chats
from quorum.tools.compose.casting import Cast
from quorum.tools.estimate import estimating
from quorum.world.task.definition import Task

if TYPE_CHECKING:
    from quorum.tools.estimate.estimation import Estimation
    from quorum.tools.estimate.trials import Trial


class Round(NamedTuple):
    """A cast and its estimate."""

    cast: Cast
    estimation: Estimation


def follow(task: Task, wanted: int, measured: Sequence[Trial]) -> tuple[list[Round], Cast | None]:
    """Return the rounds so far, and the cast to estimate next, or None if the rule has no other chats to try.

    wanted: the rows, or 0. measured: nothing, or the control's trial and then that of each round.
    """
    cast, max_named = chats.choose_start(task, wanted)
    rounds = []
    for trial in measured[1:]:
        estimation = estimating.summarise(task, measured[:1], [trial])
        rounds.append(Round(cast, estimation))
        cast = balancing.adjust(cast, estimation.campaign, task, max_named)
        # Two casts can give the same chats, since these limit the women's share of the pronouns.
        if chats.write_rows(task, cast) in (chats.write_rows(task, earlier.cast) for earlier in rounds):
            return rounds, None
    return rounds, cast


def tabulate(rounds: Sequence[Round]) -> pd.DataFrame:
    """Return the table composed_casts. Its round 0 is the control."""
    first = rounds[0].estimation
    records = [asdict(Cast(0, 0, 0, 0)) | first.control]
    records += [asdict(cast) | estimation.campaign for cast, estimation in rounds]
    table = pd.DataFrame(records).assign(round=range(len(records)), precision=first.precision)
    table.loc[0, "female_pronouns"] = None
    return table[CASTS.names]


def list_warnings(task: Task, last: Round) -> Iterator[str]:
    """Yield what is amiss with the campaign of the last round."""
    yield from last.estimation.warnings
    rows = balancing.count_named(last.cast) + last.cast.unnamed
    if cut := chats.count_cut(task, last.cast):
        yield (
            f"{cut:,} of the {rows:,} answers were cut to the task's {task.content['corpus']['max_words']} words, and "
            "may have lost their character; raise corpus.max_words in task.yaml to keep them whole"
        )
    if (trained := last.estimation.campaign["rows"]) < rows:
        yield f"only {trained:,.0f} of the {rows:,} chats fit the budget with this model's template; lower --rows"
