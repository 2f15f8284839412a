"""How a command gets its campaign: it reads the argument CAMPAIGN, and accepts the rows for a task."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from pathlib import Path
from typing import Any

from quorum.campaign import campaign_reader, contribution_table
from quorum.campaign.entries import Campaign, Submission
from quorum.campaign.strategies import functions
from quorum.command import checking
from quorum.command.arguments import Arguments
from quorum.measures.quality import copies
from quorum.planner.kit import acceptance, combining, kit_state, measured
from quorum.storage import copy_register
from quorum.workflow import named_files
from quorum.workflow.chain import stored_kit
from quorum.world.task.definition import Task

MAX_CHECKED = 20_000
"""Far more chats than a task's budget trains."""


def read(
    path: Path, columns: Mapping[str, Any], arguments: Arguments, max_chats: int | None = None, is_lenient: bool = False
) -> Submission:
    """As `combining.read`, with the configured columns where `columns` has none. Raises ValueError or OSError."""
    if not path.is_dir() and (fault := named_files.unreadable(path)):
        raise ValueError(f"{fault}; pass a file of chats or sentences, or the members' folder")
    configured = checking.read_config(arguments, is_quiet=True)["collective"]["pool_columns"]
    stamp = copy_register.stamp(path)
    submission = replace(combining.read(path, {**configured, **columns}, max_chats, is_lenient), stamp=stamp)
    if submission.is_folder and not submission.entries and not is_lenient:
        causes = "".join(f"{warning}. " for warning in submission.warnings)
        raise ValueError(f"{causes}{path}: has no files with sentences; put the members' filled-in spreadsheets there")
    return submission


def find(campaign: str, columns: Mapping[str, Any], arguments: Arguments) -> tuple[Submission, str]:
    """Return the rows and the name of a file, a folder, FILE.py:FUNCTION or a shipped campaign. Raises as `read`."""
    if functions.names_function(campaign):
        rows, name = functions.call_function(campaign)
        return campaign_reader.from_rows(rows, campaign), name
    path = Path(campaign)
    shipped = contribution_table.list_shipped()
    if campaign in shipped and not path.is_file():
        return campaign_reader.read(shipped[campaign], {}), campaign
    if not path.exists():
        raise ValueError(f"no such file: {path}; pass a file, or the name of a shipped campaign: {', '.join(shipped)}")
    submission = read(path, columns, arguments)
    if not submission.is_folder:
        return submission, path.stem
    return submission, "kept" if _is_of_kit(submission) else "combined"


def accept(submission: Submission, task: Task, arguments: Arguments) -> Campaign:
    """Return `acceptance.accept` under the command's settings, and under the kit in this folder. Raises ValueError."""
    settings = checking.read_config(arguments, is_quiet=True)["stereotypes"]
    kit = None
    if _is_of_kit(submission):
        state = kit_state.read()
        kit = acceptance.Kit(state.target if state else None, measured.rank_scored_rows())
    return acceptance.accept(
        submission,
        task,
        kit,
        allows_details=settings["allow_personal_details"],
        tests=copies.read_downloads(arguments.folder),
    )


def _is_of_kit(submission: Submission) -> bool:
    return submission.is_folder and submission.has_chats and stored_kit.asks_for_chats()
