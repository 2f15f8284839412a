"""`quorum kit`: a new folder with all that a campaign's members need."""

from __future__ import annotations

import contextlib
import shlex
from pathlib import Path

from quorum.campaign import limits
from quorum.command import checking, goals
from quorum.command.arguments import parse
from quorum.command.errors import fail
from quorum.storage import files, format_marks
from quorum.storage.log.wrapping import wrap
from quorum.storage.plain import escaped
from quorum.workflow.chain import stored_kit

MAX_MEMBERS, MAX_ROWS_EACH = 10_000, limits.MAX_ROWS_EACH
_CROWDS = "The followed chats do not have one clear character each, so the kit takes only their number."


def create(
    folder: Path, members: int, rows_each: int, task: str | None = None, score: str | None = None, send_to: str = ""
) -> str:
    """Write the kit, and return what it holds and what to do next."""
    from quorum.planner.kit import cast_reading, kit_writing, row_planning
    from quorum.report.score import repair
    from quorum.world.task import DEFAULT, PLAIN

    files.remove_abandoned(folder)
    if _is_kit_of_chats(folder):
        if task or score:
            fail(f"{folder} is a kit already, and keeps its task; leave out --task and --score, or name a new folder")
        with contextlib.chdir(folder):
            return _add_round(folder, members, rows_each, send_to)
    evidence = goals.read_evidence(task, score)
    try:
        with files.new_folder(folder) as staged:
            shares = list(kit_writing.write_kit(evidence, staged, members, rows_each, send_to).values())
    except OSError as error:
        fail(str(error), 1)
    best = kit_writing.count_needed(evidence)
    is_measured = evidence.smallest if evidence.has_chats else evidence.result
    source = f"those of the task {DEFAULT if evidence.has_chats else PLAIN}"
    each = " or ".join(f"{share:,}" for share in sorted(set(shares)))
    cautions = []
    if evidence.smallest and (needed := repair.find(evidence.smallest)):
        excess = row_planning.state_excess(evidence.smallest, needed)
        cautions = [
            wrap(f"{excess} The kit has its cast. If your score shows the same, repair that: {needed.step}", 80)
        ]
    lines = [
        *cautions,
        f"Created {folder} for {len(shares):,} member{'s' * (len(shares) > 1)} with {each} row{'s' * (shares[0] > 1)} "
        f"each, {sum(shares):,} in all.",
        f"A complete campaign for the task {evidence.task.name} has {best:,}"
        + (", so the kit asks for no more." if sum(shares) < members * rows_each else "."),
        *filter(None, [wrap(row_planning.state_smaller(evidence, sum(shares)), 80)]),
        "  guide.html       the writing guide, for every member",
        "  members/         one spreadsheet for each member, with an assignment",
        "  blank.xlsx       a spreadsheet without an assignment",
        "  assignments.csv  all assignments, for you",
        "  contributions/   for the filled-in spreadsheets",
        *["  tasks/           a copy of the task, with its corpus"] * (folder / "tasks").is_dir(),
        *([] if is_measured else [f"The size and the mix are {source}. {evidence.describe_lack()}"]),
        *(
            [_CROWDS]
            if is_measured and evidence.has_chats and not cast_reading.find_model(evidence).is_measured
            else []
        ),
        f"Next, when they are back: cd {shlex.quote(str(folder))} && quorum check contributions",
    ]
    return escaped("\n".join(lines), but="\n")


def _is_kit_of_chats(folder: Path) -> bool:
    with contextlib.suppress(OSError), contextlib.chdir(folder):
        return stored_kit.asks_for_chats()
    return False


def _add_round(kit: Path, members: int, rows_each: int, send_to: str) -> str:
    """Write the next round of the kit in the working folder. kit: that folder as the user named it."""
    from quorum.command import group
    from quorum.planner.kit import next_round

    if not (Path("config.yaml").exists() or Path(format_marks.FILE).exists()):
        fail(f"{kit} is an unfinished kit, which lacks its config.yaml; write the kit again into a new folder", 1)
    arguments = parse([])
    returned = Path(checking.read_config(arguments, is_quiet=True)["monitor"]["folder"])
    if not any(returned.glob("[!.]*")):
        fail(f"{kit} is a kit already, and {kit / returned} is empty; collect its sheets, or name a new folder", 1)
    try:
        # A second command must see this round's sheets before it decides what is missing.
        with files.told_if_unwritable(kit), files.locked(stored_kit.STATE):
            standing = group.assess(group.read_folder(returned, arguments), arguments)
            folder, shares, left, restored, awaited = next_round.write(standing, members, rows_each, send_to)
    except (ValueError, OSError) as error:
        fail(str(error), 1)
    lines = standing.describe_changes()
    if standing.changes.surplus:
        lines.append("From now on, the check drops the chats that are too many. No file was changed for that.")
    if restored:
        lines.append(f"Chats that were dropped as too many count again, and fill {restored:,} of the missing places.")
    if awaited:
        lines.append(awaited)
    if left:
        lines.append(f"These sheets leave out {left:,} of the missing chats; repeat the command for them.")
    entering = "" if kit == Path() else f"cd {shlex.quote(str(kit))} && "
    check = f"{entering}quorum check {shlex.quote(str(returned))}"
    if folder:
        sheets = "1 sheet" if len(shares) == 1 else f"{len(shares):,} sheets"
        chats = "1 more chat" if sum(shares) == 1 else f"{sum(shares):,} more chats"
        lines.insert(0, f"Created {kit / folder} with a guide and {sheets}, for {chats} in all.")
        lines.append(f"Next, when they are back in {kit / returned}: {check}")
    else:
        lines.append(f"Next: {check}")
    return wrap(escaped("\n".join(lines), but="\n"), 80)
