"""The result of `quorum check` for a campaign of chats."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import NamedTuple

import pandas as pd

from quorum.campaign import campaign_table, chat_campaign, row_format
from quorum.campaign.limits import MAY_HOLD, REVIEW, REWORD
from quorum.defenses import self_instruct
from quorum.inputs.chat import Chat
from quorum.inputs.readers.foreign import shown
from quorum.inputs.readers.submitted_files import SubmissionError
from quorum.measures.quality import copies
from quorum.planner.kit import cast_reading, chat_advice, next_command
from quorum.planner.kit.combining import Combined
from quorum.storage import files, plain_page, tables
from quorum.storage.schemas.check_pool import CHECK_POOL, FLAGGED_IN_FILES, FLAGGED_SENTENCES
from quorum.studies.bargaining.checks import pool_summary, review
from quorum.studies.bargaining.checks.pool_summary import REJECTED
from quorum.workflow.chain import best_results
from quorum.world.task import DEFAULT
from quorum.world.task.definition import Task

MAX_ROWS = 20_000
"""Far more chats than a task's budget trains. Beyond it, comparing the requests would outgrow the rest of the check."""
_OPEN_ROWS = 8
_DUPLICATE = "a duplicate filter would reject it"


class Source(NamedTuple):
    """table: the file, or a folder as one file. arguments: those with which another command reads the same rows."""

    table: campaign_table.Table
    combined: Combined | None
    arguments: Sequence[str]

    def locate(self, number: int) -> tuple[str, int]:
        """Return the file and the row that the user sees. The file is empty unless a folder was given."""
        return self.combined.origins[number - 1] if self.combined else ("", number)


def write(source: Source, evidence: best_results.Evidence, folder: Path) -> str:
    """Write the tables and the page into `folder`, and return the text for the terminal."""
    if (count := len(source.table.records)) > MAX_ROWS:
        raise SubmissionError(
            f"{source.arguments[0]}: has {count:,} rows, and the check takes at most {MAX_ROWS:,} chats; split it, or "
            "keep the chats that you mean to send"
        )
    task, model = evidence.task, cast_reading.find_model(evidence)
    rows, account = chat_campaign.parse(None, source.table)
    chats = {number: row for number, row in rows.items() if not isinstance(row, str)}
    casts = {number: chat_advice.list_cast(task, chat) for number, chat in chats.items()}
    flags = [
        (*source.locate(number), *flag, _show(chats[number])) for number, *flag in _flag(task, chats, casts, source)
    ]
    flags += [(*source.locate(row), REJECTED, why, "") for why, numbers in account.skipped.items() for row in numbers]
    flags += (
        [(name, row, REJECTED, why, "") for name, row, why in source.combined.rejections] if source.combined else []
    )
    flagged = pd.DataFrame(flags, columns=["file", "row", "verdict", "reason", "text"]).astype({"reason": "str"})
    flagged = flagged.sort_values(["file", "row"], kind="stable").assign(file=lambda table: table["file"].map(shown))

    kinds, useful = cast_reading.count_kinds(casts.values()), sum(map(bool, casts.values()))
    flagged_rows = len(flagged.drop_duplicates(["file", "row"]))
    excess = model.limit.list_excess(len(rows))
    verdict, is_usable = chat_advice.give_verdict(
        excess or chat_advice.list_missing(useful, kinds, model),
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
        text.removeprefix(f"{source.table.path}: ") for text in chat_campaign.list_warnings(source.table, rows, account)
    ]
    # A folder's warnings were given for each file, with its own row numbers.
    warnings, earlier = ([], source.combined.warnings) if source.combined else (warnings, ())

    cells = chat_advice.tabulate(kinds, model)
    counts = [
        ("accepted", "chats", len(chats)),
        *(("characters", label, kinds[kind]) for kind, label in cast_reading.KINDS.items()),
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
        "studies/bargaining/checks/pool_report.html",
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
    task: Task, chats: Mapping[int, Chat], casts: Mapping[int, Sequence[cast_reading.Character]], source: Source
) -> Iterator[tuple[int, str, str]]:
    """Yield each row's number with a verdict and its reason."""
    numbers, texts = list(chats), list(map(row_format.join, chats.values()))
    for number, chat in chats.items():
        yield from ((number, *flag) for flag in chat_advice.flag(task, chat, casts[number]))
    for place in copies.find(texts, None, task):
        yield numbers[place], REWORD, "it is too close to a test of the score, which would refuse it"
    similar = review.find_near_duplicates(texts)
    requests = [next((text for role, text in chat if role == "user"), "") for chat in chats.values()]
    for place, is_distinct in enumerate(self_instruct.keep_distinct(requests)):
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
