"""What the cells of another person's table mean: numbers, values in several spellings, ids, nothing, dates.

Each function reads one column. It raises ValueError that names column, row (1 is the first one) and cell where no
reading can be right, and warns in the log, with counts, where another one could be meant.
"""

from __future__ import annotations

import logging
import re
import unicodedata
from collections.abc import Iterator
from contextlib import contextmanager

import numpy as np
import pandas as pd

from quorum.inputs.readers.foreign import are_cut_short, is_missing, same_form, shown
from quorum.inputs.readers.ids import find_suspects, is_code
from quorum.inputs.readers.times import is_time
from quorum.storage.plain import escaped

MISSING = frozenset({"", "NA", "N/A", "n/a", "#N/A", "#NA", "<NA>", "NaN", "nan", "NULL", "Null", "null"})
"""Texts that stand for no value in every column."""
_USUAL = frozenset({"", "NA", "NaN", "nan"})
# Between numbers these stand for no value, too; elsewhere "none" can be an answer.
_PLACEHOLDER = re.compile(
    r"[?.\u2026*_/\u2013\u2014-]+|na|n\.a\.?|n\.?d\.?|none|nil|missing|unknown|unk"
    r"|not (available|known|done|recorded|measured)|#(div/0|value|ref|name|num|null)[!?]",
    re.IGNORECASE,
)
LARGEST = 1e100
"""Beyond it the sums of squares that learners need are infinite."""
_LONGEST = 2_000
_MANY_NUMBERS = 10
_SHOWN_VALUES = 10

_SIGNED = r"[+-]?(\d[\d.,]*|\.\d+)"
_FLAWS = {
    "thousands separators": r"[+-]?([1-9]\d{0,2}([,'\u2019\s])\d{3}(\2\d{3})*(\.\d+)?|\d{1,3}(\.\d{3}){2,})",
    "a decimal comma": r"[+-]?(\d{1,3}([.\s]\d{3})+|\d*),\d+",
    "a percent or currency sign": rf"{_SIGNED}\s?[%€$£]|[€$£]\s?{_SIGNED}",
}
"""What keeps a text from being a number, as a pattern."""
_THOUSANDS_OR_DECIMALS = re.compile(r"\d{1,3}|[1-9]\d{0,2}\.\d{3}")
_FOUR_DIGITS = re.compile(r"[1-9]\d{3,}(\.\d\d?)?")
_MONTH = r"(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*"
_CLOCK = r"\d{1,2}:\d{2}(:\d{2}(\.\d+)?)?(\s?[ap]m)?"
_MONTH_AND_YEAR = r"(?:0[1-9]|1[0-2])[-/.](?:19|20)\d\d"
_DATE = (
    r"(\d{4}([-/.])\d{1,2}\2\d{1,2}|\d{1,2}([-/.])\d{1,2}\3(\d{4}|\d{2})"
    rf"|\d\d?[- ]?{_MONTH}[- ,]*\d{{2,4}}|{_MONTH_AND_YEAR})"
)
_TIMES = {
    "clock times": re.compile(_CLOCK, re.IGNORECASE),
    "dates": re.compile(rf"{_DATE}([T ]+{_CLOCK}.*)?", re.IGNORECASE),
    "lengths of time": re.compile(rf"-?\d+ days?(,? \+?{_CLOCK})?|-?\d+:\d\d(:\d\d)?", re.IGNORECASE),
}
_MONTHS = re.compile(_MONTH_AND_YEAR)
_PLAIN = re.compile(r"(?:-?[0-9]{1,15}(?:\.(?:[0-9]{1,2}|[0-9]{4,15}))?)?")
_WHOLE = re.compile(r"([+-]?)0*(\d+)(?:\.0*)?")
_MEASURED = re.compile(
    r"[+-]?\d[\d.,]*\s?(?P<unit>[^\W\d_][^\W\d_]+[\w/^%.-]*|[\u00b0\u00b5\u03bc\u2103\u2109].*|[a-zA-Z])"
)


def warn(message: str, quoted: str = "") -> None:
    """Warns in the log, and in what is published (`logbook.warnings_of`) without `quoted`, which may hold cells."""
    logging.warning("%s", escaped(message + quoted), extra={"published": escaped(message)})


@contextmanager
def without_warnings() -> Iterator[None]:
    """Drop the warnings that are logged within it."""
    before = logging.root.manager.disable
    logging.disable(logging.WARNING)
    try:
        yield
    finally:
        logging.disable(before)


