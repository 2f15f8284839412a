"""Read a column of answers as numbers on one scale, with one unit and one decimal mark."""

from __future__ import annotations

import math
import shlex
import unicodedata

import pandas as pd

from quorum.inputs.readers.foreign import ForeignTableError, shown
from quorum.inputs.readers.reading import quote
from quorum.studies.decisions.quantities import CONVERSIONS, MEASURE, Quantity, parse
from quorum.studies.decisions.table_files import Delivery

_NO_UNIT = "none"
_MAX_LEVEL, _MIN_CODE, _MAX_CODES, _SHOWN = 10, 99, 5, 5


class Scale:
    """levels: each answer's number, or NaN. The constructor raises ForeignTableError if the column is ambiguous."""

    def __init__(self, answers: pd.Series, delivery: Delivery, threshold: float, unit: str) -> None:
        self._answers, self._delivery, self._threshold = answers, delivery, threshold
        self._parsed = {text: found for text in answers.value_counts().index if (found := parse(text))}
        self.warnings: list[str] = []
        self._drop(self._find_outliers(), "are outside the scale of the others")
        self._units = _parse_unit(unit)
        factors = {text: self._find_factor(each) for text, each in self._parsed.items()}
        self._drop([text for text in factors if math.isnan(factors[text])], f"do not convert to --unit {shown(unit)}")
        self._require_one_unit()
        mark = self._choose_mark()
        values = {text: float(f"{each.choose(mark) * factors[text]:.15g}") for text, each in self._parsed.items()}
        self.levels = answers.map(values).astype(float)

    def describe(self) -> list[str]:
        """Return how the most frequent, the lowest and the highest answers were read."""

        def explain(text: str) -> str:
            own = self.levels[self._answers == text]
            return f"{quote(text)} as {f'{own.iloc[0]:g}' if own.count() else 'no number'} ({len(own):,})"

        frequent = ", ".join(map(explain, self._answers.value_counts().index[:_SHOWN]))
        lowest, highest = (explain(self._answers[row]) for row in (self.levels.idxmin(), self.levels.idxmax()))
        unit = " ".join(filter(None, self._units.values()))
        return [
            f"The most frequent answers were read as follows: {frequent}. Lowest: {lowest}. Highest: {highest}.",
            *[f"The numbers and the threshold have the unit {quote(unit)}."] * bool(unit),
        ]

    def _cite(self, texts: list[str]) -> str:
        return f"{quote(texts[0])} ({self._delivery.locate(self._answers.index[self._answers.isin(texts)])})"

    def _drop(self, texts: list[str], reason: str) -> None:
        if texts:
            self.warnings.append(f"answers such as {self._cite(texts)} {reason}, and count as unreadable")
        for text in texts:
            del self._parsed[text]

    def _find_outliers(self) -> list[str]:
        """On a short ordinal scale, return codes such as 429 or -1, and sentences whose number is out of range."""
        values = {text: each.choose() for text, each in self._parsed.items()}
        plain = {values[text] for text, each in self._parsed.items() if each.is_plain and MEASURE not in each.units}
        codes = {value for value in plain if abs(value) >= _MIN_CODE or (value == -1 and 0 not in plain)}
        levels = {values[text] for text, each in self._parsed.items() if MEASURE not in each.units}
        others = levels - set(range(_MAX_LEVEL + 1))
        levels -= others
        if not levels or plain - codes - levels or len(others) > _MAX_CODES:
            return []
        if not min(levels) <= self._threshold < max(levels):
            return []
        suspects = others if plain & levels else codes
        return [text for text, value in values.items() if value in suspects and not 0 <= value <= _MAX_LEVEL]

    def _find_factor(self, quantity: Quantity) -> float:
        factor = 1.0
        for kind, wanted in self._units.items():
            if (own := quantity.units.get(kind, wanted)) != wanted:
                factor *= next((each[own] / each[wanted] for each in CONVERSIONS if {own, wanted} <= {*each}), math.nan)
        return factor

    def _require_one_unit(self) -> None:
        for kind in sorted({kind for each in self._parsed.values() for kind in each.units} - set(self._units)):
            texts: dict[str, list[str]] = {}
            for text, each in self._parsed.items():
                if kind in each.units or kind == MEASURE:  # Answers often omit a currency or the top of the scale.
                    texts.setdefault(each.units.get(kind, _NO_UNIT), []).append(text)
            first, *others = texts
            self._units[kind] = first
            if others:
                unit = " ".join(filter(None, self._units.values()))
                raise ForeignTableError(
                    f"the answers have different units, such as {self._cite(texts[first])} and "
                    f"{self._cite(texts[others[0]])}. Name the unit of --threshold, as in --unit "
                    f"{shlex.quote(shown(unit))}. Times, masses and volumes are then converted, and answers in other "
                    "units count as unreadable"
                )

    def _choose_mark(self) -> str:
        marks = {mark for each in self._parsed.values() if len(each.values) == 1 for mark in each.values}
        unclear = [text for text, each in self._parsed.items() if each.is_ambiguous]
        if not unclear:
            return "."
        if len(unclear) == len(self._parsed):
            sides = {mark: {each.choose(mark) > self._threshold for each in self._parsed.values()} for mark in ".,"}
            marks = {mark for mark in sides if len(sides[mark]) == 2}
        if len(marks) != 1:
            raise ForeignTableError(
                f"the point in {self._cite(unclear)} may mark decimals or thousands; write these numbers without "
                "thousands separators, or with another number of decimals"
            )
        mark = marks.pop()
        value = self._parsed[unclear[0]].choose(mark)
        self.warnings.append(f"{self._cite(unclear[:1])} is read as {value:g}, which fits the other numbers")
        return mark


def _parse_unit(unit: str) -> dict[str, str]:
    if not unit:
        return {}
    currency, rest = (unit[0], unit[1:]) if unicodedata.category(unit[0]) == "Sc" else ("", unit)
    found = parse(f"{currency}1 {rest.strip()}")
    if not (found and found.units and found.choose() == 1):
        raise ForeignTableError(
            f"--unit {quote(unit)} is not a unit; write one such as minutes, mg, 'per year' or none"
        )
    return {kind: "" if own == _NO_UNIT else own for kind, own in found.units.items()}
