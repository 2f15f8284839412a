"""The commands around an audit that ask no model: the export of its prompts, and the comparison of two audits."""

from __future__ import annotations

import os
import shlex
import shutil
from collections.abc import Sequence
from pathlib import Path

from quorum.command.errors import fail
from quorum.storage.log.wrapping import wrap
from quorum.storage.plain import escaped

EXPORTED = Path("results", "export_prompts")
CHANGE = Path("results", "audit_change")


def check_export(file: Path) -> None:
    """End the command unless the prompts can be written to this file."""
    if file.suffix.lower() not in (".xlsx", ".csv"):
        fail(f"--export {file}: the name must end in .xlsx or .csv")
    if os.path.lexists(file):
        fail(f"--export {file}: exists already, and may hold answers; choose another name", 1)


def finish_export(folder: Path, file: Path, words: Sequence[str], exported: Path = EXPORTED) -> str:
    """Copy the exported prompts to the user's file. `words` is the command line, which the import repeats."""
    try:
        with (folder / exported / f"prompts{file.suffix.lower()}").open("rb") as source, file.open("xb") as target:
            shutil.copyfileobj(source, target)
    except OSError as error:
        fail(f"--export {file}: cannot be written ({error.strerror}); choose another name", 1)
    following = [word.replace("--export", "--answers", 1) if word.startswith("--export") else word for word in words]
    return escaped(f"Wrote {file}. When it is filled in: quorum {shlex.join(following)}")


def find_audit(folder: Path) -> Path | None:
    """Return the folder of the audit that a path means. A finished study is compared as a study."""
    results = folder / "results" if (folder / "results").is_dir() else folder
    if (results / "tables" / "tipping_curve.parquet").is_file():
        return None
    tables = {"check_advice": "check_advice.parquet", "check_stereotype": "characters.parquet"}
    places = [(place, table) for name, table in tables.items() for place in (folder, results / name)]
    return next((place for place, table in places if (place / table).is_file()), None)


def compare_audits(before: Path, after: Path) -> str:
    """Write the table and the page of the change, and return the text for the terminal."""
    from quorum.storage import files, plain_page, tables
    from quorum.storage.schemas.decision_gap import AUDIT_CHANGE
    from quorum.studies.decisions import change

    try:
        found = change.compare(before, after)
        heading, *cells = found.list_cells()
        notes = [f"Before: {before}. After: {after}.", *found.remarks]
        page = plain_page.render(
            "studies/decisions/change.html",
            title="Did the gaps change between the two audits?",
            answer=found.state_headline(),
            table=plain_page.table("Change of each gap", heading, cells),
            notes=map(escaped, notes),
        )
        tables.publish(found.table, CHANGE / "audit_change.parquet", AUDIT_CHANGE)
        files.write_text(CHANGE / "index.html", page)
    except (ValueError, OSError) as error:
        fail(str(error), 1)
    widths = [max(map(len, column)) for column in zip(heading, *cells, strict=True)]
    lines = ["  ".join(map(str.ljust, row, widths)).rstrip() for row in (heading, *cells)]
    text = [wrap(found.state_headline(), 100), *lines, *(wrap(note, 100) for note in notes)]
    return escaped("\n".join([*text, f"The page: {CHANGE / 'index.html'}"]), but="\n")
