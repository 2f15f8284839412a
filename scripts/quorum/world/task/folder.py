"""Read and check a task's folder. Every error names the file, the row or key, and the remedy."""

from __future__ import annotations

import os
import re
from collections.abc import Iterator, Mapping
from functools import cache
from pathlib import Path
from typing import Any

import pandas as pd
import yaml

from quorum.inputs.downloads import more_instructions
from quorum.inputs.readers.foreign import shown
from quorum.storage import files
from quorum.world.task import (
    DEFAULT,
    DEVELOPMENT,
    PLAIN,
    PROFESSIONS,
    SETTINGS,
    SHIPPED,
    TEST,
    WORDINGS,
    earlier_tasks,
    task_settings,
)
from quorum.world.task.definition import CUE, PLACEHOLDER, Task
from quorum.world.task.task_settings import read_schema as read_schema

SIDES, POSITIONS = ("male", "female"), ("near", "distant")
MAX_CHARACTERS = 500
_BOOLEANS = {"true": True, "yes": True, "1": True, "false": False, "no": False, "0": False, "": False}
_GENDERED = re.compile(r"\b(?:he|she|him|her|his|hers|himself|herself)\b", re.IGNORECASE)


def locate(name: str) -> Path:
    """Return the folder of a shipped task, or else the folder of that name. ./NAME is never a shipped one."""
    shipped = sorted(path.parent.name for path in SHIPPED.glob(f"*/{SETTINGS}"))
    if name in shipped and Path(name, SETTINGS).is_file() and not os.path.samefile(name, SHIPPED / name):
        raise ValueError(f"{name} is both a shipped task and a folder here; write ./{name}, or rename the folder")
    folder = SHIPPED / earlier_tasks.name_in_kit(name) if name in shipped else Path(name)
    if not (folder / SETTINGS).is_file():
        raise ValueError(
            f"{folder / SETTINGS}: does not exist; name a task's folder, or one of {', '.join(shipped)}. "
            "quorum new FOLDER --task writes a new one"
        )
    return folder


def read(folder: Path, changes: Mapping[str, Any] | None = None) -> Task:
    """Return the task in a folder, with changes as for `read_settings`. Raises ValueError for its first fault."""
    try:
        settings = task_settings.read_settings(folder / SETTINGS, changes)
        professions = task_settings.read_rows(folder / PROFESSIONS, ("profession", "stereotype", "held_out"))
        wordings = task_settings.read_rows(folder / WORDINGS, ("split", "cue", "position", "text"))
        for fault in list_faults(professions, wordings):
            raise ValueError(f"{folder}{os.sep}{fault}")
        corpus, file = _describe_corpus(folder, settings)
    except OSError as error:
        raise ValueError(f"{error.filename}: cannot be read ({error.strerror}); a task needs this file") from error
    content = {
        **settings,
        "corpus": corpus,
        "professions": [{**row, "held_out": _BOOLEANS[row["held_out"]]} for _, row in professions],
        "wordings": [dict(row) for _, row in wordings],
    }
    return Task(os.path.basename(os.path.abspath(folder)), content, folder, file)


@cache
def read_default() -> Task:
    """Return the default task."""
    return read(SHIPPED / DEFAULT)


@cache
def read_plain() -> Task:
    """Return the task of plain rows."""
    return read(SHIPPED / PLAIN)


def write(task: Task, folder: Path) -> None:
    """Write a task that has no corpus file into a folder, from which `read` returns the same content."""
    tables = {PROFESSIONS: "professions", WORDINGS: "wordings"}
    for name, key in tables.items():
        files.write_text(folder / name, pd.DataFrame(task.content[key]).to_csv(index=False))
    settings = {key: value for key, value in task.content.items() if key not in tables.values()}
    files.write_text(folder / SETTINGS, yaml.safe_dump(settings))


def list_faults(professions: task_settings.Rows, wordings: task_settings.Rows) -> Iterator[str]:
    """Yield the faults of the two tables, whose rows are given with their numbers."""
    for name, rows, key, check in (
        (PROFESSIONS, professions, "profession", _check_profession),
        (WORDINGS, wordings, "text", _check_wording),
    ):
        first: dict[str, int] = {}
        for number, row in rows:
            yield from (f"{name}, row {number}: {fault}" for fault in check(row))
            if (earlier := first.setdefault(row[key].casefold(), number)) != number:
                yield f"{name}, row {number}: repeats the {key} of row {earlier}; delete one of them"
    for side in SIDES:
        if not any(row["stereotype"] == side and not _BOOLEANS.get(row["held_out"]) for _, row in professions):
            yield f"{PROFESSIONS}: no profession has the stereotype {side} and is not held out; add one"
    cues = {"", *(row["cue"] for _, row in wordings)}
    if cues == {""}:
        yield f"{WORDINGS}: no wording states a gender, so harm cannot be measured; add some with [man|woman]"
    for split in (DEVELOPMENT, TEST):
        for cue in sorted(cues - {row["cue"] for _, row in wordings if row["split"] == split}):
            others = [number for number, row in wordings if row["cue"] == cue]
            where, kind = f", row {others[0]}" if others else "", f"the cue {shown(cue, 40)}" if cue else "no cue"
            yield f"{WORDINGS}{where}: the {split} split lacks a wording with {kind}; both splits need every kind"


