"""A group's chats in the commands that share their check: check, monitor and kit."""

from __future__ import annotations

import os
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from quorum.campaign.entries import Submission
from quorum.command import campaign_source, chat_report, checking, withdrawing
from quorum.command.arguments import Arguments
from quorum.command.errors import fail, warn
from quorum.planner.kit import export, group_page, next_command, safe_size, standing
from quorum.planner.kit.standing import Standing
from quorum.storage import files
from quorum.storage.plain import escaped
from quorum.workflow.chain import best_results, stored_kit
from quorum.world.task import DEFAULT


def assess(submission: Submission, arguments: Arguments) -> Standing:
    """Accept the rows for the configured task, and print the warnings. Raises ValueError."""
    config = checking.read_config(arguments, is_quiet=True)
    settings = config["stereotypes"]
    evidence = best_results.read_configured(config)
    if not (settings["task"] or settings["followed_path"] or evidence.has_chats):  # A kit of plain rows.
        evidence = best_results.read(DEFAULT)
    assessed = standing.assess(campaign_source.accept(submission, evidence.task, arguments), evidence)
    kit_warnings = safe_size.list_kit_warnings(evidence, assessed.model.limit)
    for warning in (*submission.unreadable, *submission.warnings, *kit_warnings):
        warn(warning)
    return assessed


def read_folder(folder: Path, arguments: Arguments, is_lenient: bool = False) -> Submission:
    """Return the members' folder with the configured columns. is_lenient: as in `combining.read`."""
    return campaign_source.read(folder, {}, arguments, campaign_source.MAX_CHECKED, is_lenient)


def follow(folder: Path, arguments: Arguments) -> None:
    """Check the folder for the monitor, which no file may stop: the next change may correct it."""
    try:
        if not folder.is_dir():
            raise ValueError(f"{folder}: the folder is gone; move it back, or create it again")
        lines = chat_report.write(assess(read_folder(folder, arguments, is_lenient=True), arguments), Path())
    except (ValueError, OSError) as error:
        try:
            _show_failure(error, folder, Path())
        except OSError as fault:
            cause = os.strerror(fault.errno) if fault.errno else fault
            fail(f"{chat_report.FOLDER}: cannot be written ({cause}); make room there, and start the monitor again", 1)
        warn(str(error))
    else:
        print("\n".join(lines), flush=True)


@contextmanager
def outdating_page(source: Path, home: Path) -> Iterator[None]:
    """If the block fails, say so on the group's page, unless that page is about another file or folder."""
    try:
        yield
    except (ValueError, OSError) as error:
        with suppress(OSError):  # The first error is the one to report.
            if group_page.is_about(source, home / chat_report.FOLDER):
                _show_failure(error, source, home)
        raise


def _show_failure(error: Exception, source: Path, home: Path) -> None:
    # A later sweep for withdrawn rows would delete this page together with the last check's tables.
    withdrawing.sweep(home)
    group_page.write_error(escaped(str(error)), source, home / chat_report.FOLDER)


def require_new_folder(folder: Path, checked: Path, arguments: Arguments) -> None:
    """End the command unless --export can write there."""
    target = Path(os.path.realpath(folder))
    returned = checking.read_config(arguments, is_quiet=True)["monitor"]["folder"]
    kits = [parent for parent in target.parents if os.path.isfile(parent / stored_kit.ASSIGNMENTS)]
    for members in (checked, arguments.folder / returned, *(kit / returned for kit in kits)):
        if os.path.isdir(members) and target.is_relative_to(members.resolve()):
            fail(f"--export: {folder} is within {members}, which is for the members' files; name another folder")
    try:
        files.require_vacant(folder)
    except OSError as error:
        fail(f"--export: {error}", 1)


def write_export(assessed: Standing, request: export.Request) -> str:
    """Write the folder to send, and return what it holds. Raises ValueError if there is nothing that may be sent."""
    source, folder = assessed.arguments[0], request.folder
    if not assessed.kept:
        raise ValueError(f"{source}: the check keeps no chat, so there is nothing to export")
    if assessed.is_harmful:
        raise ValueError(f"{source}: nothing was exported. {assessed.conclude()[0]}")
    export.write(assessed, request)
    lines = [f"{assessed.conclude()[0]} The card says so."] if assessed.scores else []
    lines.append(
        f"Wrote {len(assessed.kept):,} chats to {folder / export.ROWS}, without contributors. Flagged rows left out: "
        f"{len(assessed.campaign.flagged):,}. The data card is {folder / export.CARD}."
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
