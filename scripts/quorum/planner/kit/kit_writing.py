"""The kit for a campaign's members: a writing guide, and a spreadsheet with each member's assignment."""

from __future__ import annotations

import html
import io
import json
import re
import shutil
from collections import Counter
from collections.abc import Mapping, Sequence
from itertools import cycle, groupby, islice
from pathlib import Path

import pandas as pd
import yaml
from openpyxl import Workbook
from openpyxl.styles import Alignment, Font, PatternFill
from openpyxl.worksheet.datavalidation import DataValidation

from quorum.planner.kit import assigned, cast_reading, chat_guide, chat_kit, cues, kit_state, mix, task_titles
from quorum.statistics.score import result_files
from quorum.storage import files, format_marks
from quorum.storage.home import HOME
from quorum.tools.compose import cast_changes, casting
from quorum.tools.scan.coreference import Link
from quorum.tools.scan.counts import FEMALE, MALE
from quorum.workflow.chain import best_results, stored_kit
from quorum.workflow.chain.best_results import Evidence
from quorum.world.task import PROFESSIONS, SETTINGS, WORDINGS, lookup
from quorum.world.task.definition import PLACEHOLDER, Task, fill

GUIDE = HOME / "resources" / "campaigns" / "guide.html"
BLANK_ROWS = 200
_WIDTHS = {"agent": 13, "first statement": 42, "second statement": 42, "text": 60, "invented": 10}
_CHAT_WIDTHS = {"assignment": 48, "request": 42, "answer": 60}
_CHAT_COLUMNS = ("agent", *_CHAT_WIDTHS, "invented")
_CUES = {
    "": "Mention {a}, with no word that shows whether this is a man or a woman.",
    cues.RELATIVE: "Mention {a} who is somebody's "
    "[brother, father, son, uncle or husband|sister, mother, daughter, aunt or wife].",
    cues.NOUN: "Mention {a}, and call this person a [man, a guy or a gentleman|woman or a lady].",
    cues.ADJECTIVE: "Mention {a}, and describe this person with the word [male|female].",
    cues.NAME: "Mention {a}, and make up a [man's|woman's] first name for this person.",
    cues.HONORIFIC: "Mention {a}, and call this person [Mr|Ms or Mrs] with a made-up surname.",
    cues.PRONOUN: "Begin with a few words such as “When [he|she] arrived”, and then mention that person as {a}.",
}
"""`readers.kit_rows` recognises these sentences. Brackets hold the words for a man and for a woman."""
_HINT = "A few sentences about one person, in English. Make them up, with no real names, places, dates or illnesses."
_HINTS = {
    "text": _HINT,
    "request": "About 10 words that ask for the occasion and name the job. Leave out the name and the gender.",
    "answer": "About 25 words with the one character, the job and the pronouns. Make everything up.",
}
_CONFIG = """\
# In this folder, `quorum check contributions` checks the returned spreadsheets, `quorum monitor` follows them as they
# arrive, and `quorum score contributions` trains a model on them.

goal: stereotype # remove the stereotype by profession; the other goal is share
collective:
  agents: {members}
  sentences_per_agent: {rows_each}
"""


def assign(evidence: Evidence, members: int, rows_each: int) -> dict[str, list[list[Link]]]:
    """Return the one statement of each member's rows. They follow the best campaign, with he and she in turn."""
    links = assigned.list_statements(evidence)
    by_gender = [[link for link in links if link.gender == gender] for gender in mix.PRONOUN]
    spread = sorted(
        (place / len(own), side, link) for side, own in enumerate(by_gender) for place, link in enumerate(own)
    )
    rows, digits = cycle([link] for *_, link in spread), len(str(members))
    return {f"member_{number:0{digits}}": list(islice(rows, rows_each)) for number in range(1, members + 1)}


def count_needed(evidence: Evidence) -> int:
    """Return the rows of a complete campaign, which is the size that was scored."""
    if evidence.has_chats:
        return cast_changes.count_chats(cast_reading.find_model(evidence).cast)
    return evidence.count_needed()


