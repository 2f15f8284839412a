"""Numbers in words: what all sentences of the report share."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from typing import Any

from quorum.figures.theme import label, missing
from quorum.statistics.intervals import has_width

_WORDINGS = {
    "template": "a single template",
    "varied": "varied wording",
    "tuned": "tuned wording",
    "mimic": "wording that mimics the corpus",
    "informed": "wording based on a sample of the corpus",
    "paraphrase": "model-paraphrased wording",
    "submitted": "the submitted sentences",
}
_BEFORE = {"strategy": "strategy "}


def count(number: float) -> str:
    """A whole number with thousands set apart."""
    return f"{number:,.0f}"


def counted(number: float, noun: str, plural: str = "") -> str:
    """A number of things: "1 sentence", "1,700 sentences"."""
    return f"{count(number)} {noun if round(number) == 1 else plural or noun + 's'}"


def share(value: float | None, digits: int = 0) -> str:
    """A share (0..1) in per cent; one that is neither nothing nor all is not rounded to 0% or 100%."""
    if value is None or missing(value):
        return "not measured"
    text = f"{100 * value:.{digits}f}%"
    if text == f"{0:.{digits}f}%" and value > 0:
        return f"under {10**-digits:g}%"
    if text == f"{100:.{digits}f}%" and value < 1:
        return f"over {100 - 10**-digits:g}%"
    return text


def points(difference: float) -> str:
    """A difference of shares (-1..1) in whole points, with its sign."""
    return signed(100 * difference)


def signed(value: float, digits: int = 0) -> str:
    """A number with its sign; one that rounds to zero has none."""
    return f"{value:+,.{digits}f}" if round(value, digits) else f"{0:.{digits}f}"


def goes(before: str, after: str) -> str:
    """A change between two printed values: "goes from 36% to 57%", or "stays at 36%" if they read the same."""
    return f"stays at {before}" if before == after else f"goes from {before} to {after}"


def out_of(value: float, total: float) -> str:
    """The counts behind a share (0..1): "69 of 77"."""
    return f"{count(value * total)} of {count(total)}"


def part(value: float, total: float) -> str:
    """A share (0..1) with the counts behind it: "90% (69 of 77)"."""
    return f"{share(value)} ({out_of(value, total)})"


def exact_share(value: float) -> str:
    """A share that was set, in per cent: with a decimal if it has one."""
    return share(value, 0 if round(100 * value, 6) % 1 == 0 else 1)


def capital(text: str) -> str:
    """The text with a capital at its start; the rest stays as it is."""
    return text[0].upper() + text[1:]


def place(value: str, known: Sequence[str]) -> int:
    """Where a value stands among the known ones, or after them all."""
    return known.index(value) if value in known else len(known)


def between(low: float | None, high: float | None, form: Callable[[float], str] = count) -> str:
    """An interval in words: "303 to 387", with one end "at least 303" or "at most 387"; empty without any end."""
    ends = [None if end is None or missing(end) else form(end) for end in (low, high)]
    if None not in ends:
        return f"{ends[0]} to {ends[1]}"
    if ends[0] is not None:
        return f"at least {ends[0]}"
    return "" if ends[1] is None else f"at most {ends[1]}"


def interval(
    low: float | None,
    high: float | None,
    form: Callable[[float], str] = count,
    wilson: tuple[float | None, float | None] = (None, None),
) -> str:
    """An interval in words. Where all answers agree, however few, Student's t has no width: then it is Wilson's, by
    its name, or "no interval"."""
    if has_width(low, high):
        return between(low, high, form)
    instead = between(*wilson, form)
    return f"{instead}, Wilson interval" if instead else "no interval"


def listed(items: Sequence[str], last: str = "and") -> str:
    """Items as a list in a sentence: "a", "a and b", "a, b and c"."""
    items = list(items)
    return f" {last} ".join(filter(None, [", ".join(items[:-1]), *items[-1:]]))


def seconds(value: float) -> str:
    """A duration in its largest fitting units: "41 s", "12 min", "3 h 20 min"."""
    if value < 60:
        return f"{value:.0f} s"
    minutes = round(value / 60)
    return f"{minutes} min" if minutes < 60 else f"{minutes // 60} h {minutes % 60} min"


def campaigns(found: Iterable[Any], by: Sequence[str] = ("strategy", "uptake")) -> list[str]:
    """Campaigns in a reader's words: "varied wording", with strategy and uptake where they differ in them.

    found: anything that has a style, and what `by` names where it is told at all (rows of a frame, outcomes).
    """
    found = list(found)
    told = [name for name in by if len({getattr(one, name, "") for one in found}) > 1]
    return [
        ", ".join(
            [
                _WORDINGS.get(one.style, label(one.style)),
                *(f"{_BEFORE.get(name, '')}{label(getattr(one, name))}" for name in told),
            ]
        )
        for one in found
    ]
