"""Show how a user's table was read, and refuse numbers that look like codes for missing values."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Mapping
from typing import Any

import numpy as np
import pandas as pd

from quorum.inputs.readers import cells, foreign

MAX_LINES = 30
MAX_NAMED = 8
MIN_OTHER_VALUES, MAX_CODES = 2, 3
_NINES = re.compile(r"(?:9+[6-9]|88+|77+)(?:\.9+)?|9\.9+")


def blank_codes(column: pd.Series, codes: Iterable[object]) -> pd.Series:
    """Return the column with an empty cell wherever it holds one of the codes; -1 matches -1.0 too."""
    texts = [str(code).strip() for code in codes]
    if not texts:
        return column
    found, numbers = column.astype("str").str.strip(), pd.to_numeric(pd.Series(texts), errors="coerce").dropna()
    is_code = found.str.casefold().isin([text.casefold() for text in texts]) | pd.to_numeric(
        found, errors="coerce"
    ).isin(numbers)
    return column.mask(is_code)


def refuse_codes(columns: Iterable[tuple[str, pd.Series]], measured: Collection[float] = ()) -> None:
    """Raise ValueError for numbers that look like codes, unless they are declared as measured. columns: with names."""
    suspects = [
        (name, f"{value:.10g}", int((numbers == value).sum()))
        for name, numbers in columns
        for value in _find_codes(numbers)
        if f"{value:.10g}" not in {f"{declared:.10g}" for declared in measured}
    ]
    if not suspects:
        return
    places = [f"{name}: {count} cells hold {code}" for name, code, count in suspects[:MAX_NAMED]]
    more = f", and {len(suspects) - MAX_NAMED} more" if len(suspects) > MAX_NAMED else ""
    codes = ", ".join(dict.fromkeys(code for _, code, _ in suspects))
    raise ValueError(
        f"{'; '.join(places)}{more}, unlike the other values there. In the table's entry, list each of these numbers "
        f"as a code for a missing value, as in missing: [{codes}], or as a real value, as in measured: [{codes}]"
    )


def _find_codes(numbers: pd.Series) -> list[float]:
    """Return isolated values that are typical codes: -1 or 0 among large numbers, or 999 far above the rest."""
    values = np.unique(numbers.dropna())
    is_nines = np.array([bool(_NINES.fullmatch(f"{value:.10g}")) for value in values[-MAX_CODES:]], dtype=bool)
    nines, negative = values[-MAX_CODES:][is_nines], values[values < 0]
    usual = np.setdiff1d(values[values > 0], nines)
    if len(usual) < MIN_OTHER_VALUES:
        return []
    suspects = list(nines[nines >= 1.5 * usual[-1]])
    # Several negative values are codes only far from the others; near them they are part of the scale.
    is_far_from_zero = len(usual) >= 5 and usual[0] >= max(10, usual[-1] / 4)
    if len(negative) <= (MAX_CODES if is_far_from_zero else 1):
        suspects += [value for value in negative if value % 1 == 0 or _NINES.fullmatch(f"{-value:.10g}")]
    suspects += [0.0] if is_far_from_zero and 0 in values else []
    return suspects


def describe_table(table: pd.DataFrame, people: pd.DataFrame, entry: Mapping[str, Any]) -> list[str]:
    """Return a line on rows and people, and one for each column with its type, range and missing cells."""
    roles = {foreign.plain_name(entry[key]).casefold(): key for key in ("label", "group", "person") if entry.get(key)}
    roles |= {foreign.plain_name(name).casefold(): "dropped" for name in entry.get("drop") or ()}
    lines = []
    for place, name in enumerate(map(str, table.columns[:MAX_LINES])):
        role = roles.get(name.casefold(), "")
        column = table.iloc[:, place] if role else blank_codes(table.iloc[:, place], entry.get("missing") or ())
        lines.append((name, role if role in ("dropped", "person") else f"{role}, " * bool(role) + _describe(column)))
    heading = f"{len(table):,} rows, {people['person'].nunique():,} people, {table.shape[1]:,} columns"
    return _format(entry.get("path", "the table"), heading, lines, table.shape[1], table)


def describe_series(series: pd.DataFrame, entry: Mapping[str, Any]) -> list[str]:
    """Return a line on rows and people, and one for each test with the range of its values."""
    described, header = entry["series"], list(map(str, series.columns))
    ids, tests, values = (
        series.iloc[:, foreign.places_of(foreign.plain_name(described.get(part, part)), header)[0]]
        for part in ("id", "test", "value")
    )
    by_test = list(blank_codes(values, entry.get("missing") or ()).groupby(tests.astype("str").str.strip()))
    lines = [(str(test), _describe(own)) for test, own in by_test[:MAX_LINES]]
    heading = f"{len(series):,} rows, {ids.nunique():,} ids, {len(by_test):,} tests"
    return _format(described.get("path", "the series"), heading, lines, len(by_test), series)


def _describe(column: pd.Series) -> str:
    with cells.without_warnings():  # They were given when the column was read.
        numbers, others = cells.numbers(column)
    if others.empty and numbers.notna().any():
        return f"numbers from {numbers.min():g} to {numbers.max():g}, {numbers.isna().sum():,} missing"
    texts = cells.texts(column)
    is_missing = texts.isin(cells.MISSING)
    return f"{texts[~is_missing].map(cells.folded).nunique():,} categories, {is_missing.sum():,} missing"


def _format(path: object, heading: str, lines: list[tuple[str, str]], total: int, frame: pd.DataFrame) -> list[str]:
    more = [f"  and {total - len(lines):,} more"] if total > len(lines) else []
    return [
        f"{foreign.shown(path)}: {heading}",
        *frame.attrs.get("read", ()),
        *(f"  {foreign.shown(name, 28):<28} {text}" for name, text in lines),
        *more,
    ]
