"""The rows of a kit's spreadsheet, in which a member may have typed into the wrong cell."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import replace

from quorum.inputs.readers import kit_sheets
from quorum.inputs.readers.kit_sheets import ASSIGNMENT as ASSIGNMENT
from quorum.inputs.readers.kit_sheets import INVENTED as INVENTED
from quorum.inputs.readers.kit_sheets import TASKS as TASKS
from quorum.inputs.readers.names import places_of
from quorum.inputs.readers.reading import list_names, list_rows
from quorum.inputs.readers.table import ForeignTable


def is_assigned(table: ForeignTable) -> bool:
    """Whether the table has the columns of a member's assignment."""
    return all(places_of(name, table.header) for name in TASKS)


def identify_assignments(table: ForeignTable) -> list[str]:
    """Return for each row what tells its assignment from the member's others, or "" if that was typed over."""
    places, found = [places_of(name, table.header)[0] for name in TASKS], []
    for row in table.rows:
        cells = [" ".join(row[place].split()) for place in places]
        numbered, earlier = (
            re.match(kit_sheets.NUMBERED, cells[0]),
            [re.match(kit_sheets.OF_TWO_PEOPLE, cell) for cell in cells],
        )
        found.append(numbered[1] if numbered else "|".join(own[0] for own in earlier if own) * all(earlier))
    return found


def number_rows(assignments: Sequence[str]) -> list[int]:
    """Return each row's place, from 1, in the spreadsheet as it was handed out. The row may have moved since.

    In a file with moved rows, one without a numbered assignment gets a place beyond those of any kit.
    """
    own = {
        at: int(key)
        for at, key in enumerate(assignments, start=1)
        if key.isdecimal() and len(key) <= kit_sheets.MAX_DIGITS
    }
    is_moved = any(at != number for at, number in own.items()) and len(set(own.values())) == len(own)
    return [own.get(at, 10**kit_sheets.MAX_DIGITS + at) if is_moved else at for at in range(1, len(assignments) + 1)]


def drop_unused(table: ForeignTable, mark: int) -> ForeignTable:
    """Return the table without rows that have only the mark invented, which an unticked checkbox gives every row."""
    kept = [at for at, row in enumerate(table.rows) if any(map(str.strip, (*row[:mark], *row[mark + 1 :])))]
    return replace(table, rows=[table.rows[at] for at in kept], row_numbers=[table.row_numbers[at] for at in kept])


def collect_texts(table: ForeignTable, text: int, agent: int | None) -> list[str]:
    """Return each row's text. If that cell is empty, the sentences in its other cells count, with a warning."""
    texts, strays = [], {True: dict[int, list[str]](), False: dict[int, list[str]]()}
    for number, row in zip(table.row_numbers, table.rows, strict=True):
        cells = [
            (name, kit_sheets.ASSIGNMENT_PATTERN.sub("", cell).strip())
            for name, cell in _list_others(table, row, (text, agent))
        ]
        cells = [(name, cell) for name, cell in cells if len(cell.split()) >= kit_sheets.MIN_WORDS]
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
