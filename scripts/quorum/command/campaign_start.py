"""What a score checks and says about its campaign before the first job, and how the jobs get the rows."""

from __future__ import annotations

import atexit
import contextlib
import tempfile
from collections.abc import Sequence
from itertools import groupby
from pathlib import Path

from quorum.campaign import contribution_table, handover, row_format
from quorum.campaign.entries import Campaign, Submission
from quorum.campaign.limits import MIN_ROWS
from quorum.campaign.review import templates, tokenizer_files
from quorum.command import checking, errors, remarks
from quorum.command.arguments import DRY_RUN, Arguments
from quorum.planner.kit import combined_files, returned, withdrawal
from quorum.storage import files
from quorum.storage.copy_register import CAMPAIGNS
from quorum.world.task.definition import Task

_UNCHECKED = "the model's tokenizer is not available, so the campaign's chats are not checked against its template"


def warn_of_budget(submission: Submission, task: Task, arguments: Arguments) -> None:
    """Warn if only a part of the chats can be trained. It comes before their checks, which take long for many."""
    settings = checking.read_config(arguments, is_quiet=True)["stereotypes"]
    budget = settings["tokens"] or task.content["budget"]
    rows = [entry.chat for entry in submission.entries if entry.chat][: max(settings["rows"], default=None)]
    if rows and (fitting := len(rows) * budget // row_format.estimate_tokens(rows)) < len(rows):
        errors.warn(
            f"{submission.path}: only about {fitting:,} of these {len(rows):,} rows fit the budget of {budget:,} "
            "tokens, so each seed trains on a random sample. To choose the rows yourself, keep that many, or raise "
            "--tokens"
        )


def review(campaign: Campaign, arguments: Arguments) -> None:
    """Raise ValueError unless the kept rows fit the model and the sizes. Show the first chat as it is trained."""
    config = checking.read_config(arguments, is_quiet=True)
    task, path = campaign.task, campaign.submission.path
    if chats := [entry for entry in campaign.kept if entry.chat]:
        with contextlib.chdir(arguments.folder if arguments.folder.is_dir() else "."):
            template = tokenizer_files.load(task, config["model"]["path"], lambda _: errors.warn(_UNCHECKED))
        loss = task.content["training"].get("loss", "all")
        if template:
            for file, entries in groupby(chats, key=lambda entry: entry.file):
                templates.check(template, path / file, ((entry.row, entry.chat) for entry in entries), loss=loss)
        remarks.note(f"Campaign: {len(chats):,} of the {len(campaign.kept):,} usable rows of {path} are chats.")
        for line in templates.show(template, chats[0].place, chats[0].chat, loss):
            remarks.note(line)
    _check_sizes(campaign, config["stereotypes"]["rows"])


def hand_over(campaign: Campaign, name: str, arguments: Arguments) -> None:
    """Configure the workflow for the kept rows. A dry run leaves no file."""
    submission = campaign.submission
    settings = checking.read_config(arguments, is_quiet=True)["stereotypes"]
    # A shipped campaign keeps its name, under which a whole run trains it too.
    if contribution_table.is_shipped(submission.path) and not settings["tokens"]:
        rows, named = "", str(submission.path.absolute())
    elif arguments.option_names & DRY_RUN:
        stack = contextlib.ExitStack()
        atexit.register(stack.close)
        scratch = stack.enter_context(files.workspace(Path(tempfile.gettempdir(), "campaign")))
        rows, named = map(str, handover.store(campaign, name, arguments.folder, scratch))
    else:
        home = arguments.folder
        withdrawal.remember([home / CAMPAIGNS / campaign.identity], submission, campaign.kept, home)
        rows, named = map(str, handover.store(campaign, name, arguments.folder))
        combined_files.write(submission, campaign.kept, arguments.folder)
    arguments.set_key("stereotypes", {"accepted_file": rows})
    arguments.set_key("collective", {"pool_file": named, "pool_columns": returned.USUAL})


def _check_sizes(campaign: Campaign, sizes: Sequence[int]) -> None:
    kept = campaign.kept
    if sizes and max(sizes) > len(kept):
        errors.fail(f"--rows: the campaign has only {len(kept):,} usable rows; leave out the larger sizes")
    if sizes and min(sizes) < MIN_ROWS and not any(entry.chat for entry in kept[: min(sizes)]):
        errors.fail(f"--rows: a score needs at least {MIN_ROWS} plain rows; leave out the smaller sizes")
