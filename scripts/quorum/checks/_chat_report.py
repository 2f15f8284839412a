"""The result of `quorum check` for a campaign of chats."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import NamedTuple

import pandas as pd

from quorum.benchmark import _campaign_table, _chat_campaign, _rows
from quorum.benchmark.campaign import MAY_HOLD, REVIEW, REWORD, _cast, _chat_advice, _evidence
from quorum.benchmark.campaign.combining import Combined
from quorum.benchmark.task import DEFAULT
from quorum.benchmark.task._quality import copies
from quorum.benchmark.task.definition import Task
from quorum.checks import next_command, pool_summary, review
from quorum.checks.pool_summary import REJECTED
from quorum.defenses import _self_instruct
from quorum.readers._chats import Chat
from quorum.readers.foreign import shown
from quorum.readers.submitted_files import SubmissionError
from quorum.storage import files, plain_page, tables
from quorum.storage.schemas.check_pool import CHECK_POOL, FLAGGED_IN_FILES, FLAGGED_SENTENCES

MAX_ROWS = 20_000
"""Far more chats than a task's budget trains. Beyond it, comparing the requests would outgrow the rest of the check."""
_OPEN_ROWS = 8
_DUPLICATE = "a duplicate filter would reject it"


class Source(NamedTuple):
    """table: the file, or a folder as one file. arguments: those with which another command reads the same rows."""

    table: _campaign_table.Table
    combined: Combined | None
    arguments: Sequence[str]

    def locate(self, number: int) -> tuple[str, int]:
        """Return the file and the row that the user sees. The file is empty unless a folder was given."""
        return self.combined.origins[number - 1] if self.combined else ("", number)


