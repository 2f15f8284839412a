"""A folder's rows as the two files that a user can name as an input. No command reads them otherwise."""

from __future__ import annotations

import json
from collections.abc import Iterable
from pathlib import Path

from quorum.campaign import accepting, row_format
from quorum.campaign.entries import Entry, Submission
from quorum.planner.kit import withdrawal
from quorum.storage import files

COMBINED, KEPT = Path("results", "combined.jsonl"), Path("results", "kept.jsonl")


def write(submission: Submission, kept: Iterable[Entry], home: Path) -> None:
    """Write both files into a working folder, unless a single file was read. Neither is masked."""
    if submission.is_folder:
        withdrawal.remember([home / COMBINED, home / KEPT], submission, submission.entries, home)
        _write_rows(submission.entries, home / COMBINED)
        _write_rows(kept, home / KEPT)


def _write_rows(entries: Iterable[Entry], path: Path) -> None:
    lines = "".join(f"{json.dumps(_describe(entry))}\n" for entry in entries if entry.content is not None)
    # An unchanged file keeps its date, so that a study of it does not train again.
    if not path.is_file() or path.read_bytes() != lines.encode():
        files.write_text(path, lines)


def _describe(entry: Entry) -> dict[str, object]:
    content = {"messages" if entry.chat else "text": row_format.dump(entry.content or "")}
    general = {accepting.GENERAL: True} if entry.is_general else {}
    return {"agent": entry.contributor, "invented": entry.invented, **content, **general}
