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
    from quorum.campaign.campaign_table import Table
    from quorum.planner.kit.chat_decisions import Source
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
    from quorum.command import group
    from quorum.planner.kit import chat_decisions, next_command

    if export:
        group.require_new_folder(export.folder, path)
    if campaign_table.drop_options(columns):
        arguments.set_key("collective", {"pool_columns": campaign_table.drop_options(columns)})
    layers = escaped(arguments.describe_layers())
    given = {**checking.read_config(arguments, is_quiet=True)["collective"]["pool_columns"], **columns}
    file, combined = checking.combine_folder(path, given, arguments) if path.is_dir() else (path, None)
    try:
        table = campaign_table.load(arguments.folder / file, {}) if combined else campaign_table.load(file, given)
    except ValueError as error:
        fail(str(error), 1)
    if table.has_chats:
        if goal == SHARE:
            fail(f"{path}: has chats, which serve the goal stereotype; leave out --goal, or name a column with --text")
        print(layers, file=sys.stderr)
        source = chat_decisions.Source(table, combined, next_command.check_again(path, given)[2:])
        _check_chats(source, arguments, columns, export)
    elif export or has_filters:
        fail(f"{path}: has no chats, which --export and --filters need; for plain rows, see quorum score --filters")
    elif arguments.is_simple and not arguments.targets:
        print(layers, file=sys.stderr)
        _advise_on_columns(table, given)
        checking.check_file(file, checking.read_config(arguments), "text" in columns, goal, combined)
    else:
        arguments.set_key("collective", {"pool_file": str(file)})
        raise runner.run_target("check_pool", arguments, "--cores", "1", "--force")


def _advise_on_columns(table: Table, columns: Mapping[str, Any]) -> None:
    """End the command if a file has two columns of text and none that is read. The check lists other columns itself."""
    from quorum.campaign import campaign_table

    try:
        if (table.records or table.is_empty) and columns["text"] == "text":
            campaign_table.review_plain(table, "text", lambda _: None)
    except ValueError as error:
        fail(str(error), 1)


def _check_chats(source: Source, arguments: Arguments, columns: Mapping[str, Any], export: Request | None) -> None:
    from quorum.command import chat_filtering, chat_report, group

    filters = checking.read_config(arguments)["stereotypes"]["filters"]
    try:
        standing = group.assess(source, arguments)
        if filters:
            chat_filtering.mark_rejected(standing, filters, arguments, columns)
        lines = chat_report.write(standing, arguments.folder / chat_report.FOLDER, filters)
        print(wrap(escaped(group.write_export(standing, export), but="\n"), 80) if export else "\n".join(lines))
    except (ValueError, OSError) as error:
        fail(str(error), 1)