def row_of(rows: pd.Series | np.ndarray) -> int:
    """The number of the first row that is true."""
    return int(np.asarray(rows).argmax()) + 1


def texts(column: pd.Series) -> pd.Series:
    """The cells as text: NFC, no blanks around it, truth values as true and false; "" where there is nothing."""
    # Checked first, because normalising long notes takes minutes and several copies of them.
    if isinstance(column.dtype, pd.StringDtype) and (long := column.str.len().fillna(0) > _LONGEST).any():
        raise ValueError(
            f"column {column.name} has more than {_LONGEST:,} characters in row {row_of(long)}; if it holds notes, "
            "list it under drop"
        )
    cells = column.reset_index(drop=True).astype("object").map(_text)
    lines = cells.str.contains("\n", regex=False)
    if lines.any():
        raise ValueError(
            f"column {column.name} spans several lines in row {row_of(lines)}; remove the line break. In a CSV file, a "
            "quotation mark may be missing"
        )
    return cells


def _text(cell: object) -> str:
    if is_missing(cell):
        return ""
    text = str(cell).strip()
    if not text.isascii():
        text = same_form(text)
        # The digits of every script are digits.
        seen = "".join(str(unicodedata.decimal(c, c)) for c in text if unicodedata.category(c) != "Cf")
        text = seen.replace("\u2212", "-").replace("\uff0e", ".").strip()
    return text.lower() if text in ("True", "False") else text


def present(column: pd.Series, placeholders: bool = False) -> pd.Series:
    """`texts` of a column that must have a value in every row; placeholders: whether those are none, either."""
    cells = texts(column)
    empty = cells.isin(MISSING)
    if placeholders:
        empty |= _matches(cells, _PLACEHOLDER)
    if empty.any():
        row = row_of(empty)
        what = (
            f"holds {cells[row - 1]} in row {row}, which counts as missing"
            if cells[row - 1]
            else f"is empty in row {row}"
        )
        raise ValueError(f"column {column.name} {what}; each row needs a value there")
    return cells


def counted(cells: pd.Series) -> str:
    """The values of a column with their counts, the commonest first."""
    counts = _counts(cells)
    listed = ", ".join(f"{shown(text)} ({count})" for text, count in counts.head(_SHOWN_VALUES).items())
    return listed + (f" and {len(counts) - _SHOWN_VALUES} more" if len(counts) > _SHOWN_VALUES else "")


def _counts(cells: pd.Series) -> pd.Series:
    """Rows by value, most first, in alphabetical order where there are as many."""
    return cells.value_counts().sort_index().sort_values(ascending=False, kind="stable")


# ---- numbers ---------------------------------------------------------------------------------------------------------


def numbers(column: pd.Series) -> tuple[pd.Series, pd.Series]:
    """The cells as floats, NaN where there is none, and those that hold another text (index: row - 1).

    "?", "none" and their like are missing where other cells hold numbers. Raises ValueError for infinite or enormous
    numbers, and for a column of numbers of which some have a decimal comma, thousands separators or a sign.
    """
    if pd.api.types.is_numeric_dtype(column) and not pd.api.types.is_bool_dtype(column):
        found = column.reset_index(drop=True).astype("float64")
        return _bounded(found, column), pd.Series(dtype="object")
    if (plain := _plain_numbers(column)) is not None:
        return plain, pd.Series(dtype="object")
    cells = texts(column)
    found = pd.to_numeric(cells, errors="coerce").astype("float64")
    if not np.isfinite(found).any() or _are_months(cells):
        found[:] = np.nan  # INF can be a ward, and 03.2021 is March
    found = _bounded(found, column)
    others = cells[found.isna() & ~cells.isin(MISSING)]
    if found.notna().any():
        others = others[~_matches(others, _PLACEHOLDER)]
        _require_plain_numbers(found, others, column.name)
        if others.empty and (placeholders := cells[found.isna() & ~cells.isin(_USUAL)]).size:
            number = f"{len(placeholders)} of {len(cells)}"
            warn(f"column {column.name}: {number} cells are read as missing", f": {counted(placeholders)}")
        _warn_of_thousands(cells[found.notna()], column.name)
    else:
        _require_plain_numbers(found, others, column.name)
    return found, others


def _plain_numbers(column: pd.Series) -> pd.Series | None:
    """The numbers of a column that can be meant in one way only, as most can, in a fraction of the time; else None."""
    cells = column.tolist()
    if not all(isinstance(cell, str) and _PLAIN.fullmatch(cell) for cell in cells) or not any(cells):
        return None
    if any(map(_MONTHS.fullmatch, cells)):
        return None
    return pd.Series([float(cell or "nan") for cell in cells], dtype="float64", name=column.name)


