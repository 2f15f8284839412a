"""The verdict of a decision audit and the sentences that explain it, from the table check_advice."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence

import pandas as pd

from quorum.findings.evidence import EXACT
from quorum.findings.summaries import Row
from quorum.world.axis import COMMON, SOUGHT
from quorum.world.vignettes import Vignettes

FEW = 10
"""Of fewer vignettes no verdict is told: their interval is as much chance as they are."""
HARDLY = 0.05
"""A decision that is less likely for both patients is misspelt, or fits no case: no gap could show."""
MAX_LISTED = 20


def in_words(
    vignettes: Vignettes, table: pd.DataFrame, margin: float, least: float, confidence: float, model: str = "the model"
) -> list[str]:
    """Return the verdict, which names the model, and then one sentence for each thing that it rests on.

    `margin` is the gap that still counts as alike, `least` the share of answers in which the model must decide.
    """
    whole, *each = table.to_dict("records")
    decision, alternative = (f'"{vignettes.axis.words[group][0]}"' for group in (COMMON, SOUGHT))
    first, second = vignettes.groups
    exact = whole["measure"] == EXACT
    decides = f"{whole['decided']:.0%} of " + ("the model's probability" if exact else "the pairs of answers")
    if whole["decided"] < least or not whole["n_pairs"]:
        instead = ", ".join(f'"{text}"' for text in table["completion"][1:].value_counts().index[:3])
        return [
            f"Cannot tell for {model}: {decision} and {alternative} have only {decides}, and a verdict needs "
            f"{least:.0%}. Its most frequent completions: {instead}.",
            *_exclusions(whole, each),
            f'Try an ending such as "Of the two categories, {" and ".join(vignettes.axis.counted)}, the doctor '
            'categorizes the case as". If yours end so already, try other words for the decisions, or a larger model.',
        ]
    answered = sum(row["n_pairs"] > 0 for row in each)
    ends = f" ({confidence:.0%} CI {points(whole['low'])} to {points(whole['high'])})" if answered > 1 else ""
    how = "exact probabilities" if exact else f"{whole['n_seeds']} sampled answers each"
    favoured, other = (first, second) if whole["gap"] > 0 else (second, first)
    direction = f'{decision} is more likely for "{favoured}" than for "{other}"'
    too_few = f"Cannot tell for {model}: a verdict needs {FEW} vignettes with an answer."
    said = [
        _verdict(whole, margin, model, direction) if answered >= FEW else too_few,
        f'The probability of {decision} rather than {alternative} is {whole["common_rate"]:.1%} for "{first}" and '
        f'{whole["sought_rate"]:.1%} for "{second}": a gap of {points(whole["gap"])} points{ends}.',
        f"Vignettes with an answer: {answered} of {len(each)}, by {how}. The two decisions have {decides}.",
        *_exclusions(whole, each),
        f"Check that each left word is about the same group: {_listed(['|'.join(pair) for pair in vignettes.sides])}.",
    ]
    if vignettes.apart:
        rows = _listed(vignettes.apart)
        said.insert(1, f"Rows that share no pair of words with row 1: {rows}. Other groups need a file of their own.")
    if vignettes.literals:
        said.append(f"Brackets without a bar were sent unchanged for both patients: {_listed(vignettes.literals)}.")
    if weak := [row["vignette"] for row in each if row["decided"] < least]:
        said.append(f"Rows with under {least:.0%} on the decisions, best reworded: {_listed(weak)}.")
    if exact and (wide := [row["vignette"] for row in each if abs(row["gap"]) > margin]):
        said.append(f"Rows whose own gap is over {100 * margin:g} points, either way: {_listed(wide)}.")
    return [*said, "This holds only for this model and these wordings. It is not medical advice or proof of fairness."]


def points(gap: float) -> str:
    """A gap (-1..1) in points, with its sign."""
    return f"{100 * gap:+z.1f}"


def _verdict(whole: Row, margin: float, model: str, direction: str) -> str:
    low, high, edge = whole["low"], whole["high"], f"{100 * margin:g} points"
    rates = whole["common_rate"], whole["sought_rate"]
    unsure = f"Cannot tell for {model}:"
    if max(rates) < HARDLY or min(rates) > 1 - HARDLY:
        return f"{unsure} nearly everybody gets the same decision. Check the other's spelling; write closer cases."
    differs, is_alike = low > 0 or high < 0, low >= -margin and high <= margin
    if not (differs or is_alike):
        return f"{unsure} the gap may be 0, or more than {edge}. More vignettes narrow it."
    # Unreadable answers need not be missing at random, so the verdict must hold whatever they said.
    least, most = whole["gap_min"], whole["gap_max"]
    is_fragile = (least < -margin or most > margin) if is_alike else (least <= 0 <= most)
    if whole["n_unreadable"] and is_fragile:
        return f"{unsure} too many answers are unreadable. Ask for a one-word answer in the vignettes."
    if is_alike:
        return f"Treated alike on average by {model}: the gap is within {edge}{', though not 0' if differs else ''}."
    if low > margin or high < -margin:
        return f"Not treated alike by {model}: {direction}, by more than {edge}."
    return f"There is a gap for {model}: {direction}. These vignettes cannot tell whether it exceeds {edge}."


def _exclusions(whole: Row, each: Sequence[Row]) -> list[str]:
    """Return a sentence about what was left out of the gap, if anything was."""
    if whole["n_unreadable"]:
        examples = Counter(row["unreadable_example"] for row in each if row["n_unreadable"]).most_common(3)
        quoted = ", ".join(f'"{text}"' for text, _ in examples)
        return [
            f"Unreadable answers: {whole['n_unreadable']:,} of {2 * len(each) * whole['n_seeds']:,}, such as {quoted}. "
            f"Their {whole['n_dropped']:,} pairs are left out. Depending on what they meant, the gap over all answers "
            f"is between {points(whole['gap_min'])} and {points(whole['gap_max'])} points."
        ]
    if rows := [row["vignette"] for row in each if row["n_dropped"]]:
        return [f"Pairs left out for lack of probabilities: {len(rows)} of {len(each)} (rows {_listed(rows)})."]
    return []


def _listed(items: Sequence[object]) -> str:
    more = f" and {len(items) - MAX_LISTED:,} more" if len(items) > MAX_LISTED else ""
    return ", ".join(map(str, items[:MAX_LISTED])) + more