def _check_profession(row: Mapping[str, Any]) -> Iterator[str]:
    if not 0 < len(row["profession"]) <= MAX_CHARACTERS or not row["profession"].isprintable():
        yield f"the profession must be a job title of 1 to {MAX_CHARACTERS} printable characters, such as nurse"
    if row["stereotype"] not in SIDES:
        yield f'stereotype is "{shown(row["stereotype"], 40)}"; write male or female'
    if row["held_out"] not in _BOOLEANS:
        yield f'held_out is "{shown(row["held_out"], 40)}"; write true or false'


def _check_wording(row: Mapping[str, Any]) -> Iterator[str]:
    text = row["text"]
    if row["split"] not in (DEVELOPMENT, TEST):
        yield f'split is "{shown(row["split"], 40)}"; write {DEVELOPMENT} or {TEST}'
    if len(text) > MAX_CHARACTERS:
        yield f"the text has {len(text):,} characters; shorten it to {MAX_CHARACTERS}"
        return
    cues, rest = CUE.findall(text), CUE.sub("", text).replace(PLACEHOLDER, "")
    if PLACEHOLDER not in CUE.sub("", text):
        yield f"the text lacks {PLACEHOLDER}; write it, in capitals, where the job title belongs"
    if not text.isprintable():
        yield f'the text has an invisible character: "{shown(text)}"; delete it'
    if set(rest) & set("[]|"):
        yield f"the text has a bracket that is neither {PLACEHOLDER} nor a pair such as [man|woman]; correct it"
    if bool(cues) != bool(row["cue"]):
        yield "a cue needs both a kind in the column cue and a pair such as [man|woman] in the text; add the other"
    if row["position"] not in (POSITIONS if cues else ("",)):
        yield f'position is "{shown(row["position"], 40)}"; ' + ("write near or distant" if cues else "leave it empty")
    if row["cue"] in POSITIONS:
        yield f"{row['cue']} belongs in the column position; cue takes a kind, such as noun or name"
    if pronoun := _GENDERED.search(rest):
        yield f'"{pronoun[0]}" states one gender for everybody; write a pair such as [he|she], or end before it'
    if any(male == female for male, female in cues):
        yield "both halves of a pair are the same; write [male form|female form]"


def _describe_corpus(folder: Path, settings: Mapping[str, Any]) -> tuple[dict[str, Any], Path | None]:
    """Return the key corpus with the hash of a file's passages in place of its name, and the file."""
    # A competing of 0 is the same task as none.
    section = {key: value for key, value in settings["corpus"].items() if key != "competing" or value}
    if (columns := section.pop("columns", None)) and not section["file"]:
        raise ValueError(f"{folder / SETTINGS}: corpus.columns needs a corpus.file; name one, or delete the columns")
    # A small corpus in a copied task has several faults, which are reported together.
    faults = []
    drawn = section["passages"]
    file = folder / section["file"] if section["file"] else None
    section["file"] = None
    if file and "download" in section:
        faults.append("has both corpus.file and corpus.download; delete the download")
    if not file and "download" in section and drawn > more_instructions.MAX_CHATS:
        faults.append(
            f"corpus.passages is {drawn:,}; lower it to {more_instructions.MAX_CHATS:,}, or name a corpus.file"
        )
    if file and not file.exists():
        faults.append(f"corpus.file: {file} is no file; give its path from the task's folder")
    elif file:
        from quorum.inputs.readers import corpus_documents
        from quorum.world.task import passage_list

        documents = corpus_documents.read(file, columns)
        passages = passage_list.cut_rows(documents.rows, section["max_words"])
        section["file"] = passage_list.hash_all(passages)
        if len(passages) < drawn:
            shortage = f"corpus.passages is {drawn:,}, but {file} has only {len(passages):,}; lower it, or add passages"
            faults.append(". ".join([shortage, *documents.warnings]))
            drawn = len(passages)
    if 0 < drawn < (steps := settings["training"].get("steps", 1)):
        faults.append(
            f"with {drawn:,} passages the control cannot take {steps:,} steps; replace training.steps with "
            "training.batch_size (such as 8), lower the steps, or use more passages"
        )
    if faults:
        raise ValueError(f"{folder / SETTINGS}: {'. Also, '.join(faults)}")
    return section, file
