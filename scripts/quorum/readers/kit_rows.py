"""The rows of a kit's spreadsheet, in which a member may have typed into the wrong cell."""

from __future__ import annotations

import re
from collections.abc import Sequence

from quorum.readers.names import places_of
from quorum.readers.reading import list_names, list_rows
from quorum.readers.table import ForeignTable

TASKS, INVENTED = ("first statement", "second statement"), "invented"
_ASSIGNMENT = re.compile(
    r"[\w ]+, with (?:he or his|she or her)(?: in a second sentence)?; "
    r"(?:say[\w ,]*? is a (?:wo)?man|give no[\w ]*gender)\.?"
)
_MIN_WORDS = 3


def is_assigned(table: ForeignTable) -> bool:
    """Whether the table has the columns of a member's assignment."""
    return all(places_of(name, table.header) for name in TASKS)


def collect_texts(table: ForeignTable, text: int, agent: int | None) -> list[str]:
    """Return each row's text. If that cell is empty, the sentences in its other cells count, with a warning."""
    texts, strays = [], {True: dict[int, list[str]](), False: dict[int, list[str]]()}
    for number, row in zip(table.row_numbers, table.rows, strict=True):
        cells = [(name, _ASSIGNMENT.sub("", cell).strip()) for name, cell in _list_others(table, row, (text, agent))]
        cells = [(name, cell) for name, cell in cells if len(cell.split()) >= _MIN_WORDS]
        if cells:
            strays[not row[text].strip()][number] = [name or "without a heading" for name, _ in cells]
        texts.append(row[text] if row[text].strip() else "\n".join(cell for _, cell in cells))
    for is_read, found in strays.items():
        if found:
            columns = list_names(list(dict.fromkeys(name for names in found.values() for name in names)), "column")
            fate = "They are read in place of the empty text" if is_read else "They are left out; move them to text"
            table.reading.warnings.append(f"sentences stand in the {columns} ({list_rows(found)}). {fate}")
    return texts


def _list_others(table: ForeignTable, row: Sequence[str], used: Sequence[int | None]) -> list[tuple[str, str]]:
    return [pair for place, pair in enumerate(zip(table.header, row, strict=True)) if place not in used]
