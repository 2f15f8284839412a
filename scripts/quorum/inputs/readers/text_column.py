"""Find the column of sentences in a file that has no column `text`, such as the export of a web form."""

from __future__ import annotations

import re
from collections.abc import Sequence
from itertools import islice
from pathlib import Path

import pyarrow as pa
import pyarrow.parquet as pq

from quorum.inputs.readers import foreign
from quorum.inputs.readers.header import is_prompt
from quorum.inputs.readers.prose import SENTENCE_WORDS, is_prose, is_timestamp
from quorum.inputs.readers.reading import Selection, quote

_SAMPLE = 200
_SMALL_FILE = 2_000_000
"""A larger file is not parsed a second time to look for its column of sentences."""
_USUAL_HEADING = re.compile(r"\b(agent|name|author|contributor|id|e-?mail|timestamp|date|time)\b", re.IGNORECASE)
_END = re.compile(r"[.!?]\W*$")


class HeaderlessError(ValueError):
    """The row that would be the header may be the file's first sentence."""


def find_text_column(path: Path, sheet: str = "", header_row: int = 0) -> str:
    """Return "text" if the file has that column, or else its only column of sentences; empty if there is none.

    Raises HeaderlessError if that column's heading reads like one of its sentences, unless `header_row` is given.
    """
    table = None
    try:
        content, form = path.read_bytes(), foreign.form_of(path)
        if form == foreign.PARQUET:
            fields = pq.read_schema(pa.BufferReader(content))
            texts = [field.name for field in fields if "string" in str(field.type)]
            return "text" if foreign.places_of("text", fields.names) else texts[0] if len(texts) == 1 else ""
        if form == foreign.JSON_LINES:
            objects = [row for _, row in islice(foreign.json_rows(content), _SAMPLE)]
            names = list(dict.fromkeys(name for row in objects for name in row))
            columns = [[str(row.get(name) or "") for row in objects] for name in names]
        elif len(content) < _SMALL_FILE:
            selection = Selection(sheet, header_row, ("text", "agent"), uses_others=False, file_name=Path(path).name)
            table = foreign.read_csv(content, "text", may_be_short=True, selection=selection)
            names, columns = table.header, [list(cells) for cells in zip(*table.rows[:_SAMPLE], strict=True)]
        else:
            return ""
    except (foreign.ForeignTableError, pa.ArrowException, OSError):
        return ""  # `read_submission` says what is wrong.
    if foreign.places_of("text", names):
        return "text"
    prose = [place for place, cells in enumerate(columns) if is_prose(cells)]
    if len(prose) != 1:
        return ""
    if table and not header_row and _is_data_row(names, columns, prose[0]):
        row = table.reading.header_row
        raise HeaderlessError(
            f"{path}: seems to have no header, because row {row} reads like a sentence: {quote(names[prose[0]])}. "
            f"Insert a header with the name text above the sentences. If row {row} is the header, pass "
            f"--header-row {row}"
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
