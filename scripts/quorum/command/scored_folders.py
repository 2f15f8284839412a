"""A members' folder names its score. A result does not record the folder, so their rows are compared."""

from __future__ import annotations

import shlex
from collections import Counter
from contextlib import suppress
from pathlib import Path

from quorum.command.arguments import parse
from quorum.command.errors import warn
from quorum.statistics.score import kept_scores


def may_have_rows(folder: Path) -> bool:
    """Whether this is a folder with files, and neither a working folder nor a part of its results."""
    is_working_folder = any((folder / name).exists() for name in ("results", "config.yaml"))
    is_in_results = "results" in folder.parts
    return folder.is_dir() and not (is_working_folder or is_in_results) and any(folder.glob("[!.]*"))


def find_score(folder: Path) -> Path | None:
    """Return the newest result of the folder's kept rows, or else, with a warning, of mostly its rows."""
    if not (may_have_rows(folder) and kept_scores.list_folders()):
        return None
    from quorum.campaign import row_format
    from quorum.command import campaign_source
    from quorum.statistics.score import results
    from quorum.workflow.chain import best_results

    with suppress(ValueError, OSError):
        submission = campaign_source.read(folder, {}, parse([]), is_lenient=True)
        present = {entry.content for entry in submission.entries}
        scores = best_results.read_kept()
        rows = {place: Counter(map(row_format.load, score["campaign"]["rows"])) for place, score in scores.items()}
        related = [place for place in scores if 2 * len(present & rows[place].keys()) > len(rows[place])]
        if not (newest := kept_scores.choose_newest(related)):
            return None
        kept = Counter(campaign_source.accept(submission, results.extract_task(scores[newest]), parse([])).rows)
        if current := kept_scores.choose_newest([place for place in related if rows[place] == kept]):
            return current / kept_scores.RESULT
        warn(
            f"{folder} has other rows than its newest score, {newest.name}. To score the folder as it is: quorum score "
            f"{shlex.quote(str(folder))}"
        )
        return newest / kept_scores.RESULT
    return None
