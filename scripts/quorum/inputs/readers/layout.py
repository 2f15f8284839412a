"""How a program wrote a CSV file: what separates its columns, which cells it omits, how it spells numbers."""

from __future__ import annotations

import csv
import io
import re
from collections.abc import Sequence
from itertools import islice

from quorum.inputs.readers.header import SAMPLE_ROWS, find_header, fold

SEPARATORS = {"\t": "tab", "|": "vertical bar", ";": "semicolon", ",": "comma"}
OPTIONS, DECIMALS = "ticked options", "decimal numbers"
_SAMPLE = 1_000_000
_FITTING = 0.3
"""Least share of the records that are as wide as the header: Excel leaves out separators at the end of later rows."""
_SAME_WIDTH = 3
_OPTIONS = re.compile(r"(\d|[1-9]\d)(?:,(\d|[1-9]\d))?")

_DIGIT = re.compile(r"\d")
_WITH_COMMA = re.compile(r"[+-]?(?:\d{1,3}(?:[.\s]\d{3})+|\d*)(?:,\d+)?")
_ONLY_DECIMALS = re.compile(r"[+-]?(?:\d*,(?:\d\d?|\d{4,})|0?,\d+|[\d.\s]+[.\s]\d{3},\d+)")
_WITH_POINT = re.compile(r"[+-]?\d*\.(?:\d\d?|\d{4,})")


def layout(text: str, names: Sequence[str] = (), told: str = "", header: int | None = None) -> tuple[str, list[int]]:
    """What separates the columns of a CSV file, and the records that may be its header (see `find_header`).

    The separator is the one that parts the rows as it parts the header. names: those that the header is expected to
    have. told: the separator, if the file itself names it. header: the index of that record, if the user names it.
    """
    sample = text[:_SAMPLE]
    best: tuple[float, ...] = ()
    found = ",", [0]
    for separator in told or SEPARATORS:
        if separator not in sample and separator != "," and not told:
            continue
        reader = csv.reader(io.StringIO(sample, newline=""), delimiter=separator)
        records = list(islice(reader, SAMPLE_ROWS + min(header or 0, _SAMPLE)))
        headers = find_header(records, names) if header is None else [header]
        above = headers[0]
        widths = [len(record) for record in records[above:] if any(map(str.strip, record))]
        share = widths.count(widths[0]) / len(widths) if widths else 0.0
        if len(widths) > 2 and set(widths[1:]) == {widths[0] + 1}:  # R's row names have no heading.
            share = _FITTING
        fits = bool(widths) and widths[0] > 1 and share >= _FITTING
        named = len({fold(cell) for record in records[above : above + 1] for cell in record} & set(map(fold, names)))
        titles = sum(any(map(str.strip, record)) for record in records[:above])
        # Prose and decimals have commas, so the other separators go before them, but for a file of one column.
        rank = (named, fits, *((-titles, share, widths[0]) if fits else (0, 0, 0)), (separator != ",") == fits)
        if rank > best:
            best, found = rank, (separator, headers)
    return found


def has_row_names(rows: list[list[str]], text: str, separator: str, has_prose: bool) -> bool:
    """Whether every row begins with a name that the header has no field for, as R's write.table saves it.

    An unquoted comma in every row gives the same widths, so the header and the names must be quoted, as R does by
    default. Unless the file `has_prose`, names that count up or are followed by a tab will do too.
    """
    header, *below = rows
    if len(below) < 2 or len(header) < 2 or any(len(row) != len(header) + 1 for row in below):
        return False
    names = [row[0] for row in below]
    if len(set(names)) < len(names) or not any(row[-1].strip() for row in below):
        return False
    counts_up = all(name == str(number) for number, name in enumerate(names, start=1))
    sample = f"\n{text[:_SAMPLE]}"
    are_quoted = all(f'\n"{name}"{separator}' in sample for name in [header[0], *names[:3]])
    return are_quoted or (not has_prose and (counts_up or separator == "\t"))


def fill_up(rows: list[list[str]], width: int, may_be_short: bool = False, column: str = "", text: str = "") -> None:
    """Puts the empty cells back that Excel leaves out at the end of rows, for 16 rows or more at a time.

    A row that is shorter than its neighbours stays: it may have lost a cell in its middle, or have a line break.
    Exceptions are all rows if they `may_be_short`, and a whole sentence alone if `column` is the first one. It must be
    quoted in `text`, or else not be followed by a full row, whose first half it might be.
    """
    has_text_first = bool(column) and fold(rows[0][0]) == fold(column)
    quoted = set(re.findall(r'(?m)^"((?:[^"]|"")*)"\r?$', text)) if has_text_first else set()
    for row, following in zip(rows, [*rows[1:], []], strict=True):
        is_alone = has_text_first and len(row) == 1
        is_sentence = is_alone and len(following) < width and re.fullmatch(r"(?s)\W*[^\Wa-z].*[.!?]\W*", row[0])
        if may_be_short or is_sentence or (is_alone and row[0].replace('"', '""') in quoted):
            row.extend([""] * (width - len(row)))
    start = 0
    while start < len(rows):
        end = start + 1
        while end < len(rows) and len(rows[end]) == len(rows[start]):
            end += 1
        if 1 < len(rows[start]) < width and end - start >= _SAME_WIDTH:
            for row in rows[start:end]:
                row.extend([""] * (width - len(row)))
        start = end


def write_points(rows: list[list[str]]) -> dict[int, str]:
    """Writes the numbers of a file as in 1234.5 whose columns hold them as in 1.234,5 or 1 234,5.

    A comma before one, two or more than three digits parts decimals, and the whole file is taken to be written alike.
    Where another column has decimals after a point, a point before three digits may part decimals too, and stays.
    Returns, by place, how each column was read whose cells could also be two ticked options of a survey, as in "1,3".
    Such a column says nothing about the others.
    """
    if not rows:
        return {}
    columns, pointed = [], False
    for place in range(len(rows[0])):
        cells = {row[place].strip() for row in rows}
        numbers = {cell for cell in cells if _DIGIT.search(cell)}
        if numbers and all(map(_WITH_COMMA.fullmatch, numbers)):
            columns.append((place, numbers))
        pointed |= any(map(_WITH_POINT.fullmatch, numbers))
    doubtful = {place: reading for place, numbers in columns if (reading := _read_as_options(numbers))}
    certain = {place for place, numbers in columns if any(map(_ONLY_DECIMALS.fullmatch, numbers))}
    for place, numbers in columns:
        if place in certain or (certain - doubtful.keys() and not pointed):
            mark = " and " if doubtful.get(place) == OPTIONS else "."
            spelt = {cell: re.sub(r"[.\s]", "", cell).replace(",", mark) for cell in numbers}
            for row in rows:
                row[place] = spelt.get(row[place].strip(), row[place])
    return doubtful


def _read_as_options(cells: set[str]) -> str:
    """Return OPTIONS or DECIMALS for cells that could be either, and an empty string if they can only be numbers."""
    found = [_OPTIONS.fullmatch(cell) for cell in cells]
    ticked = [(int(match[1]), int(match[2])) for match in found if match and match[2]]
    if not (all(found) and ticked):
        return ""
    occur_alone = all(str(option) in cells for pair in ticked for option in pair)
    if not (occur_alone or all(first < second for first, second in ticked)):
        return ""
    # Halves are more likely decimals. Decimals have no zero at their end unless all have as many digits.
    is_uneven = any(second % 10 == 0 for _, second in ticked) and any(second < 10 for _, second in ticked)
    return OPTIONS if is_uneven or (occur_alone and any(second != 5 for _, second in ticked)) else DECIMALS
