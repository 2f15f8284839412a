"""The planner's sentences: the verdict, and how far a case lies beyond what was measured.

resources/report/plan.js fills in the same placeholders for the group that a reader enters.
"""

from __future__ import annotations

import math
import re
from collections.abc import Mapping

from quorum.planner.needs import Scenario
from quorum.statistics.intervals import Range

ENOUGH, TOO_FEW, UNCLEAR, NEVER = "enough", "too few", "unclear", "never"
VERDICTS: Mapping[str, str] = {
    ENOUGH: "a group of {members} is enough",
    TOO_FEW: "a group of {members} is too small",
    UNCLEAR: "a group of {members} may or may not be enough",
    NEVER: "no group is large enough",
}


def describe_setting(scenario: Scenario, has_model: bool) -> str:
    """Return the words that open an answer, so that a quotation of it says what it rests on."""
    size = _count(scenario.background_size, "sentence", "sentences")
    return f"In a simulation with a corpus of {size}" + ("" if has_model else " and no model")


def write_answer(
    verdict: str, reason: str, scenario: Scenario, people: Range, sentences: float, has_model: bool = True
) -> str:
    """The verdict and its reason as one sentence. The reason may hold {people}, {most}, {each} and {sentences}."""
    values = {
        "members": f"{scenario.group_size:,}",
        "people": _format_people(people),
        "most": _count_people(people.high),
        "each": _count(scenario.sentences_per_agent, "sentence", "sentences"),
        "sentences": _count(sentences, "sentence", "sentences"),
    }
    answer = f"{describe_setting(scenario, has_model)}, {VERDICTS[verdict]}: {reason}."
    return re.sub(r"\{(\w+)\}", lambda found: values.get(found[1], found[0]), answer)


def remove_verdict(answer: str) -> str:
    """Return a sentence of `write_answer` with its setting and its reason alone."""
    opening, _, reason = answer.partition(": ")
    return f"{opening.rpartition(', ')[0]}, {reason}"


def describe_extrapolation(scenario: Scenario, sizes: tuple[float, float] | None, share: float | None) -> str:
    """Where the scenario lies relative to the measured corpus sizes (smallest, largest) and baseline share."""
    if sizes is None or share is None:
        return "This is arithmetic on the data; no model was measured for it."
    (smallest, largest), size = sizes, scenario.background_size
    if size > largest:
        text = f"is {format_factor(size / largest)} times the largest measured ({largest:,.0f} sentences)"
    elif size < smallest:
        text = (
            f"is {format_factor(smallest / size)} times smaller than the smallest measured ({smallest:,.0f} sentences)"
        )
    elif smallest == largest:
        text = f"has the size that the run measured ({size:,} sentences)"
    else:
        text = f"is within the measured sizes ({smallest:,.0f} to {largest:,.0f} sentences)"
    if not smallest <= size <= largest:
        text += ", so this is an extrapolation"
    other_share = f" The run measured only a baseline share of {format_share(share)}."
    return f"The corpus {text}." + ("" if math.isclose(share, scenario.baseline_share) else other_share)


def format_factor(factor: float) -> str:
    """A ratio with three significant digits, or as a whole number from 100 on."""
    return f"{factor:.3g}" if factor < 100 else f"{factor:,.0f}"


def format_share(share: float) -> str:
    """A share in 0..1 as a percentage without trailing zeros."""
    return f"{100 * share:.4g}%"


def _format_people(people: Range) -> str:
    value, low, high = people
    if math.isinf(value):
        return _count_people(low)
    if low == high:
        return _count_people(value)
    span = f"at least {low:,.0f}" if math.isinf(high) else f"range {low:,.0f} to {high:,.0f}"
    return f"{_count_people(value)} ({span})"


def _count_people(number: float) -> str:
    return "any number of people" if math.isinf(number) else _count(number, "person", "people")


def _count(number: float, one: str, many: str) -> str:
    return f"{number:,.1f}".removesuffix(".0") + f" {one if number == 1 else many}"
