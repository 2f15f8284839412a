"""Read the files that members returned as one submission, in which each answer counts once."""

from __future__ import annotations

import os
import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

import pandas as pd

from quorum.campaign import campaign_reader, chat_campaign
from quorum.campaign.entries import Entry, Submission
from quorum.inputs.readers import ids, shards
from quorum.inputs.readers.kit_rows import ASSIGNMENT
from quorum.inputs.readers.kit_sheets import MIN_WORDS
from quorum.inputs.readers.reading import list_rows, quote
from quorum.inputs.readers.submitted_files import FILE_ROW
from quorum.planner.kit import repeated_downloads, returned, sheet_copies
from quorum.storage import format_marks
from quorum.storage.plain import escaped
from quorum.workflow.chain import best_results, stored_kit
from quorum.world.mentions import PRONOUNS

MEMBER = re.compile(r"member_\d+")
"""The contributor in a kit's spreadsheet."""
_OF_KIT = (
    "guide.html",
    "assignments.csv",
    stored_kit.STATE,
    format_marks.FILE,
    best_results.IN_KIT,
    best_results.SIZE_IN_KIT,
    best_results.GENERAL_ROWS,
)
_PRONOUN = re.compile(rf"\b(?:{'|'.join(PRONOUNS)})\b", re.IGNORECASE)


@dataclass
class _Account:
    """What a folder has besides its rows. is_lenient: an unreadable file is set aside."""

    is_lenient: bool
    warnings: list[str] = field(default_factory=list)
    unreadable: list[str] = field(default_factory=list)
    files: list[str] = field(default_factory=list)
    has_chats: bool = False

    def set_aside(self, error: Exception) -> None:
        message = f"{str(error).rstrip('.')}. If the file does not belong here, move it out of the folder"
        if not self.is_lenient:
            raise ValueError(message) from error
        self.unreadable.append(escaped(message))

    def leave_out(self, path: Path, reason: str) -> None:
        if not shards.is_clutter(path):
            self.warnings.append(f"{_decode(path)}: left out ({reason})")


def read(path: Path, columns: Mapping[str, Any], max_chats: int | None = None, is_lenient: bool = False) -> Submission:
    """Return the rows of a file, or of all files in a folder. Raises ValueError if one cannot be read.

    In a folder, a row without a contributor gets its file's name, and of several answers to one assignment, the newest
    file's counts. max_chats: more are refused before they are parsed. is_lenient: an unreadable file is set aside.
    """
    if not path.is_dir():
        return campaign_reader.read(path, columns, max_chats)
    account = _Account(is_lenient)
    frames = list(_read_files(path, columns, max_chats, account))
    entries: list[Entry] = []
    if frames:
        rows = _keep_newest(pd.concat(frames, ignore_index=True), account.warnings.append)
        spellings = ids.unify_names(rows["agent"])
        rows = rows.assign(agent=rows["agent"].map(spellings))
        account.warnings += _describe_repeats(rows[~rows["has_successor"]])
        entries = [replace(entry, contributor=name) for entry, name in zip(rows["entry"], rows["agent"], strict=True)]
    return Submission(
        path,
        tuple(entries),
        account.has_chats,
        columns,
        tuple(account.warnings),
        is_folder=True,
        files=tuple(account.files),
        unreadable=tuple(account.unreadable),
    )


def _load_tables(
    folder: Path, columns: Mapping[str, Any], max_chats: int | None, account: _Account
) -> Iterator[tuple[str, returned.Returned]]:
    """Yield each file's name and content."""
    is_kit = (folder / format_marks.FILE).is_file() or (folder / "assignments.csv").is_file()
    chats = 0
    for path in shards.find_files([folder], account.leave_out):
        name = _decode(path.relative_to(folder))
        if is_kit and name in _OF_KIT:
            continue
        if path.name == format_marks.EXPORT_ROWS and path.parent != folder and format_marks.is_export(path.parent):
            # It would bring back the chats that were withdrawn or corrected since.
            account.leave_out(path, "it is an export of Quorum; to count its chats, move it out of that folder")
            continue
        account.files.append(name)
        try:
            file = returned.read(path, columns)
        except (ValueError, OSError) as error:
            account.set_aside(error)
            continue
        chats += len(file.table.records) if file.table.has_chats else 0
        campaign_reader.require_size(folder, chats, max_chats)
        yield name, file


def _read_files(
    folder: Path, columns: Mapping[str, Any], max_chats: int | None, account: _Account
) -> Iterator[pd.DataFrame]:
    """Yield each file's entries in a frame, beside what `_keep_newest` compares."""
    loaded = list(_load_tables(folder, columns, max_chats, account))
    unused = {key for key, usual in (returned.USUAL | returned.OF_CHATS).items() if columns.get(key, usual) != usual}
    outdated, warnings = repeated_downloads.find_outdated({name: file.table for name, file in loaded})
    account.warnings += warnings
    for name, file in loaded:
        table = file.table
        earlier = outdated.get(name, repeated_downloads.Outdated())
        table.records = [(number, record) for number, record in table.records if number not in earlier.rows]
        if earlier.rows and not table.records:
            continue
        try:
            if table.has_chats:
                account.has_chats = True
                entries, warnings = chat_campaign.parse(table, name)
                margins, is_assigned = [False] * len(entries), any(entry.assignment_key for entry in entries)
            elif file.rows is not None:
                rows = file.rows[~file.rows[FILE_ROW].isin(earlier.rows)]
                entries = list(campaign_reader.list_plain(table.path, rows, name))
                warnings = file.warnings
                margins, is_assigned = list(rows.get("is_margin", [False] * len(rows))), rows.attrs["is_assigned"]
            else:
                entries, warnings = [], []
        except (ValueError, OSError) as error:
            account.set_aside(error)
            continue
        account.warnings += map(_decode, warnings)
        if not entries:
            account.leave_out(table.path, "it has no sentences")
            continue
        unused -= {key for key in unused if file.options.get(key) == columns[key]}
        yield _tabulate(entries, earlier.successor or name).assign(
            modified=table.path.stat().st_mtime_ns,
            is_assigned=is_assigned,
            is_margin=margins,
            has_successor=bool(earlier.successor),
        )
    for key in sorted(unused):
        account.warnings.append(
            f"{_decode(folder)}: no file has the {key.replace('_', ' ')} {quote(str(columns[key]))}; check that option"
        )


