"""The result of `quorum check` for a campaign of chats: its tables, its page and its lines in the terminal."""

from __future__ import annotations

import textwrap
from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import replace
from pathlib import Path

import pandas as pd

from quorum.campaign.entries import FIX, Cause, Entry
from quorum.campaign.limits import REVIEW, REWORD
from quorum.inputs.readers.foreign import shown
from quorum.planner.kit import combined_files, group_page, next_command, withdrawal
from quorum.planner.kit.standing import Standing
from quorum.storage import files, tables
from quorum.storage.schemas.check_pool import CHECK_POOL, CHECKED_CHATS, FLAGGED_IN_FILES, FLAGGED_SENTENCES
from quorum.studies.bargaining.checks.pool_summary import REJECTED, WIDTH, wrap

FOLDER, CHATS = Path("results", "check_pool"), "chats.csv"
_SHOWN_ROWS = 5


def write(standing: Standing, home: Path, rejections: Mapping[str, Sequence[Entry]] | None = None) -> list[str]:
    """Write the tables and the page, and return the lines for the terminal. rejections: by each applied filter."""
    campaign, folder = standing.campaign, home / FOLDER
    notes = [_describe_filter(name, entries) for name, entries in (rejections or {}).items()]
    filters = defaultdict(list)
    for name, entries in (rejections or {}).items():
        for entry in entries:
            filters[entry].append(name)
    filtered = [replace(entry, reasons=(f"rejected by {', '.join(names)}",)) for entry, names in filters.items()]
    # All files are of one check, also if the monitor writes at the same time.
    with files.locked(folder):
        withdrawal.remember([folder], campaign.submission, campaign.entries, home)
        combined_files.write(campaign.submission, campaign.kept, home)
        _write_tables(standing, filters, folder)
        group_page.write(standing, notes, filtered, folder)

    verdict, command = standing.conclude()
    sentences = [*_list_reminders(standing), verdict, *standing.describe_progress()]
    lines = [line for sentence in sentences for line in wrap(sentence)]
    lines += list_flagged(standing)
    cells = [("characters", "kept", "target"), *standing.tabulate_cast()]
    lines += [f"{label:<30}{count:>6}{target:>8}" for label, count, target in cells]
    paragraphs = [*standing.describe_changes(), *notes, *standing.describe_measured()]
    if further := standing.ask_for_missing():
        paragraphs.insert(1, f"Unless they are on their way, ask for them with: {next_command.join(further)}")
    paragraphs.append(f"Details: {folder / group_page.PAGE}, {folder / CHATS}")
    lines += [line for paragraph in paragraphs for line in wrap(paragraph)]
    return [*lines, *next_command.format_command("Next:", command, WIDTH)]


def list_flagged(standing: Standing) -> list[str]:
    """Return the lines on the first rows that are not kept or have advice. Each personal row is among them."""
    flagged = standing.campaign.flagged
    labelled = [*((entry, entry.decision) for entry in flagged), *((entry, "kept, but") for entry in standing.advice)]
    listed = max(_SHOWN_ROWS, sum(entry.is_personal for entry in flagged))
    lines = []
    for entry, label in labelled[:listed]:
        first, *rest = wrap(f"{entry.place}: {label}: {entry.reason}")
        lines += [first, *textwrap.wrap(" ".join(rest), WIDTH, initial_indent="  ", subsequent_indent="  ")]
    if rest_count := len(labelled[listed:]):
        lines.append(f"Further flagged rows, on the page: {rest_count:,}")
    return lines


def _list_reminders(standing: Standing) -> list[str]:
    if not (returns := standing.returns) or not standing.campaign.submission.files:
        return []
    sentences = [f"{returns.returned:,} of {returns.handed_out:,} sheets are in."]
    for reason, total, names in returns.reminders:
        rest = ", and more on the page" if len(names) > _SHOWN_ROWS else ""
        sentences.append(f"{reason} ({total:,}): {', '.join(names[:_SHOWN_ROWS])}{rest}.")
    return [" ".join(sentences)]


def _describe_filter(name: str, entries: Sequence[Entry]) -> str:
    places = [entry.place for entry in entries]
    if not places:
        return f"The filter {name} rejects no chat."
    rest = f" and {len(places) - _SHOWN_ROWS:,} more" if len(places) > _SHOWN_ROWS else ""
    return f"The filter {name} rejects {len(places):,} of the chats: {', '.join(places[:_SHOWN_ROWS])}{rest}."


def _write_tables(standing: Standing, filters: Mapping[Entry, Sequence[str]], folder: Path) -> None:
    campaign = standing.campaign
    counts = [("accepted", "chats", len(standing.kept))]
    counts += [("characters", label, count) for label, count, _ in standing.tabulate_cast()]
    totals = pd.DataFrame(counts, columns=["part", "what", "number"]).assign(share=None)
    tables.publish(totals, folder / "check_pool.parquet", CHECK_POOL)

    advice = {entry.place: entry.reason for entry in standing.advice}
    chats = [
        (
            shown(entry.file),
            entry.row,
            entry.decision,
            entry.reason or advice.get(entry.place, ""),
            ", ".join(filters.get(entry, ())),
            entry.excerpt,
        )
        for entry in campaign.entries
    ]
    records = [dict(zip(CHECKED_CHATS.names, cells, strict=True)) for cells in chats]
    tables.write_csv(tables.as_table(records, CHECKED_CHATS), folder / CHATS, CHECKED_CHATS)
    # The check of plain rows writes this table too.
    flagged = [
        dict(
            zip(
                FLAGGED_IN_FILES.names,
                (shown(entry.file), entry.row, _classify(entry), entry.reason, entry.excerpt),
                strict=True,
            )
        )
        for entry in (*campaign.flagged, *standing.advice)
    ]
    schema = FLAGGED_IN_FILES if campaign.submission.is_folder else FLAGGED_SENTENCES
    tables.write_csv(tables.as_table(flagged, FLAGGED_IN_FILES)[schema.names], folder / "sentences.csv", schema)


def _classify(entry: Entry) -> str:
    if not entry.chat or entry.cause is Cause.UNUSABLE:
        return REJECTED
    return REWORD if entry.decision == FIX and not entry.is_personal else REVIEW
