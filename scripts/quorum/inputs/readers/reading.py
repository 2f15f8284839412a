"""What to read of a user's file, and the account of what was read and what was left out."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from quorum.storage.plain import escaped

if TYPE_CHECKING:
    import pandas as pd

_LISTED, _NAME_CHARACTERS = 4, 40


@dataclass(frozen=True)
class Selection:
    """The user's choice of a sheet and of the header's row. Empty and 0 leave the choice to the reader.
    Formats without sheets or without a header ignore them.

    names: the columns that the header is expected to have. uses_others: whether further columns are used too, apart
    from those that are `dropped`. has_flags: whether a command has flags for the choices, beside configuration keys.
    fixed: the choices (sheet, header_row) that the user has no option for. file_name: given where the quotation marks
    around a text matter, since only its name shows that a file of one column is tab-separated.
    is_campaign: see `read_submission`.
    """

    sheet: str = ""
    header_row: int = 0
    names: Sequence[str] = ()
    uses_others: bool = True
    dropped: Sequence[str] = ()
    has_flags: bool = True
    fixed: Sequence[str] = ()
    file_name: str = ""
    is_campaign: bool = False

    def name_option(self, key: str) -> str:
        """Return how the user sets `sheet` or `header_row`."""
        if key in self.fixed:
            return f"a copy of the file that {'has only that sheet' if key == 'sheet' else 'begins with that row'}"
        return f"--{key.replace('_', '-')} (key: {key})" if self.has_flags else f"the key {key}"


@dataclass
class Reading:
    """The account of one file. left_out and remarks are phrases; warnings are sentences with a remedy.

    marks, is_assigned, assignments, optional: see `read_submission`. unwanted: the responses that were left out.
    """

    sheet: str = ""
    other_sheets: list[str] = field(default_factory=list)
    header_row: int = 0
    left_out: list[str] = field(default_factory=list)
    remarks: list[str] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)
    marks: Sequence[object] = ()
    is_assigned: bool = False
    assignments: Sequence[str] = ()
    requests: Sequence[str] = ()
    margins: Sequence[bool] = ()
    optional: Sequence[object] = ()
    unwanted: int = 0

    def describe(self, columns: str) -> list[str]:
        """Return a line on what was read, with this phrase on the columns, and one on what was left out."""
        parts = [f"sheet {quote(self.sheet)}"] if self.sheet else []
        parts += [f"header in row {self.header_row}"] if self.header_row else []
        left_out = [f"Left out: {'; '.join(self.left_out)}."] if self.left_out else []
        return [f"Read: {'; '.join([', '.join([*parts, columns]), *self.remarks])}.", *left_out]

    def explain(self, selection: Selection) -> str:
        """Return the sentences that follow an error, in case that the wrong sheet or row was read."""
        option = selection.name_option("header_row")
        row = f". Row {self.header_row} was read as the header; choose another with {option}"
        return self._explain_sheet(selection) + (row if self.header_row else "")

    def _explain_sheet(self, selection: Selection) -> str:
        if not self.other_sheets:
            return ""
        return (
            f". The sheet {quote(self.sheet)} was read, and the workbook also has {list_names(self.other_sheets)}; "
            f"choose with {selection.name_option('sheet')}"
        )

    def attach(self, frame: pd.DataFrame, columns: str, selection: Selection) -> pd.DataFrame:
        """Return the frame with this account in its `attrs`, as plain text so that the frame can still be stored.

        read and warnings are lines. hint follows an error about the columns, and row_hint one about a row.
        """
        counting = f". Rows are counted from 1 below the header, which is row {self.header_row} of the file"
        frame.attrs |= {"read": self.describe(columns), "warnings": self.warnings, "hint": self.explain(selection)}
        frame.attrs["row_hint"] = (counting if self.header_row else "") + self._explain_sheet(selection)
        return frame


def quote(name: str) -> str:
    """Return the name of a sheet or column in quotation marks, shortened and with control characters escaped."""
    return f'"{escaped(name if len(name) <= _NAME_CHARACTERS else name[: _NAME_CHARACTERS - 3] + "...")}"'


def list_names(names: Sequence[str], noun: str = "") -> str:
    """Return a phrase such as: columns "a", "b" and 3 more."""
    return _join([quote(name) for name in names[:_LISTED]], len(names) - _LISTED, noun, len(names))


def list_rows(numbers: Iterable[int]) -> str:
    """Return a phrase such as: rows 1 to 3 and 7."""
    runs: list[list[int]] = []
    for number in sorted(set(map(int, numbers))):
        if runs and runs[-1][-1] == number - 1:
            runs[-1].append(number)
        else:
            runs.append([number])
    spans = [f"{run[0]} to {run[-1]}" if len(run) > 1 else str(run[0]) for run in runs[:_LISTED]]
    return _join(spans, sum(map(len, runs[_LISTED:])), "row", sum(map(len, runs)))


def _join(parts: list[str], more: int, noun: str, count: int) -> str:
    *others, last = [*parts, f"{more:,} more"] if more > 0 else parts
    listed = f"{', '.join(others)} and {last}" if others else last
    return f"{noun}{'s' * (count > 1)} {listed}" if noun else listed