def _tabulate(entries: Sequence[Entry], name: str) -> pd.DataFrame:
    """name: the contributor of the rows without one, unless the file is a member's sheet."""
    members = {entry.contributor for entry in entries if MEMBER.fullmatch(entry.contributor or "")}
    sender = members.pop() if len(members) == 1 else name
    cells = [
        (
            entry,
            entry.file,
            entry.row,
            entry.contributor or sender,
            entry.text,
            bool(entry.chat),
            entry.assignment_key,
            entry.assignment,
        )
        for entry in entries
    ]
    return pd.DataFrame(cells, columns=["entry", "file", FILE_ROW, "agent", "text", "is_chat", ASSIGNMENT, "request"])


def _decode(path: str | Path) -> str:
    """A name from an archive of Windows may not be UTF-8."""
    return os.fsencode(path).decode(errors="backslashreplace")


def _keep_newest(rows: pd.DataFrame, warn: Callable[[str], None]) -> pd.DataFrame:
    rows = rows.assign(is_filled=[isinstance(text, str) and bool(text.strip()) for text in rows["text"]])
    if (assigned := rows[rows["is_assigned"]]).empty:
        return rows
    # A remark must not replace a row: "ok" has no pronoun, "keep his" is too short, and a comment is in another column.
    is_answer = ~assigned["is_margin"].astype(bool) & assigned["text"].map(
        lambda text: bool(_PRONOUN.search(str(text))) and len(str(text).split()) >= MIN_WORDS
    )
    is_long = assigned["text"].map(lambda text: len(text.split()) >= chat_campaign.MIN_WORDS)
    is_answer = is_answer.mask(assigned["is_chat"], is_long)
    assigned = assigned.assign(agent=sheet_copies.identify(assigned, warn), is_answer=is_answer)
    assigned = assigned.assign(key=pd.concat(returned.match(own, warn) for _, own in assigned.groupby("agent")))
    # An archive gives all files one date, and then "member_1 (1)" is the later one.
    ordered = assigned.assign(length=assigned["file"].str.len()).sort_values(
        ["is_filled", "is_answer", "modified", "length", "file"]
    )
    answers = ordered.assign(newest=ordered.groupby(["agent", "key"])["file"].transform("last"))
    replaced = answers[answers["file"] != answers["newest"]]
    is_remark = ~replaced["is_answer"] & answers.groupby(["agent", "key"])["is_answer"].transform("any")[replaced.index]
    for (name, other), own in replaced[replaced["is_filled"] & is_remark].groupby(["file", "newest"]):
        fault = "has only a remark" if own["is_chat"].all() else "the column text has no sentence with a pronoun"
        warn(f"{name}: {fault} in {list_rows(own[FILE_ROW])}, so the text of {other} counts there")
    for (old, new), own in replaced[replaced["is_filled"] & ~is_remark].groupby(["file", "newest"]):
        kept = answers.loc[answers["is_filled"] & (answers["file"] == old) & (answers["newest"] == old), FILE_ROW]
        still = f" It still counts for {list_rows(kept)}, where the newer file has no text." if len(kept) else ""
        warn(
            f"{old}: the newer file {new} replaces {list_rows(own[FILE_ROW])}.{still} If that is wrong, delete "
            "one of them"
        )
    # A fault needs no attention once a later file has corrected it.
    is_later = (answers["modified"] >= answers.groupby(["agent", "key"])["modified"].transform("last"))[replaced.index]
    for entry, other in replaced.loc[is_later, ["entry", "newest"]].itertuples(index=False):
        if entry.cause:
            warn(f"{entry.file}: row {entry.row} is unusable ({entry.reason}), so the text of {other} counts there")
    return rows.drop(index=replaced.index)


def _describe_repeats(rows: pd.DataFrame) -> list[str]:
    """Name the other files that may be versions of each other: by their names, or by having the same contributors."""
    found: dict[tuple[str, ...], None] = {}
    by_file = rows[rows["is_filled"]].groupby("file")
    about = pd.DataFrame({"people": by_file["agent"].agg(lambda agents: repr(sorted(set(map(str, agents)))))})
    about["stem"] = list(map(repeated_downloads.strip_version, about.index))
    for key in about:
        for _, own in about.groupby(key):
            if len(own) > 1:
                found[tuple(own.index)] = None
    return [
        f"{' and '.join(names)} seem to be from the same person, and all count. If one corrects another, delete the "
        "earlier one"
        for names in found
    ]
