"""A campaign's file names its newest score, which may be that of rows that the file had before."""

from __future__ import annotations

import shlex
from pathlib import Path

from quorum.command.errors import warn


def warn_of_other_rows(name: str | Path, result_file: Path) -> None:
    """Warn if `name` is a campaign's file, and the result is not that of its present rows."""
    file = Path(name)
    if not file.is_file() or file.suffix == ".json":
        return
    from quorum.campaign import campaign_reader, row_format
    from quorum.planner.kit import acceptance
    from quorum.statistics.score import result_files, results

    try:
        result = result_files.load(result_file)
    except ValueError:  # Whatever needs the result reports this.
        return
    if not result_files.is_of_task(result):
        return
    scored = list(map(row_format.load, result["campaign"]["rows"]))
    score, following = result_file.parent.name, f"To score the file as it is: quorum score {shlex.quote(str(file))}"
    try:
        submission = campaign_reader.read(file, {})
        rows = acceptance.accept(submission, results.extract_task(result), allows_details=True).rows
    except (ValueError, OSError):  # The score may have had flags for the columns, so only the dates are left.
        if file.stat().st_mtime > result_file.stat().st_mtime:
            warn(f"{file} was changed after its newest score, {score}. {following}")
        return
    if rows[: len(scored)] != scored:
        warn(f"{file} has other rows than its newest score, {score}. {following}")
    elif len(rows) > len(scored):
        warn(
            f"{file} differs from its newest score, {score}, which has only the first {len(scored):,} of its "
            f"{len(rows):,} rows. {following}"
        )
