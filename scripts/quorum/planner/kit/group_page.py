"""The group's one page. While it is open, it takes over each newer version from a script beside it."""

from __future__ import annotations

import base64
import hashlib
import json
import os
import time
from collections.abc import Sequence
from pathlib import Path

from quorum.campaign.entries import FIX, Cause, Entry
from quorum.inputs.readers.foreign import shown
from quorum.planner.kit import next_command
from quorum.planner.kit.standing import Standing
from quorum.storage import files, plain_page
from quorum.tools.compose import cast_changes

PAGE, UPDATE, HEARTBEAT = "index.html", "update.js", "monitor.js"
_MAX_LISTED = 300
_GRACE_SECONDS = 15
"""A monitor's heartbeat may be so late, because it pauses during a check."""


def write(standing: Standing, notes: list[str], filtered: Sequence[Entry], folder: Path) -> None:
    """Write the page. notes: further sentences, such as those on filters. filtered: the rows that those reject."""
    verdict, command = standing.conclude()
    campaign = standing.campaign
    missing, surplus = standing.changes
    lists = {
        "fix": [entry for entry in campaign.flagged if entry.decision == FIX],
        "repeats": [entry for entry in campaign.flagged if entry.cause is Cause.REPEAT],
        "surplus": [entry for entry in campaign.flagged if entry.cause is Cause.SURPLUS],
        "advice": standing.advice,
        "filtered": filtered,
    }
    body = plain_page.render(
        "planner/kit/group_standing.html",
        verdict=verdict,
        command=next_command.join(command),
        is_waiting=command == standing.check_command,
        further_round=next_command.join(standing.ask_for_missing()),
        returns=standing.returns,
        kept=len(standing.kept),
        size=standing.size,
        progress=standing.describe_progress(),
        unreadable=campaign.submission.unreadable,
        measured=standing.describe_measured(),
        cast=standing.tabulate_cast(),
        missing=cast_changes.describe(missing, "more"),
        surplus=cast_changes.describe([standing.roles[place] for place in surplus], "fewer"),
        lists=lists,
        most=_MAX_LISTED,
        notes=notes,
        warnings=campaign.submission.warnings,
        time=_format_now(),
    )
    _publish(body, campaign.submission.path, folder)


def write_error(message: str, source: Path, folder: Path) -> None:
    """Replace the page's counts and chats, which may be wrong or withdrawn, by the reason why there are none."""
    body = plain_page.render("planner/kit/group_failure.html", message=message, time=_format_now())
    with files.locked(folder):
        _publish(body, source, folder)


def is_about(source: Path, folder: Path) -> bool:
    """Whether the page in the folder shows a check of this file or folder."""
    return (folder / PAGE).is_file() and f'data-source="{_identify(source)}"'.encode() in (folder / PAGE).read_bytes()


def write_heartbeat(source: Path, seconds: float, folder: Path) -> None:
    """Tell an open page that a monitor is watching its source, and will look again after so many seconds."""
    arguments = json.dumps([_identify(source), 1000 * time.time(), 1000 * (seconds + _GRACE_SECONDS)])
    files.write_text(folder / HEARTBEAT, f"beat(...{arguments});\n")


def _identify(source: Path) -> str:
    """The page is shared with the group, so it does not spell out a path of the organiser's machine."""
    return hashlib.sha256(os.fsencode(os.path.realpath(source))).hexdigest()[:16]


def _format_now() -> str:
    return time.strftime("%Y-%m-%d %H:%M:%S %Z")


def _publish(body: str, source: Path, folder: Path) -> None:
    version = hashlib.sha256(body.encode(errors="replace")).hexdigest()[:16]
    script = Path(__file__).with_suffix(".js").read_text(encoding="utf-8")
    page = plain_page.render(
        "planner/kit/group_page.html",
        title=f"Check of {shown(source.name or str(source))}",
        body=body,
        version=version,
        source=_identify(source),
        script=script,
        digest=base64.b64encode(hashlib.sha256(script.encode()).digest()).decode(),
    )
    files.write_text(folder / UPDATE, f"show(...{json.dumps([version, _identify(source), body])});\n")
    files.write_text(folder / PAGE, page)
