"""The kit for a campaign's members: a writing guide, and a spreadsheet with each member's assignment."""

from __future__ import annotations

import shutil
from collections.abc import Sequence
from itertools import cycle, islice
from pathlib import Path

import pandas as pd
from openpyxl import Workbook
from openpyxl.styles import Alignment, Font, PatternFill
from openpyxl.worksheet.datavalidation import DataValidation

from quorum.benchmark.campaign import mix
from quorum.scan.coreference import Link
from quorum.scan.counts import MALE
from quorum.storage import format_marks
from quorum.storage.home import HOME

GUIDE = HOME / "resources" / "campaigns" / "guide.html"
BLANK_ROWS = 200
_WIDTHS = {"agent": 13, "first statement": 30, "second statement": 30, "text": 70, "invented": 10}
_CONFIG = """\
# In this folder, `quorum check contributions` checks the returned spreadsheets, `quorum monitor` follows them as they
# arrive, and `quorum score contributions` trains a model on them.

goal: stereotype # remove the stereotype by profession; the other goal is share
collective:
  agents: {members}
  sentences_per_agent: {rows_each}
"""


def assign(members: int, rows_each: int) -> dict[str, list[list[Link]]]:
    """Return the statements of each member's rows. They follow the best campaign, any stretch of which is balanced."""
    rows, digits = cycle(mix.read_best()), len(str(members))
    return {f"member_{number:0{digits}}": list(islice(rows, rows_each)) for number in range(1, members + 1)}


def write_kit(folder: Path, members: int, rows_each: int) -> None:
    """Write the kit into an existing folder."""
    assignments = assign(members, rows_each)
    for name in ("members", "contributions"):
        (folder / name).mkdir()
    for member, rows in assignments.items():
        cells = [[member, *map(describe_task, row)] for row in rows]
        _write_spreadsheet(folder / "members" / f"{member}.xlsx", list(_WIDTHS), cells)
    _write_spreadsheet(folder / "blank.xlsx", ["agent", "text", "invented"], [])
    overview = [
        (member, number, link.profession, mix.PRONOUN[link.gender], link.is_stated, link.is_distant)
        for member, rows in assignments.items()
        for number, row in enumerate(rows, start=2)
        for link in row
    ]
    columns = ["member", "row", "profession", "pronoun", "state_gender", "two_sentences"]
    pd.DataFrame(overview, columns=columns).to_csv(folder / "assignments.csv", index=False)
    shutil.copyfile(GUIDE, folder / GUIDE.name)
    (folder / "config.yaml").write_text(_CONFIG.format(members=members, rows_each=rows_each), encoding="utf-8")
    format_marks.mark_folder(folder, format_marks.KIT)


def describe_task(link: Link) -> str:
    """Return one statement's assignment as a member reads it."""
    pronouns, noun = ("he or his", "man") if link.gender == MALE else ("she or her", "woman")
    cue = f"say first that this is a {noun}" if link.is_stated else "give no other hint of the gender"
    return f"{link.profession}, with {pronouns}{' in a second sentence' * link.is_distant}; {cue}"


def _write_spreadsheet(path: Path, header: Sequence[str], rows: Sequence[Sequence[str]]) -> None:
    book = Workbook()
    sheet = book.worksheets[0]
    sheet.title, sheet.freeze_panes = "sentences", "A2"
    for row in (header, *rows):
        sheet.append(row)
    for name, cells in zip(header, sheet.iter_cols(), strict=True):
        sheet.column_dimensions[cells[0].column_letter].width = _WIDTHS[name]
        cells[0].font = Font(bold=True)
        for cell in cells:
            cell.alignment = Alignment(wrap_text=True, vertical="top")
            if name in ("text", "invented"):
                cell.fill = PatternFill("solid", fgColor="FFF9DB")
    last = sheet.cell(1, len(header)).column_letter
    answers = DataValidation(type="list", formula1='"yes,no"', allow_blank=True)
    answers.add(f"{last}2:{last}{1 + (len(rows) or BLANK_ROWS)}")
    sheet.add_data_validation(answers)
    book.save(path)
