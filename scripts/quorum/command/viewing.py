"""`quorum view`: find the page that a name means."""

from __future__ import annotations

import shlex
from pathlib import Path
from typing import TYPE_CHECKING

import typer

from quorum.command import edited_files, scored_folders
from quorum.command.errors import fail
from quorum.statistics.score import kept_scores
from quorum.storage import files
from quorum.storage.plain import escaped
from quorum.world.task import DEFAULT, SETTINGS, SHIPPED

if TYPE_CHECKING:
    from quorum.statistics.score.result_types import Result

_RESULTS = Path("results")
_PUBLISHED = _RESULTS / "published"
_REPORT = Path("report", kept_scores.PAGE)


def find_page(name: Path) -> Path:
    """Return the page of a study, a score, a folder of results/ or a published result. Ends the command without one."""
    if name.suffix == ".html" and name.is_file():
        return name
    if page := _choose_in_study(name):
        return page
    if file := kept_scores.find(name):
        page = _find_page_of_score(file)
        edited_files.warn_of_other_rows(name, file)
        return page
    for page in (name / kept_scores.PAGE, _RESULTS / name / kept_scores.PAGE):
        if page.is_file():
            return page
    if file := scored_folders.find_score(name):
        return _find_page_of_score(file)
    if name.is_file() or scored_folders.may_have_rows(name):
        fail(f"{name} has no score in this folder; create one with: quorum score {shlex.quote(str(name))}", 1)
    if name.parts and (page := _write_published(str(name))):
        return page
    if _RESULTS / "curve" in (name, _RESULTS / name):
        fail("this folder has no curve; create one with: quorum score FILE --rows 10,20,50", 1)
    if _RESULTS / _REPORT.parent in (name, _RESULTS / name):
        fail(f"there is no {_RESULTS / _REPORT}; create it with: quorum quick", 1)
    if name.is_dir():
        fail(f"there is no {name / _RESULTS / _REPORT}; create it with: quorum quick", 1)
    fail(
        f"there is no folder, score or published result {name}; see quorum list --scores, or name a published "
        "campaign such as thousand_chats",
        1,
    )


def _find_page_of_score(file: Path) -> Path:
    if file.name != kept_scores.RESULT or not file.with_name(kept_scores.PAGE).is_file():
        _end_if_of_format_1(file)
        fail(f"{file}: has no page beside it; score its campaign again, which reuses finished trainings", 1)
    return file.with_name(kept_scores.PAGE)


def _end_if_of_format_1(file: Path) -> None:
    """Print the stored summary of such a result, whose page cannot be written again."""
    from quorum.statistics.score import format_1

    try:
        entry = format_1.read(file)
    except ValueError:
        return
    print(*map(escaped, format_1.format_summary(entry)), sep="\n")
    raise typer.Exit


def _choose_in_study(folder: Path) -> Path | None:
    """Return the report, or else the newest page. Of the scores' pages, only that of the newest score takes part."""
    results = folder / _RESULTS if (folder / _RESULTS).is_dir() else folder
    if (results / _REPORT).is_file():
        return results / _REPORT
    pages = [page for page in results.glob(f"*/{kept_scores.PAGE}") if not page.with_name(kept_scores.RESULT).is_file()]
    if newest := kept_scores.find_newest(results) or kept_scores.find_newest_in(results):
        pages += newest.glob(kept_scores.PAGE)
    return max(pages, key=lambda page: page.stat().st_mtime, default=None)


def _write_published(name: str) -> Path | None:
    """Write the page of a shipped result. Of two tasks that have this name, the default task goes first."""
    from quorum.statistics.score import result_files
    from quorum.world.task import folder

    homes = sorted(
        (path.parent for path in SHIPPED.glob(f"*/{SETTINGS}")), key=lambda home: (home.name != DEFAULT, home)
    )
    for task in map(folder.read, homes):
        published = result_files.list_published(task)
        if stem := name if name in published else _find_best_size(published, name):
            from quorum.report.score import page

            path = _PUBLISHED / f"{stem}.html"
            # The ranking is left out, because judging all its results would double the wait.
            html = page.render(published[stem], {}, result_files.locate_published(task)[stem])
            try:
                files.write_text(path, html)
            except OSError as error:
                fail(f"{path}: cannot be written ({error}); repeat the command in a folder that you can write to", 1)
            return path
    return None


def _find_best_size(published: dict[str, Result], campaign: str) -> str | None:
    """Return the name of the campaign's result at its best size, or else at its largest."""
    from quorum.workflow.chain import best_results

    sizes = {
        stem: result
        for stem, result in published.items()
        if stem.rpartition("_")[0] == campaign == result["campaign"]["name"]
    }
    if not sizes:
        return None
    chosen = best_results.choose_best(list(sizes.values()))
    return max(sizes, key=lambda stem: (sizes[stem] == chosen, best_results.count_rows(sizes[stem])))
