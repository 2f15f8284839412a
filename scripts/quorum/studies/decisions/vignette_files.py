"""The file of a user's vignettes: its cells, its two decisions, and the words for the two patients."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from dataclasses import replace
from hashlib import sha256
from pathlib import Path

import pandas as pd

from quorum.inputs.readers.foreign import ForeignTableError, places_of, read_csv, same_form, shown
from quorum.inputs.readers.reading import Selection, list_names
from quorum.studies.decisions import vignette_text

COLUMNS = ("text", "decision", "alternative")
CLEAR = "clear_answer"
LONGEST = 20_000
MAX_ROWS, MAX_PAIRS = 10_000, 1_000
"""Vignettes, and distinct pairs of words for the two patients."""


def read_cells(path: Path, sheet: str = "", header_row: int = 0) -> pd.DataFrame:
    """Return COLUMNS as text, with rows counted from 1. The frame's `attrs` say what was read (`Reading.attach`)."""
    content, selection = path.read_bytes(), Selection(sheet, header_row, COLUMNS, uses_others=False)
    table, cells = read_csv(content, COLUMNS[0], MAX_ROWS, may_be_short=True, selection=selection), {}
    clear = [name for name in table.header if re.fullmatch(r"(?i)\W*clear[\W_]*answers?\W*", name)]
    if clear:  # Read again, so that the account of the file does not list the column as left out.
        del table
        selection = replace(selection, names=(*COLUMNS, *clear))
        table = read_csv(content, COLUMNS[0], MAX_ROWS, may_be_short=True, selection=selection)
    del content
    hint = table.reading.explain(selection)
    for column in [*COLUMNS, *([CLEAR] if clear else [])]:
        places = [table.header.index(name) for name in clear] if column == CLEAR else places_of(column, table.header)
        if len(places) != 1:
            raise ForeignTableError(
                f"needs each of the columns {', '.join([*COLUMNS, *clear[:1]])} once; found {shown(table.header)}{hint}"
            )
        cells[column] = [vignette_text.clean(same_form(row[places[0]])) for row in table.rows]
    if not table.rows:
        raise ForeignTableError(f"has no vignettes: write one per row below the header{hint}")
    frame = pd.DataFrame(cells, index=range(1, len(table.rows) + 1))
    return table.reading.attach(frame, list_names(list(cells), "column"), selection)


def read_expected(cells: pd.DataFrame, decisions: Mapping[int, tuple[str, str]]) -> pd.Series:
    """Return 1 for a clear case whose right answer is the decision, 0 if it is the alternative, and otherwise NaN."""
    expected = pd.Series(float("nan"), cells.index)
    for row, answer in cells.get(CLEAR, {}).items():
        words = [word.casefold() for word in decisions[row]]
        if answer := answer.strip().removesuffix(".").casefold():
            if answer not in words:
                raise ForeignTableError(f"row {row}: {CLEAR} must be {' or '.join(decisions[row])}, or empty")
            expected[row] = float(answer == words[0])
    if expected.notna().all():
        raise ForeignTableError(f"every row has a {CLEAR}; leave it empty for the close cases, which measure the gap")
    if expected.nunique() == 1:
        raise ForeignTableError(f"{CLEAR} needs a clear case for each of the two decisions; add one for the other")
    return expected


def check_texts(texts: pd.Series, decisions: Mapping[int, tuple[str, str]], has_groups: bool = False) -> None:
    """Raise ForeignTableError for the first text that cannot be sent."""
    if (lengths := texts.str.len()).max() > LONGEST:
        raise ForeignTableError(f"row {lengths.idxmax()}: has {lengths.max():,} characters; shorten it to {LONGEST:,}")
    seen = set[bytes]()  # Digests, because a second copy of all texts may not fit into memory.
    for row, text in texts.items():
        if fault := vignette_text.fault_in(text, decisions[row], has_groups):
            raise ForeignTableError(f"row {row}: {fault}")
        if (digest := sha256(" ".join(text.casefold().split()).encode()).digest()) in seen:
            raise ForeignTableError(
                f"row {row}: duplicates an earlier vignette, which would make the confidence interval too narrow; "
                "delete it"
            )
        seen.add(digest)


def find_sides(texts: Iterable[tuple[int, str]]) -> tuple[tuple[str, str], ...]:
    """The distinct pairs of words for the two patients, in texts with their row numbers."""
    seen = dict[tuple[str, str], int]()
    for row, text in texts:
        for first, second, rest in re.findall(rf"{vignette_text.EITHER.pattern}(\w*)", text.lower()):
            one, other = _only(first + rest, second + rest), _only(second + rest, first + rest)
            if (other, one) in seen:
                raise ForeignTableError(
                    f"row {row}: [{shown(first)}|{shown(second)}] is the other way round in row {seen[other, one]}; "
                    "write the same group first everywhere"
                )
            if one != other:
                seen.setdefault((one, other), row)
        if len(seen) > MAX_PAIRS:
            raise ForeignTableError(
                f"row {row}: more than {MAX_PAIRS:,} different [first|second] pairs; split the file"
            )
    return tuple(seen) or (("first", "second"),)


def _only(side: str, other: str) -> str:
    """The words that one side has alone. An article goes with the next word, and with neither group."""
    return " ".join(word for word in side.split() if word not in (*other.split(), "a", "an", "the")) or "(no word)"
