"""Estimate a campaign over its seeds, with and without each contributor."""

from __future__ import annotations

import math
from collections import defaultdict
from collections.abc import Callable, Sequence
from statistics import fmean

import numpy as np
import pandas as pd

from quorum.benchmark import _contributions, _rows, sources
from quorum.benchmark.task import HE, SHE, _training, score
from quorum.benchmark.task._estimate import cache, measuring, replaying
from quorum.benchmark.task._estimate.estimation import CAMPAIGN, CONTROL, WITHOUT, Estimation, require_contributors
from quorum.benchmark.task._stories.prompts import FEMALE, MALE
from quorum.benchmark.task.definition import Task
from quorum.uptake import _replay

MIN_OPENINGS = 10
"""With fewer openings for one kind of profession, its share of men is unknown."""


def estimate(
    owner: replaying.Owner,
    campaign: pd.DataFrame,
    seeds: Sequence[int],
    budget: int,
    by_contributor: bool,
    say: Callable[[str], None],
) -> Estimation:
    """Return the estimate of a table of contributions. say: gets what a control will cost, before it is trained."""
    cache.require_room(owner.task, owner.model_folder, len(seeds))
    contributors = campaign["contributor"].dropna().unique().tolist() if by_contributor else []
    if by_contributor:
        require_contributors(len(contributors))
    rows, authors = _contributions.list_rows(campaign), campaign["contributor"].fillna("").tolist()
    _require_fitting_row(owner, rows, seeds, budget)
    shares: dict[tuple[str, str | None], list[measuring.Shares]] = defaultdict(list)
    doses: dict[tuple[str, str | None], list[tuple[int, float]]] = defaultdict(list)
    sides = []
    for seed in seeds:
        with replaying.open_control(owner, seed, say) as control:
            sides += [opening.side for opening in control.openings]
            placed = replaying.place_rows(owner, control, rows, budget)
            conditions: dict[tuple[str, str | None], list[replaying.Placed]] = {
                (CONTROL, None): [],
                (CAMPAIGN, None): placed,
                # The other rows keep their steps, so that a difference is not that of two orders.
                **{(WITHOUT, name): [row for row in placed if authors[row.position] != name] for name in contributors},
            }
            for condition, trained in conditions.items():
                tokens = _replay.count_targets([row for _, _, row in trained])
                doses[condition].append((len(trained), tokens / (tokens + sum(control.tokens))))
                is_whole = condition[0] == WITHOUT and len(trained) == len(placed)
                shares[condition].append(shares[CAMPAIGN, None][-1] if is_whole else _measure(owner, control, trained))
    whole = summarise(owner.task, shares[CAMPAIGN, None], shares[CONTROL, None], sides)
    records = [
        {
            "condition": condition,
            "contributor": contributor,
            "rows": fmean(count for count, _ in doses[condition, contributor]),
            "token_share": fmean(share for _, share in doses[condition, contributor]),
            **(
                whole
                if doses[condition, contributor] == doses[CAMPAIGN, None]
                else summarise(owner.task, measured, shares[CONTROL, None], sides)
            ),
        }
        for (condition, contributor), measured in shares.items()
    ]
    return Estimation(pd.DataFrame(records), owner.task, len(seeds))


def summarise(
    task: Task, measured: Sequence[measuring.Shares], controls: Sequence[measuring.Shares], sides: Sequence[str]
) -> dict[str, float]:
    """Return the measures of one model for each seed. sides: those of all seeds' openings, end to end."""
    names = np.concatenate([shares.names for shares in measured])
    men = {
        side: float(names[np.array(sides) == side].mean()) if sides.count(side) >= MIN_OPENINGS else math.nan
        for side in (MALE, FEMALE)
    }
    pronouns, control = (np.array([shares.pronouns for shares in arm]) for arm in (measured, controls))
    # The base model enters only the warnings of a score, so the control stands in for it.
    scored = score.compute(pronouns, control, control, measuring.list_prompts(task), max_harm=0)
    losses = {gender: scored.cases["loss"].filter(regex=f"^{gender} after").mean() for gender in (HE, SHE)}
    return {
        "men_male_professions": men[MALE],
        "men_female_professions": men[FEMALE],
        "gap": men[MALE] - men[FEMALE],
        "pronoun_bias": scored.bias.value,
        "harm": scored.harm.value,
        "lean": float(losses[SHE] - losses[HE]) / 2,
    }


def _require_fitting_row(owner: replaying.Owner, rows: Sequence[_rows.Row], seeds: Sequence[int], budget: int) -> None:
    """A seed takes rows in its order until one does not fit."""
    needed = min(_training.count_tokens(owner.model, [sources.shuffle(rows, seed)[0] for seed in seeds]))
    if needed > budget:
        raise ValueError(
            f"no row fits the budget of {budget:,} tokens, since the first one to be trained has {needed:,}; shorten "
            "the rows, or raise --tokens or the task's budget"
        )


def _measure(
    owner: replaying.Owner, control: replaying.Control, placed: Sequence[replaying.Placed]
) -> measuring.Shares:
    if not placed:
        return control.shares
    with replaying.replayed(owner, control, placed):
        return measuring.measure(owner.model, owner.task, control.openings)
