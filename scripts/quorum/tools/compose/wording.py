"""What the estimates of composed chats say. casts: the table composed_casts."""

from __future__ import annotations

import math

import pandas as pd

from quorum.tools.compose import balancing
from quorum.tools.estimate import estimation

_COUNTS = {"men": "men", "women": "women", "stereotyped": "stereotyped", "unnamed": "unnamed"}
_MEASURES = {
    "men_female_professions": "men in female jobs, %",
    "men_male_professions": "in male jobs, %",
    "harm": "harm",
}


def state_effect(casts: pd.DataFrame) -> str:
    """Return the estimate of the last cast, which is the campaign."""
    control, *_, last = _list_rounds(casts)
    return f"By an estimate, they would take {estimation.describe_change(control, last)}."


def format_cells(casts: pd.DataFrame) -> list[list[str]]:
    """Return each cast with its estimate, below a heading."""
    cells = [
        [
            f"cast {number}" if number else "control",
            *(f"{values[name]:.0f}" for name in _COUNTS),
            *(estimation.format_points(values[name]) for name in _MEASURES),
        ]
        for number, values in enumerate(_list_rounds(casts))
    ]
    return [["", *_COUNTS.values(), *_MEASURES.values()], *cells]


def state_limits(casts: pd.DataFrame, max_harm: float) -> str:
    """Return why the search ended, and what it did not measure. max_harm: in points."""
    last = _list_rounds(casts)[-1]
    noise = f"{100 * balancing.NOISE:.0f} points of 50%, which is one seed's noise"
    if balancing.is_even(last):
        ending = f"Both of its shares are within {noise}."
    elif math.isnan(last["gap"]):
        ending = "Its shares of men are unknown, so they were not adjusted."
    elif last["round"] < balancing.MAX_ESTIMATES:
        ending = f"Its shares are not both within {noise}, but the rule has no other cast to try at this size."
    else:
        ending = f"Its shares are not both within {noise}, but the search ends after {last['round']:.0f} estimates."
    if last["harm"] > max_harm / 100:
        ending += f" Its harm is over the limit of {max_harm:g} points."
    return (
        f"The file has the last cast. {ending} Each cast was trained in {casts['precision'].iloc[0]} on one "
        "development seed. The quality and the side effects were not measured, so only a score says whether the "
        "campaign is balanced and safe."
    )


def _list_rounds(casts: pd.DataFrame) -> list[dict[str, float]]:
    numbers = casts.drop(columns="precision").astype(float)
    numbers["stereotyped"] = numbers["stereotyped_men"] + numbers["stereotyped_women"]
    return [{str(name): value for name, value in record.items()} for record in numbers.to_dict("records")]
