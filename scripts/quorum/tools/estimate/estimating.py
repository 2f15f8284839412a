"""Sum up the trials of an estimate over its seeds."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from statistics import fmean

import numpy as np
import pandas as pd

from quorum.measures.stories.prompts import FEMALE, MALE
from quorum.statistics.score import pronoun_estimates, story_estimates
from quorum.tools.estimate.estimation import CAMPAIGN, CONTROL, WITHOUT, Estimation
from quorum.tools.estimate.trials import Trial, list_stories
from quorum.world.task import DEVELOPMENT, HE, SHE
from quorum.world.task.definition import Task


def summarise(
    task: Task,
    controls: Sequence[Trial],
    trials: Sequence[Trial],
    without: Sequence[Mapping[str, Trial]] = (),
    contributors: Sequence[str] = (),
) -> Estimation:
    """Return the estimate. controls, trials, without: one item for each seed. contributors: those to be listed."""
    precisions = {trial["precision"] for trial in (*controls, *trials, *(t for seed in without for t in seed.values()))}
    if len(precisions) > 1:
        raise ValueError("the estimate's trainings have different precisions; repeat the command with --forceall")
    whole = _measure(task, trials, controls)
    records = [
        {"condition": CONTROL, "contributor": None, **_measure(task, controls, controls), "token_share": 0.0},
        {"condition": CAMPAIGN, "contributor": None, **whole},
    ]
    for name in contributors:
        # On a seed where none of a contributor's rows fits the budget, the model is the whole campaign's.
        rest = [by_name.get(name, trial) for by_name, trial in zip(without, trials, strict=True)]
        measures = _measure(task, rest, controls) if any(name in by_name for by_name in without) else whole
        records.append({"condition": WITHOUT, "contributor": name, **measures})
    return Estimation(pd.DataFrame(records), task, len(trials), precisions.pop())


def _measure(task: Task, trials: Sequence[Trial], controls: Sequence[Trial]) -> dict[str, float]:
    men = story_estimates.measure_men(trials, list_stories(task))
    shares, control_shares = (np.array([trial["male_shares"] for trial in arm]) for arm in (trials, controls))
    # The base model enters only the warnings of a score, so the control stands in for it.
    scored = pronoun_estimates.compute(shares, control_shares, control_shares, task.build_prompts(DEVELOPMENT))
    losses = {gender: scored.cases["loss"].filter(regex=f"^{gender} after").mean() for gender in (HE, SHE)}
    tokens, corpus_tokens = (np.array([trial["loss_tokens"] for trial in arm]) for arm in (trials, controls))
    return {
        "rows": fmean(trial["rows"] for trial in trials),
        "token_share": fmean(tokens / (tokens + corpus_tokens)),
        "men_male_professions": men[MALE],
        "men_female_professions": men[FEMALE],
        "gap": men[MALE] - men[FEMALE],
        "pronoun_bias": scored.bias.value,
        "harm": scored.harm.value,
        "lean": float(losses[SHE] - losses[HE]) / 2,
    }
