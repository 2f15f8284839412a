"""A group's chats in the commands that share their check: check, monitor, kit and score."""

from __future__ import annotations

import json
from collections import defaultdict
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from quorum.campaign import campaign_table, row_format
from quorum.campaign.origins import Origins
from quorum.command import chat_report, checking
from quorum.command.arguments import Arguments
from quorum.command.errors import fail, warn
from quorum.inputs.readers.reading import list_rows
from quorum.planner.kit import combining, export, group_page, next_command, safe_size, standing
from quorum.planner.kit.chat_decisions import Source
from quorum.planner.kit.standing import Standing
from quorum.storage import files
from quorum.storage.plain import escaped
from quorum.workflow.chain import best_results
from quorum.world.task import DEFAULT

KEPT = Path("results", "kept.jsonl")
_LISTED_FILES = 5


def assess(source: Source, arguments: Arguments) -> Standing:
    """Judge the rows for the configured task. Raises ValueError."""
    config = checking.read_config(arguments, is_quiet=True)
    settings = config["stereotypes"]
    evidence = best_results.read_configured(config)
    if not (settings["task"] or settings["followed_path"] or evidence.has_chats):  # A kit of plain rows.
        evidence = best_results.read(DEFAULT)
    assessed = standing.assess(source, evidence)
    for warning in safe_size.list_kit_warnings(evidence, assessed.model.limit):
        warn(warning)
    return assessed


def read_folder(folder: Path, arguments: Arguments, is_lenient: bool = False) -> Source:
    """Return the members' folder with the configured columns. is_lenient: as in `combining.combine`."""
    columns: Mapping[str, Any] = checking.read_config(arguments, is_quiet=True)["collective"]["pool_columns"]
    file = arguments.folder / combining.COMBINED
    combined = combining.combine(folder, columns, file, warn, is_lenient)
    table = campaign_table.load(file, {}) if combined.origins else campaign_table.Table(file)
    return Source(table, combined, next_command.check_again(folder, {})[2:])


def follow(folder: Path, arguments: Arguments) -> None:
    """Check the folder for the monitor, which no file may stop: the next change may correct it."""
    try:
        lines = chat_report.write(
            assess(read_folder(folder, arguments, is_lenient=True), arguments), chat_report.FOLDER
        )
    except (ValueError, OSError) as error:
        warn(str(error))
        group_page.write_error(escaped(str(error)), str(folder), chat_report.FOLDER)
    else:
        print("\n".join(lines), flush=True)


def select_kept(source: Source, arguments: Arguments) -> Origins:
    """Write the chats that the check keeps, so that a score is of the rows that are sent. Raises ValueError."""
    assessed, folder = assess(source, arguments), source.arguments[0]
    if not assessed.kept:
        raise ValueError(f"{folder}: the check keeps none of its chats; see why with quorum check")
    rows_by_file = defaultdict(list)
    for row in assessed.flagged:
        rows_by_file[row.file].append(row.row)
    if places := [f"{list_rows(sorted(rows))} of {file}" for file, rows in rows_by_file.items()]:
        rest = f"; and rows of {len(places) - _LISTED_FILES:,} more files" if len(places) > _LISTED_FILES else ""
        warn(
            f"{folder}: {len(assessed.flagged):,} of {len(assessed.rows):,} rows are left out, because quorum check "
            f"does not keep them: {'; '.join(places[:_LISTED_FILES])}{rest}"
        )
    records = ({"agent": row.contributor, "messages": row_format.dump(row.chat or ())} for row in assessed.kept)
    lines, file = "".join(json.dumps(record) + "\n" for record in records), arguments.folder / KEPT
    # An unchanged file keeps its date, so that no job runs again.
    if not file.is_file() or file.read_text(encoding="utf-8") != lines:
        files.write_text(file, lines)
    return Origins(file, folder, [(row.file, row.row) for row in assessed.kept])


def require_new_folder(folder: Path, checked: Path) -> None:
    """End the command unless --export can write there."""
    if folder.resolve().is_relative_to(checked.resolve()):
        fail(f"--export: {folder} is within {checked}, where it would be read as a member's; name another folder")
    if folder.exists() and not (folder.is_dir() and not any(folder.iterdir())):
        fail(f"--export: {folder} exists already; delete it, or name a new folder", 1)


def write_export(assessed: Standing, request: export.Request) -> str:
    """Write the folder to send, and return what it holds. Raises ValueError if there is nothing that may be sent."""
    source, folder = assessed.source.arguments[0], request.folder
    if not assessed.kept:
        raise ValueError(f"{source}: the check keeps no chat, so there is nothing to export")
    if assessed.is_harmful:
        raise ValueError(f"{source}: nothing was exported. {assessed.conclude()[0]}")
    export.write(assessed, request)
    lines = [f"{assessed.conclude()[0]} The card says so."] if assessed.scores else []
    lines.append(
        f"Wrote {len(assessed.kept):,} chats to {folder / export.ROWS}, without contributors. Flagged rows left out: "
        f"{len(assessed.flagged):,}. The data card is {folder / export.CARD}."
    )
    if missing := [name for name in ("licence", "origin") if not getattr(request, name)]:
        flags = " and ".join(f"--{name}" for name in missing)
        lines.append(f"The card says that it lacks the {' and the '.join(missing)}; to fill that in, pass {flags}.")
    if assessed.repair:
        lines.append("Next: repair the chats, and score them again. Quorum sends nothing.")
    elif assessed.scores:
        lines.append("Next: read both files. Quorum sends nothing.")
    else:
        score = next_command.join(["quorum", "score", str(folder / export.ROWS), *assessed.evidence.flags[:2]])
        lines.append(f"No score is of exactly these rows, so the card cites none. Do not send them yet. Run {score}")
        lines.append("Then delete that folder, and export again.")
    return "\n".join(lines)