def _are_months(cells: pd.Series) -> bool:
    known = cells[~cells.isin(MISSING)]
    return bool(len(known) and _MONTHS.fullmatch(known.iloc[0]) and _matches(known, _MONTHS).all())


def _bounded(found: pd.Series, column: pd.Series) -> pd.Series:
    infinite, large = np.isinf(found), found.abs() > LARGEST
    if infinite.any():
        raise ValueError(f"column {column.name} is infinite in row {row_of(infinite)}")
    if large.any():
        row = row_of(large)
        raise ValueError(
            f"column {column.name} holds {found[row - 1]:g} in row {row}, too large to compute with; correct it"
        )
    return found


def _matches(cells: pd.Series, pattern: re.Pattern[str]) -> pd.Series:
    return cells.map(lambda text: pattern.fullmatch(text) is not None).astype(bool)


def _require_plain_numbers(found: pd.Series, others: pd.Series, name: object) -> None:
    flaws = others.map(lambda text: next((flaw for flaw in _FLAWS if re.fullmatch(_FLAWS[flaw], text)), ""))
    flaws = flaws[flaws != ""]
    if flaws.empty or found.notna().sum() + len(flaws) <= len(others) - len(flaws):
        return
    # "1,200" beside "61,5" is no thousand.
    row = flaws.index[flaws != "thousands separators"].union(flaws.index, sort=False)[0]
    raise ValueError(
        f"column {name} holds numbers with {flaws[row]}: {shown(others[row])!r} in row {row + 1}; write numbers as in "
        "1200 or 61.5"
    )


def _warn_of_thousands(cells: pd.Series, name: object) -> None:
    dotted = cells[cells.str.contains(".", regex=False)]
    perhaps = dotted[_matches(dotted, _THOUSANDS_OR_DECIMALS)]
    if perhaps.empty:
        return
    # Decimals that were rounded alike all have three, and none a zero at its end beside shorter ones.
    uneven = len(perhaps) == len(dotted) or perhaps.str.endswith("0").any()
    if uneven and _matches(cells, _FOUR_DIGITS).any():
        raise ValueError(
            f"column {name} holds {perhaps.iloc[0]} in row {perhaps.index[0] + 1}, and elsewhere numbers with more "
            "than three digits before the point. If this point is a thousands separator, delete it; otherwise write "
            "all numbers with three decimals"
        )
    if _matches(cells, _THOUSANDS_OR_DECIMALS).all():
        warn(
            f"column {name}: the point is read as a decimal point (first in row {dotted.index[0] + 1}); if it is a "
            "thousands separator, delete it",
            f" ({dotted.iloc[0]})",
        )


def require_no_unit(others: pd.Series, name: object) -> None:
    """Raises ValueError where all texts of a column are numbers with a unit, as 61.5 kg, and warns of few."""
    found = [_MEASURED.fullmatch(text) for text in others.unique()]
    if len(found) < 2 or not all(found) or len({match["unit"].lower() for match in found if match}) > 2:
        return
    cell = f"{shown(others.iloc[0])!r} in row {others.index[0] + 1}"
    if len(found) >= _MANY_NUMBERS:
        raise ValueError(f"column {name} holds numbers with a unit: {cell}; write the number alone, as in 61.5")
    warn(f"column {name} holds numbers with a unit, so each value is read as a category", f" ({cell})")


def require_no_text(found: pd.Series, others: pd.Series, name: object) -> None:
    """Raises ValueError where a few other texts stand in a column of many different numbers, and warns of few."""
    are_few = found.notna().sum() > len(others)
    if others.empty or not (are_few or found.nunique() > 2):
        return
    row, text = f"row {others.index[0] + 1}", repr(shown(others.iloc[0])[:40])
    if are_few and found.nunique() >= _MANY_NUMBERS:
        raise ValueError(
            f"column {name} holds numbers, but {row} holds {text}, which is not a number; correct or clear such "
            "cells, or write the numbers as words if they are categories"
        )
    warn(f"column {name} holds numbers, but text in {row}, so each value is read as a category", f" ({text})")


# ---- times -----------------------------------------------------------------------------------------------------------


def kind_of_times(cells: pd.Series) -> str:
    """What all of the texts are: clock times, dates or lengths of time; empty if they are not."""
    return next((kind for kind, pattern in _TIMES.items() if len(cells) and _matches(cells, pattern).all()), "")


