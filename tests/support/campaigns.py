"""A campaign's file as a score takes it."""

import json
from pathlib import Path

from quorum.campaign import campaign_reader, scorable
from quorum.planner.kit import acceptance, combined_files, combining


def write_rows(rows, folder):
    records = ({"text": row} if isinstance(row, str) else row for row in rows)
    (file := Path(folder, "rows.jsonl")).write_text("".join(f"{json.dumps(record)}\n" for record in records))
    return file


def tabulate(source, columns, task, warn, is_strict=False):
    """Return the table of the kept rows of a file or a list, indexed by their rows there."""
    submission = (
        campaign_reader.from_rows(source) if isinstance(source, list) else campaign_reader.read(source, columns)
    )
    campaign = acceptance.accept(submission, task)
    # These tests are of the files, whose rows need not be about the task's professions.
    scorable.require(campaign, lambda text: "no row names" in text or warn(text), "confirm it", is_strict)
    return campaign.tabulate().set_axis([entry.row for entry in campaign.kept])


def combine(folder, columns, target, warn):
    """Write a folder's rows to a file."""
    submission = combining.read(folder, columns)
    combined_files.write(submission, (), target.parent)
    (target.parent / combined_files.COMBINED).replace(target)
    for warning in submission.warnings:
        warn(warning)