def divide(rows: int, members: int, first: int = 1) -> dict[str, int]:
    """Return the rows of each member who has any. first: the number in the first sheet's name."""
    each, remainder = divmod(rows, members)
    digits = len(str(first + members - 1))
    return {
        f"member_{first + place:0{digits}}": each + 1 if place < remainder else each
        for place in range(min(members, rows))
    }


def write_kit(evidence: Evidence, folder: Path, members: int, rows_each: int, send_to: str = "") -> dict[str, int]:
    """Write the kit into an existing folder, and return the number of rows that each member is asked for."""
    for name in ("members", "contributions"):
        (folder / name).mkdir()
    shares = divide(min(count_needed(evidence), members * rows_each), members)
    (_write_for_chats if evidence.has_chats else _write_for_texts)(evidence, folder, shares, send_to)
    place = evidence.task.name if lookup.is_shipped(evidence.task) else _copy_task(evidence.task, folder)
    config = _CONFIG.format(members=len(shares), rows_each=max(shares.values()))
    config += f"stereotypes:\n  task: {json.dumps(place, ensure_ascii=False)}\n"
    if followed := evidence.result or evidence.smallest:  # It may come from the folder in which the kit is made.
        result_files.write(followed, folder / best_results.IN_KIT)
        if evidence.smallest and evidence.smallest is not followed:
            result_files.write(evidence.smallest, folder / best_results.SIZE_IN_KIT)
    (folder / "config.yaml").write_text(config, encoding="utf-8")
    format_marks.mark_folder(folder, format_marks.KIT)
    return shares


def write_chat_sheets(folder: Path, task: Task, assignments: Sequence[chat_kit.Assignment], send_to: str) -> None:
    """Write one round of a kit of chats: the guide, the overview, and the sheets in the existing folder members."""
    for member, chats in groupby(assignments, key=lambda chat: chat.member):
        cells = [[member, chat.describe()] for chat in chats]
        _write_spreadsheet(folder / "members" / f"{member}.xlsx", _CHAT_COLUMNS, cells)
    chat_kit.tabulate(assignments).to_csv(folder / stored_kit.ASSIGNMENTS, index=False)
    shares = Counter(chat.member for chat in assignments).values()
    (folder / GUIDE.name).write_text(chat_guide.render(task, shares, send_to), encoding="utf-8")


def _write_for_chats(evidence: Evidence, folder: Path, shares: Mapping[str, int], send_to: str) -> None:
    model = cast_reading.find_model(evidence)
    cast = model.cast
    roles = casting.list_roles(evidence.task, cast)
    # A complete kit keeps the campaign's order, so that each sheet has the characters of one of its contributors.
    is_same = sum(shares.values()) == len(roles) and Counter(model.roles) == Counter(roles)
    assignments = chat_kit.assign(model.roles if is_same else roles, cast, shares)
    write_chat_sheets(folder, evidence.task, assignments, send_to)
    _write_spreadsheet(folder / "blank.xlsx", [name for name in _CHAT_COLUMNS if name != "assignment"], [])
    kit_state.write(kit_state.KitState(cast, send_to, 1, len(shares), len(assignments)), folder)


def _write_for_texts(evidence: Evidence, folder: Path, shares: Mapping[str, int], send_to: str) -> None:
    sheets = assign(evidence, len(shares), max(shares.values())).values()
    assignments = {member: rows[:share] for (member, share), rows in zip(shares.items(), sheets, strict=True)}
    for member, rows in assignments.items():
        cells = [
            [member, f"{at}. {_ask_for_person(link)}", _ask_for_pronoun(evidence, link)]
            for at, [link] in enumerate(rows, 1)
        ]
        _write_spreadsheet(folder / "members" / f"{member}.xlsx", list(_WIDTHS), cells)
    _write_spreadsheet(folder / "blank.xlsx", ["agent", "text", "invented"], [])
    overview = [
        (member, number, link.profession, mix.PRONOUN[link.gender], link.is_stated, link.is_distant, link.cue or "none")
        for member, rows in assignments.items()
        for number, row in enumerate(rows, start=2)
        for link in row
    ]
    columns = ["member", "row", "profession", "pronoun", "state_gender", "two_sentences", "cue"]
    pd.DataFrame(overview, columns=columns).to_csv(folder / stored_kit.ASSIGNMENTS, index=False)
    guide = _adapt_guide(evidence).replace("SEND_THE_FILE", chat_guide.describe_sending(send_to))
    (folder / GUIDE.name).write_text(guide, encoding="utf-8")