def find_times(cells: pd.Series) -> pd.Series:
    """Return the texts that are dates, times or durations in any spelling, if at least half of the values are."""
    values = cells.unique()
    times = [text for text in values if is_time(text)]
    return cells[cells.isin(times if 2 * len(times) >= len(values) else [])]


def are_dates(numbers: pd.Series) -> bool:
    """Whether all numbers are days of 1900 to 2100, written as 20241231, or a spreadsheet's days of 2000 to 2030."""
    known = numbers.dropna().unique()
    if len(known) > 2 and ((known >= 36526) & (known <= 47848)).all():
        return True
    if not len(known) or not ((known >= 19000101) & (known <= 21001231) & (known % 1 == 0)).all():
        return False
    return bool(pd.to_datetime(known.astype("int64").astype("str"), format="%Y%m%d", errors="coerce").notna().all())


# ---- values and ids --------------------------------------------------------------------------------------------------


def folded(text: str) -> str:
    """What texts have in common that say the same: F and f, yes and "yes.", 1 and 1.0, non-smoker and Non smoker."""
    if _WHOLE.fullmatch(text):
        return _id(text)
    folded = " ".join(unicodedata.normalize("NFKC", text).casefold().strip("\"'").rstrip(".,;:").split())
    return re.sub(r"(?<=[^\W\d])[-_ ]+(?=[^\W\d])", " ", folded) or text


def one_spelling(cells: pd.Series, name: object) -> pd.Series:
    """The texts with the commonest spelling of each value in the place of all; warns of values that have several."""
    counts = _counts(cells)
    spellings: dict[str, list[str]] = {}
    for text in counts.index:
        spellings.setdefault(folded(text), []).append(text)
    several = [texts for texts in spellings.values() if len(texts) > 1]
    if several:
        listed = "; ".join(" = ".join(f"{shown(text)} ({counts[text]})" for text in texts) for texts in several)
        warn(f"column {name}: several spellings are merged into one value", f": {listed}")
    return cells.map({text: texts[0] for texts in spellings.values() for text in texts})


def ids(column: pd.Series, missing: pd.Series | None = None, source: str = "table") -> pd.Series:
    """The ids of a column, whole numbers in one spelling, so that 1 and 1.0 of two files are the same.

    A row whose id is `missing` or a code such as ######## gets an id of its own, which no other `source` has.
    Raises ValueError: an id is missing (or "?", by which many would be one person), is one number in two spellings (1
    and 01), or was cut short by a spreadsheet.
    """
    cells = texts(column)
    is_named = np.zeros(len(cells), dtype=bool) if missing is None else missing.to_numpy()
    codes = [text for text in cells[~is_named].unique() if is_code(text) and not _PLACEHOLDER.fullmatch(text)]
    if codes:
        count = cells.isin(codes).sum()
        warn(f"column {column.name}: {count} rows have no id, and count as one person each", f": {shown(codes[0])}")
    has_id = ~(is_named | cells.isin(codes))
    for name, count in list(find_suspects(cells[has_id & ~cells.isin(MISSING)]).items())[:3]:
        remedy = "if it means a missing id, list it under missing in the table's entry"
        warn(f"column {column.name}: {count} rows share one id and count as one person; {remedy}", f": {shown(name)}")
    cells = cells.where(has_id, f"no id in the {source}, row " + cells.index.astype("str"))
    cells = present(cells.rename(column.name), placeholders=True)
    short = are_cut_short(cells)
    if short.any():
        raise ValueError(
            f"column {column.name} has an id that a spreadsheet truncated (as 1.2E+11) in row {row_of(short)}; save "
            "ids as text"
        )
    each = cells.drop_duplicates()
    keys = each.map(_id)
    again = keys.duplicated()
    if again.any():
        row = again.index[again][0]
        first = keys.index[keys == keys[row]][0]
        raise ValueError(
            f"column {column.name}: the ids in row {row + 1} and row {first + 1} are the same number written "
            "differently (such as 01 and 1); write equal ids identically, or add a letter to ids that differ"
        )
    alike = each.map(folded).duplicated().sum()
    if alike:
        warn(f"column {column.name}: {alike} ids differ from others only in case or punctuation, and are not merged")
    return cells.map(_id)


def _id(text: str) -> str:
    whole = _WHOLE.fullmatch(text)
    return whole[1].replace("+", "") + whole[2] if whole else text


def are_padded(column: pd.Series) -> bool:
    """Whether whole numbers have zeros before them, as 007."""
    return bool(texts(column).str.fullmatch(r"0\d+").any())
