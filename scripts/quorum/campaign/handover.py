"""The tables in which a command hands a campaign's kept rows to the workflow's jobs.

Their paths follow from their content, so the same rows are not trained twice, and two commands share no other file.
"""

from __future__ import annotations

import contextlib
import json
import re
import shutil
from pathlib import Path
from typing import NamedTuple

import pandas as pd

from quorum.campaign import contribution_table
from quorum.campaign.entries import Campaign, Entry, Submission
from quorum.storage import files
from quorum.storage.copy_register import CAMPAIGNS
from quorum.storage.plain import escaped
from quorum.world.task.definition import hash_json

_ORIGINS = "origins.json"


class Tables(NamedTuple):
    """rows: without contributors, so that a new name repeats no training. named: with them, and the campaign's name."""

    rows: Path
    named: Path


def store(campaign: Campaign, name: str, home: Path, scratch: Path | None = None) -> Tables:
    """Write the tables into a working folder, and return their paths from there.

    scratch: a temporary folder that gets the missing tables instead, for a dry run.
    """
    table = campaign.tabulate()
    folder = CAMPAIGNS / campaign.identity
    stem = re.sub(r"[{}<>/\\]", "_", escaped(name))[:60] or "unnamed"
    named = folder / hash_json(table["contributor"].tolist())[:16] / f"{stem}.parquet"
    tables = Tables(
        _write_once(table.assign(contributor=None), folder / "rows.parquet", home, scratch),
        _write_once(table, named, home, scratch),
    )
    if not scratch:
        for earlier in set((home / folder).glob("*/")) - {
            home / named.parent
        }:  # A contributor's name may be withdrawn.
            shutil.rmtree(earlier, ignore_errors=True)
        places = [(entry.file, entry.row) for entry in campaign.kept]
        origins = {"path": str(campaign.submission.path), "places": places}
        files.write_text(home / named.with_name(_ORIGINS), json.dumps(origins))
    return tables


def restore(named: Path) -> Submission:
    """Return a table's rows at the places where the user wrote them."""
    origins = json.loads(named.with_name(_ORIGINS).read_bytes())
    rows = contribution_table.list_rows(contribution_table.load(named))
    pairs = zip(origins["places"], rows, strict=True)
    entries = tuple(Entry(file, number, row, is_general=True) for (file, number), row in pairs)
    return Submission(Path(origins["path"]), entries, any(entry.chat for entry in entries))


def _write_once(table: pd.DataFrame, path: Path, home: Path, scratch: Path | None) -> Path:
    with contextlib.suppress(ValueError):  # A missing or damaged file is written again.
        if contribution_table.load(home / path)["contribution_id"].tolist() == table["contribution_id"].tolist():
            return path
    path = scratch / path if scratch else path
    contribution_table.write(table, home / path)
    return path
