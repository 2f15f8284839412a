"""Apply the rules for a form's responses to a campaign of plain rows."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import replace

from quorum.inputs.readers import form_responses, ids, kit_rows, kit_sheets
from quorum.inputs.readers.reading import Reading, list_rows, quote
from quorum.inputs.readers.table import ForeignTable

_PRONOUN = re.compile(r"\b(?:s?he|hi[ms]|hers?)\b", re.IGNORECASE)


def keep_valid(table: ForeignTable, text: int, agent: int | None) -> ForeignTable:
    """Return the table without the rows that are unwanted or corrected. text, agent: the places of these columns."""
    is_assigned = kit_rows.is_assigned(table)
    if not is_assigned and not any(map(form_responses.may_mark, table.header)):
        return table
    rows = dict(zip(table.row_numbers, table.rows, strict=True))
    records = {number: dict(zip(table.header, row, strict=True)) for number, row in rows.items()}
    marks = {number: form_responses.explain_mark(record, [table.header[text]]) for number, record in records.items()}
    unwanted = {number: mark for number, mark in marks.items() if mark}
    if is_assigned:
        # Only numbered assignments are unique within a member's sheet, and a remark replaces no answer.
        assignments = {
            number: (form_responses.name_respondent(records[number], None if agent is None else row[agent]), request)
            for (number, row), request in zip(rows.items(), kit_sheets.list_requests(table), strict=True)
            if request[:1].isdecimal() and number not in unwanted and _is_answer(row[text])
        }
        unwanted |= dict.fromkeys(form_responses.find_corrected(assignments, records), form_responses.CORRECTED)
    note_unwanted(unwanted, table.reading)
    kept = [number for number in rows if number not in unwanted]
    return replace(table, rows=[rows[number] for number in kept], row_numbers=kept)


def note_unwanted(reasons: Mapping[int, str], reading: Reading) -> None:
    """Warn of the rows that are left out. reasons: by their numbers."""
    rows = defaultdict[str, list[int]](list)
    for number, reason in reasons.items():
        rows[reason].append(number)
    reading.unwanted += len(reasons)
    reading.warnings += [f"{list_rows(numbers)}: {reason}" for reason, numbers in rows.items()]


def unify_agents(agents: Sequence[object], reading: Reading) -> list[object]:
    """Return each row's contributor in the first of their spellings."""
    spellings = ids.unify_names(agent for agent in agents if isinstance(agent, str))
    if name := next((name for name, first in spellings.items() if name.strip() != first.strip()), ""):
        reading.warnings.append(
            f"the contributors {quote(spellings[name])} and {quote(name)} differ only in case or punctuation, and "
            "count as one person"
        )
    return [spellings[agent] if isinstance(agent, str) else agent for agent in agents]


def _is_answer(text: str) -> bool:
    return len(text.split()) >= kit_sheets.MIN_WORDS and bool(_PRONOUN.search(text))
