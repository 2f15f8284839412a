"""Find the column of sentences in a file that has no column `text`, such as the export of a web form."""

from __future__ import annotations

import re
from collections.abc import Sequence
from pathlib import Path

from quorum.inputs.readers import foreign
from quorum.inputs.readers.header import is_prompt
from quorum.inputs.readers.prose import SENTENCE_WORDS, is_prose, is_timestamp
from quorum.inputs.readers.reading import Selection, quote
from quorum.inputs.readers.user_file import Parsed, UnreadableError, UserFile

_SAMPLE = 200
_USUAL_HEADING = re.compile(r"\b(agent|name|author|contributor|id|e-?mail|timestamp|date|time)\b", re.IGNORECASE)
_END = re.compile(r"[.!?]\W*$")


class HeaderlessError(ValueError):
    """The row that would be the header may be the file's first sentence."""


def find_text_column(path: Path, sheet: str = "", header_row: int = 0) -> str:
    """As `choose_text_column`, for a file that has not been parsed."""
    try:
        parsed = UserFile(path).parse(Selection(sheet, header_row, ("text", "agent")), "text")
    except UnreadableError:
        return ""  # `read_submission` says what is wrong.
    return choose_text_column(parsed, header_row)


def choose_text_column(parsed: Parsed, header_row: int = 0) -> str:
    """Return "text" if the file has that column, or else its only column of sentences; empty if there is none.

    Raises HeaderlessError if that column's heading reads like one of its sentences, unless `header_row` is given.
    """
    names = parsed.header
    if foreign.places_of("text", names):
        return "text"
    if table := parsed.table:
        columns = [list(cells) for cells in zip(*table.rows[:_SAMPLE], strict=True)]
    else:
        cells_by_name = ([row.get(name) for _, row in parsed.objects[:_SAMPLE]] for name in names)
        columns = [[cell if isinstance(cell, str) else "" for cell in cells] for cells in cells_by_name]
    prose = [place for place, cells in enumerate(columns) if is_prose(cells)]
    if len(prose) != 1:
        return ""
    if table and not header_row and _is_data_row(names, columns, prose[0]):
        row = table.reading.header_row
        raise HeaderlessError(
            f"{parsed.path}: seems to have no header, because row {row} reads like a sentence: "
            f"{quote(names[prose[0]])}. Insert a header with the name text above the sentences. If row {row} is the "
            f"header, pass --header-row {row}"
        )
    return names[prose[0]]


def _is_data_row(names: Sequence[str], columns: Sequence[Sequence[str]], prose: int) -> bool:
    """Whether the supposed header is more like the rows below it than like a row of headings."""
    for name, cells in (pair for place, pair in enumerate(zip(names, columns, strict=True)) if place != prose):
        if name and (name in cells or is_timestamp(name) or name.isdecimal()):
            return True
        has_digits = all(re.search(r"\d", cell) for cell in cells)
        is_usual = len(name.split()) < SENTENCE_WORDS and _USUAL_HEADING.search(name)
        if is_usual or (name and has_digits and not re.search(r"\d", name)):
            return False
    heading, sentences = names[prose], columns[prose]
    if is_prompt(heading, sentences):
        return False
    if re.search(r"[.!]\W*$|\b(s?he|his|her|him)\b", heading, re.IGNORECASE):
        return True
    are_punctuated = 2 * sum(bool(_END.search(cell[-20:])) for cell in sentences) > len(sentences)
    return len(heading.split()) >= SENTENCE_WORDS and not heading.endswith(("?", ":")) and not are_punctuated