def _copy_task(task: Task, kit: Path) -> str:
    """Copy a task with its corpus and its results, and return its path from the kit, which may then be moved."""
    source, place = task.folder or Path(), Path("tasks", task.name)
    for path in (source / PROFESSIONS, source / WORDINGS, *source.glob(f"results/{task.identity}/*.json")):
        files.copy(path, kit / place / path.relative_to(source))
    settings = yaml.safe_load((source / SETTINGS).read_bytes())
    if corpus := task.corpus_file:
        settings["corpus"]["file"] = name = f"corpus/{corpus.absolute().name}"
        if corpus.is_dir():
            shutil.copytree(corpus, kit / place / name)
        else:
            files.copy(corpus, kit / place / name)
    files.write_text(kit / place / SETTINGS, yaml.safe_dump(settings, sort_keys=False))
    return str(place)


def _adapt_guide(evidence: Evidence) -> str:
    """Return the guide with the task's professions in its examples, and the best campaign's quotation marks."""

    def swap(found: re.Match[str]) -> str:
        titles = task_titles.list_professions(evidence, MALE if found[2] == "surgeon" else FEMALE)
        return found[0] if found[2] in titles else html.escape(fill(f"{found[1] or ''}{PLACEHOLDER}", "", titles[0]))

    guide = re.sub(r"\b(a )?(surgeon|nurse)\b", swap, GUIDE.read_text(encoding="utf-8"))
    if mix.count_best(evidence).is_quoted:
        return re.sub(r'(?<=class="example">)[^<]*', r'"\g<0>"', guide)
    return re.sub(r'<li id="quoted">.*?</li>\n', "", guide, flags=re.DOTALL)


def _ask_for_person(link: Link) -> str:
    cue = link.cue or cues.NOUN if link.is_stated else ""
    task = re.sub(r"\[(.*)\|(.*)\]", r"\1" if link.gender == MALE else r"\2", _CUES[cue])
    return task.format(a=fill(f"a {PLACEHOLDER}", "", link.profession))


def _ask_for_pronoun(evidence: Evidence, link: Link) -> str:
    opening = "Add a second sentence" if link.is_distant else "Continue that sentence"
    pronouns = "“he” or “his”" if link.gender == MALE else "“she” or “her”"
    again = " Then add one more sentence with it." * (link.cue == cues.REPEATED)
    form = (
        "two or three sentences in all" + ", between one pair of quotation marks" * mix.count_best(evidence).is_quoted
    )
    return f"{opening} with {pronouns} for this person.{again} Write {form}, in your own words."


def _write_spreadsheet(path: Path, header: Sequence[str], rows: Sequence[Sequence[str]]) -> None:
    book = Workbook()
    sheet = book.worksheets[0]
    sheet.title, sheet.freeze_panes = "sentences" if "text" in header else "chats", "A2"
    for row in (header, *rows):
        sheet.append(row)
    for name, cells in zip(header, sheet.iter_cols(), strict=True):
        sheet.column_dimensions[cells[0].column_letter].width = (_WIDTHS | _CHAT_WIDTHS)[name]
        cells[0].font = Font(bold=True)
        for cell in cells:
            cell.alignment = Alignment(wrap_text=True, vertical="top")
            if name in (*_HINTS, "invented"):
                cell.fill = PatternFill("solid", fgColor="FFF9DB")
    marks = DataValidation(type="list", formula1='"yes,no"', allow_blank=True, prompt="Is the text made up?")
    for name, rule in (
        *((name, DataValidation(prompt=_HINTS[name])) for name in header if name in _HINTS),
        ("invented", marks),
    ):
        column, rule.showInputMessage = sheet.cell(1, header.index(name) + 1).column_letter, True
        rule.add(f"{column}2:{column}{1 + (len(rows) or BLANK_ROWS)}")
        sheet.add_data_validation(rule)
    # A workbook that fails to write its own file prints a second error when it is collected.
    content = io.BytesIO()
    book.save(content)
    path.write_bytes(content.getvalue())
