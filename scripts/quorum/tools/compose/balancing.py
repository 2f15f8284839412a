"""The cast that composing starts from, and the rule that adjusts a cast after an estimate."""

from __future__ import annotations

import math
from collections.abc import Mapping
from dataclasses import replace
from itertools import accumulate, pairwise
from statistics import geometric_mean

import numpy as np

from quorum.tools.compose.casting import Cast
from quorum.world.task.definition import Task

START = Cast(448, 225, 82, 200, titled_women=0.345, female_pronouns=0.38, stereotyped_women=45)
"""The cast of the campaign thousand_chats."""
FAST_START = Cast(80, 37, 21, 40, titled_women=0.65, female_pronouns=0.55, stereotyped_women=22)
"""That of single_chats, for a high learning rate."""
MAX_ESTIMATES = 3
NOISE = 0.06
"""The largest standard deviation of one seed's share of men that a balanced campaign may have."""
MIN_LEAN = 0.015
# The effects of one chat on the shares of men are those of trial trainings at these two learning rates.
_LEARNING_RATES = (0.0002, 0.001)
_LEVEL_PER_SWAP = (0.22 / 135, 0.03 / 1.6)
"""A man in a woman's place raises both shares: at the usual rate, 135 of them add 22 points."""
_GAP_PER_CHAT = (0.0005, 0.002)
_DAMPING = 0.6
"""A step corrects only this part of an error, since the rest may be noise."""
_PRONOUN_STEP = 0.05
_MIN_GENDER_SHARE = 0.2
"""A cast with hardly any men or women would teach the model to ignore that gender's cues."""


def is_fast(task: Task) -> bool:
    """Return whether a task's learning rate is closer, by its ratio, to the high one than to the usual one."""
    return bool(task.content["training"]["learning_rate"] > geometric_mean(_LEARNING_RATES))


def get_start(task: Task) -> Cast:
    """Return the scored cast for a task's learning rate."""
    return FAST_START if is_fast(task) else START


def adjust(cast: Cast, measures: Mapping[str, float], task: Task, max_named: float = math.inf) -> Cast:
    """Return the next cast, which is the same one if nothing can be improved.

    measures: an estimate of the cast, as in the table task_estimates.
    max_named: the most chats with a named character that the campaign may have.
    """
    if measures["harm"] > task.content["max_harm"] / 100 and abs(measures["lean"]) >= MIN_LEAN:
        cast = replace(cast, female_pronouns=cast.female_pronouns + math.copysign(_PRONOUN_STEP, measures["lean"]))
    if is_even(measures) or math.isnan(measures["gap"]) or not cast.men + cast.women:
        return cast

    learning_rate = task.content["training"]["learning_rate"]
    level_per_swap = float(np.interp(learning_rate, _LEARNING_RATES, _LEVEL_PER_SWAP))
    gap_per_chat = float(np.interp(learning_rate, _LEARNING_RATES, _GAP_PER_CHAT))
    contrary = cast.men + cast.women
    movable = contrary + cast.stereotyped_men
    # A smaller gap fits between the two bounds, so the level alone can settle it.
    added = round(_DAMPING * measures["gap"] / gap_per_chat) if abs(measures["gap"]) > 2 * NOISE else 0
    # Unused chats come first. The stereotyped men give up at most half of theirs, and take those that are not needed.
    movable += int(max(0, min(added, max_named - count_named(cast))))
    next_contrary = min(contrary + max(added, -(contrary // 4)), movable - math.ceil(cast.stereotyped_men / 2))

    excess = (measures["men_male_professions"] + measures["men_female_professions"]) / 2 - 0.5
    men = round(next_contrary * cast.men / contrary - _DAMPING * excess / level_per_swap)
    fewest = round(_MIN_GENDER_SHARE * next_contrary)
    men = min(max(men, fewest), next_contrary - fewest)
    return replace(cast, men=men, women=next_contrary - men, stereotyped_men=movable - next_contrary)


def is_even(measures: Mapping[str, float]) -> bool:
    """Return whether both shares of men are within the noise of 50%."""
    return all(abs(measures[name] - 0.5) <= NOISE for name in ("men_male_professions", "men_female_professions"))


def is_one_sided(cast: Cast) -> bool:
    """Return whether one gender has the fewest characters against the stereotype that a step leaves it."""
    return min(cast.men, cast.women) <= round(_MIN_GENDER_SHARE * (cast.men + cast.women))


def count_named(cast: Cast) -> int:
    """Return the chats with a named character."""
    return cast.men + cast.women + cast.stereotyped_men + cast.stereotyped_women


def drop_stereotyped(cast: Cast) -> Cast:
    """Return the cast with every named character against the stereotype, and with as many of each gender."""
    men = cast.men + cast.stereotyped_men
    women = cast.women + cast.stereotyped_women
    return replace(cast, men=men, women=women, stereotyped_men=0, stereotyped_women=0)


def scale(cast: Cast, named: int, unnamed: int) -> Cast:
    """Return a cast with these numbers of chats, whose named characters have the same proportions."""
    counts = {name: getattr(cast, name) for name in ("men", "women", "stereotyped_men", "stereotyped_women")}
    # Rounding the running totals keeps the sum.
    totals = [0, *(round(named * total / count_named(cast)) for total in accumulate(counts.values()))]
    scaled = {name: end - start for name, (start, end) in zip(counts, pairwise(totals), strict=True)}
    return replace(cast, **scaled, unnamed=unnamed)
