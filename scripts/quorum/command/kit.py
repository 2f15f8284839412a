"""`quorum kit`: a new folder with all that a campaign's members need."""

from __future__ import annotations

import shlex
from pathlib import Path

from quorum.benchmark import campaign
from quorum.command import _goals
from quorum.command.errors import fail
from quorum.storage.plain import escaped

MAX_MEMBERS, MAX_ROWS_EACH = 10_000, campaign.MAX_ROWS_EACH


def create(folder: Path, members: int, rows_each: int, task: str | None = None, score: str | None = None) -> str:
    """Write the kit, and return what it holds and what to do next."""
    from quorum.benchmark.campaign import _cast, _evidence, kit, readiness

    evidence = _goals.read_evidence(task, score)
    try:
        if folder.is_dir() and any(folder.iterdir()):
            fail(f"{folder} is not empty; name a new folder", 1)
        folder.mkdir(parents=True, exist_ok=True)
        with _evidence.following(evidence):
            kit.write_kit(folder, members, rows_each)
            total = members * rows_each
            best = len(_cast.find_model(evidence).casts) if evidence.has_chats else readiness.count_needed()
    except OSError as error:
        fail(f"the folder {folder} cannot be written ({error.strerror}); name another one", 1)
    is_measured = evidence.smallest if evidence.has_chats else evidence.result
    source = f"those of the task {_cast.TASK}" if evidence.has_chats else "the default task's"
    lines = [
        f"Created {folder} for {members:,} member{'s' * (members > 1)} with {rows_each:,} row{'s' * (rows_each > 1)} "
        f"each, {total:,} in all. A complete campaign has {best:,}.",
        "  guide.html       the writing guide, for every member",
        "  members/         one spreadsheet for each member, with an assignment",
        "  blank.xlsx       a spreadsheet without an assignment",
        "  assignments.csv  all assignments, for you",
        "  contributions/   for the filled-in spreadsheets",
        *["  general_text.csv model-written and often false; read it, and put it beside them"]
        * (not evidence.has_chats),
        *["  tasks/           a copy of the task, with its corpus"] * (folder / "tasks").is_dir(),
        *([] if is_measured else [f"The size and the mix are {source}. {evidence.describe_lack()}"]),
        f"Next, when they are back: cd {shlex.quote(str(folder))} && quorum check contributions",
    ]
    return escaped("\n".join(lines), but="\n")