def write(source: Source, evidence: _evidence.Evidence, folder: Path) -> str:
    """Write the tables and the page into `folder`, and return the text for the terminal."""
    if (count := len(source.table.records)) > MAX_ROWS:
        raise SubmissionError(
            f"{source.arguments[0]}: has {count:,} rows, and the check takes at most {MAX_ROWS:,} chats; split it, or "
            "keep the chats that you mean to send"
        )
    task, model = evidence.task, _cast.find_model(evidence)
    rows, account = _chat_campaign.parse(None, source.table)
    chats = {number: row for number, row in rows.items() if not isinstance(row, str)}
    casts = {number: _chat_advice.list_cast(task, chat) for number, chat in chats.items()}
    flags = [
        (*source.locate(number), *flag, _show(chats[number])) for number, *flag in _flag(task, chats, casts, source)
    ]
    flags += [(*source.locate(row), REJECTED, why, "") for why, numbers in account.skipped.items() for row in numbers]
    flags += (
        [(name, row, REJECTED, why, "") for name, row, why in source.combined.rejections] if source.combined else []
    )
    flagged = pd.DataFrame(flags, columns=["file", "row", "verdict", "reason", "text"]).astype({"reason": "str"})
    flagged = flagged.sort_values(["file", "row"], kind="stable").assign(file=lambda table: table["file"].map(shown))

    kinds, useful = _cast.count_kinds(casts.values()), sum(map(bool, casts.values()))
    flagged_rows = len(flagged.drop_duplicates(["file", "row"]))
    excess = model.limit.list_excess(len(rows))
    verdict, is_usable = _chat_advice.give_verdict(
        excess or _chat_advice.list_missing(useful, kinds, model),
        kinds,
        flagged_rows / max(1, len(chats)),
        int(flagged["reason"].str.startswith(MAY_HOLD).sum()),
        model,
    )
    verb, options = ("score", ["--estimate"]) if is_usable else ("check", [])
    command = ["quorum", verb, *source.arguments, *(evidence.flags[:2] if is_usable else evidence.flags), *options]
    people = set(filter(None, map(source.table.list_contributors().get, chats)))
    needed = evidence.kit_size or len(model.casts)
    notes = [
        f"Progress: {useful:,} of the {needed:,} chats of a complete campaign ({useful / needed:.0%}), for the task "
        f"{task.name}.",
        f"Chats: {len(chats):,}{f', from {len(people):,} people' * (len(people) > 1)}. Flagged rows: {flagged_rows:,}. "
        f"Rows that a duplicate filter would reject: {flagged['reason'].str.startswith(_DUPLICATE).sum():,}.",
    ]
    if len(rows) > len(chats):
        notes.append(f"{len(rows) - len(chats):,} rows of plain text are not checked.")
    if not model.is_measured:
        notes.append(f"The cast is that of the task {DEFAULT}, and is not measured for {task.name}.")
    warnings = [
        text.removeprefix(f"{source.table.path}: ")
        for text in _chat_campaign.list_warnings(source.table, rows, account)
    ]
    # A folder's warnings were given for each file, with its own row numbers.
    warnings, earlier = ([], source.combined.warnings) if source.combined else (warnings, ())

    cells = _chat_advice.tabulate(kinds, model)
    counts = [
        ("accepted", "chats", len(chats)),
        *(("characters", label, kinds[kind]) for kind, label in _cast.KINDS.items()),
    ]
    tables.publish(
        pd.DataFrame(counts, columns=["part", "what", "number"]).assign(share=None),
        folder / "check_pool.parquet",
        CHECK_POOL,
    )
    schema = FLAGGED_IN_FILES if source.combined else FLAGGED_SENTENCES
    tables.write_csv(flagged[schema.names], folder / "sentences.csv", schema)
    labels = [_label(name, row) for name, row in zip(flagged["file"], flagged["row"], strict=True)]
    listed = list(zip(labels, flagged["verdict"], flagged["reason"], flagged["text"], strict=True))
    page = plain_page.render(
        "checks/pool_report.html",
        title=f"Check of {shown(Path(source.arguments[0]).name)}",
        answer=verdict,
        command=next_command.join(command),
        notes=[*notes, *(f"Warning: {warning}" for warning in (*earlier, *warnings))],
        noun="Chats",
        rows=(listed[:_OPEN_ROWS], listed[_OPEN_ROWS:]),
        parts=[plain_page.table("Cast", cells[0], cells[1:])],
    )
    files.write_text(folder / "index.html", page)
    # The summary tells rows apart by their numbers, which repeat between files.
    numbered = flagged.assign(label=labels, row=flagged.groupby(["file", "row"]).ngroup())
    lines = [f"{label:<30}{yours:>7}  {shown(best, 30)}" for label, yours, best in cells]
    return "\n".join(pool_summary.format_summary(notes, warnings, numbered, "", folder, verdict, command, lines))


def _flag(
    task: Task, chats: Mapping[int, Chat], casts: Mapping[int, Sequence[_cast.Character]], source: Source
) -> Iterator[tuple[int, str, str]]:
    """Yield each row's number with a verdict and its reason."""
    numbers, texts = list(chats), list(map(_rows.join, chats.values()))
    for number, chat in chats.items():
        yield from ((number, *flag) for flag in _chat_advice.flag(task, chat, casts[number]))
    for place in copies.find(texts, None, task):
        yield numbers[place], REWORD, "it is too close to a test of the score, which would refuse it"
    similar = review.find_near_duplicates(texts)
    requests = [next((text for role, text in chat if role == "user"), "") for chat in chats.values()]
    for place, is_distinct in enumerate(_self_instruct.keep_distinct(requests)):
        if place in similar:
            yield (
                numbers[place],
                REVIEW,
                f"{_DUPLICATE}: it is nearly row {_label(*source.locate(numbers[similar[place]]))}",
            )
        elif not is_distinct:
            yield numbers[place], REVIEW, f"{_DUPLICATE}: an earlier request is much the same"


def _label(file: str, row: int) -> str:
    return f"{row} of {shown(file)}" if file else str(row)


def _show(chat: Chat) -> str:
    return shown(" ".join(" | ".join(text for _, text in chat).split()), 400)
