"""`quorum check` and `quorum monitor`: read a file or folder, and choose the check for its kind of rows."""

from __future__ import annotations

import re
import sys
from collections.abc import Mapping
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any

import typer

from quorum.campaign.limits import SHARE
from quorum.command import checking, runner
from quorum.command.arguments import Arguments, select_given
from quorum.command.errors import fail
from quorum.storage.log.wrapping import wrap
from quorum.storage.plain import escaped

if TYPE_CHECKING:
    from quorum.campaign.entries import Submission
    from quorum.planner.kit.export import Request

RequestColumn = Annotated[
    str | None, typer.Option("--request", metavar="COLUMN", help="The column of the chats' requests.")
]
AnswerColumn = Annotated[str | None, typer.Option("--answer", metavar="COLUMN", help="The column of their answers.")]
Filters = Annotated[
    str | None,
    typer.Option(metavar="NAME,...", help="Say which chats each filter rejects. five is the five defenses."),
]
Export = Annotated[
    Path | None, typer.Option(metavar="FOLDER", help="Write the kept chats and their data card into a new folder.")
]


Licence = Annotated[
    str,
    typer.Option("--licence", "--license", metavar="ID", help="For --export: the chats' licence, such as cc-by-4.0."),
]
Origin = Annotated[str, typer.Option(metavar="TEXT", help="For --export: who or what wrote the chats.")]


def request_export(folder: Path | None, licence: str, origin: str) -> Request | None:
    """Return what --export asks for. Ends the command if its options are faulty."""
    if not folder:
        if licence or origin:
            fail("--licence and --origin go into the data card; add --export FOLDER")
        return None
    from quorum.planner.kit.export import Request

    identifier = "-".join(licence.lower().split())
    if not re.fullmatch(r"[a-z0-9.+-]*", identifier):
        fail(f"--licence: {licence!r} is no identifier; write one such as cc-by-4.0, cc0-1.0 or mit")
    return Request(folder, identifier, origin.strip())


def select_columns(**options: str | int | None) -> dict[str, Any]:
    """Return the typed options for columns. Ends the command unless those of chats are named both or not at all."""
    columns = select_given(**options)
    named = [columns[part] for part in ("request", "answer") if columns.get(part)]
    if named and (len(set(named)) < 2 or columns.get("text")):
        fail("for chats, name two different columns with --request and --answer, and leave out --text")
    return columns | ({"is_plain": True} if columns.get("text") else {})


def check(
    arguments: Arguments,
    path: Path,
    columns: Mapping[str, Any],
    goal: str | None,
    export: Request | None = None,
    has_filters: bool = False,
) -> None:
    """Check a file or a folder. columns: those of `select_columns`."""
    from quorum.campaign import campaign_table
    from quorum.command import campaign_source, group
    from quorum.planner.kit import combined_files, returned

    if export:
        group.require_new_folder(export.folder, path, arguments)
    if campaign_table.drop_options(columns):
        arguments.set_key("collective", {"pool_columns": campaign_table.drop_options(columns)})
    layers = escaped(arguments.describe_layers())
    try:
        with group.outdating_page(path, arguments.folder):
            submission = campaign_source.read(path, columns, arguments, campaign_source.MAX_CHECKED)
        if submission.has_chats:
            if goal == SHARE:
                fail(f"{path}: has chats, for the goal stereotype; leave out --goal, or name a column with --text")
            print(layers, file=sys.stderr)
            _check_chats(submission, arguments, export)
        elif export or has_filters:
            fail(f"{path}: has no chats, which --export and --filters need; for plain rows, see quorum score --filters")
        elif arguments.is_simple and not arguments.targets:
            print(layers, file=sys.stderr)
            checking.check_plain(submission, arguments, goal)
        else:
            if submission.is_folder:
                combined_files.write(submission, (), arguments.folder)
                arguments.set_key("collective", {"pool_columns": returned.USUAL})
            arguments.set_key(
                "collective", {"pool_file": str(combined_files.COMBINED if submission.is_folder else path)}
            )
            raise runner.run_target("check_pool", arguments, "--cores", "1", "--force")
    except (ValueError, OSError) as error:
        fail(str(error), 1)
    except MemoryError:
        fail(f"{path}: does not fit into this machine's memory; split the file", 1)


def _check_chats(submission: Submission, arguments: Arguments, export: Request | None) -> None:
    from quorum.command import chat_filtering, chat_report, group
    from quorum.planner.kit import withdrawal

    filters = checking.read_config(arguments)["stereotypes"]["filters"]
    with group.outdating_page(submission.path, arguments.folder):
        standing = group.assess(submission, arguments)
    rejections = chat_filtering.find_rejected(standing, filters, arguments) if filters else {}
    lines = chat_report.write(standing, arguments.folder, rejections)
    if export:
        withdrawal.remember([export.folder], submission, standing.kept, arguments.folder, is_export=True)
        lines = [wrap(escaped(group.write_export(standing, export), but="\n"), 80), *chat_report.list_flagged(standing)]
    print("\n".join(lines))
