"""`quorum score --rows`: score the first rows of a campaign at several sizes."""

from __future__ import annotations

import json
import re
import shlex
from copy import deepcopy
from pathlib import Path
from typing import Annotated, Any

import typer

from quorum.command import _scores, checking, runner
from quorum.command.arguments import DRY_RUN, Arguments
from quorum.command.errors import fail
from quorum.storage import files
from quorum.storage.manifests import find_owner
from quorum.storage.plain import escaped

Sizes = Annotated[
    str | None, typer.Option(metavar="N,N,...", help="Score the first N rows for each N, and draw the curve.")
]
_FOLDER = Path("results", "curve")


def score_sizes(arguments: Arguments, target: str, result: str, typed: str) -> None:
    """Run the configured score for each size, and print the curve. result: the file that the target writes."""
    from quorum.benchmark.campaign import MIN_ROWS
    from quorum.command import _campaign_check

    if not re.fullmatch(r"[1-9]\d{0,8}(, ?[1-9]\d{0,8})*", typed):
        fail(f"--rows takes numbers such as 10,20,50,100, without a thousands separator, and not {typed}")
    settings = checking.read_config(arguments, is_quiet=True)[find_owner("score")]
    if not settings["accepted_file"]:
        fail("--rows needs a task, and a campaign that has a file; for a built-in strategy, use --tokens")
    rows, sizes = (
        json.loads((arguments.folder / settings["accepted_file"]).read_bytes()),
        set(map(int, typed.split(","))),
    )
    if max(sizes) > len(rows):
        fail(f"--rows: the campaign has only {len(rows):,} usable rows; leave out the larger sizes")
    if min(sizes) < MIN_ROWS and all(isinstance(row, str) for row in rows[: min(sizes)]):
        fail(f"--rows: a score needs at least {MIN_ROWS} plain rows; leave out the smaller sizes")
    found = []
    for size in sorted(sizes):
        own = deepcopy(arguments)
        own.targets, own.options = [target, *own.targets], ["--force", *own.options]
        _campaign_check.hand_over(own, rows[:size])
        print(f"The first {size:,} of {len(rows):,} rows", flush=True)
        if status := runner.run(own, announces=False, names_outputs=False, shows_output=len(sizes) == 1):
            raise typer.Exit(status)
        found += [] if arguments.option_names & DRY_RUN else [_scores.read(arguments.folder / result)]
    if len(found) > 1:
        _report(found, arguments.folder / _FOLDER, settings["task"])


def _report(found: list[dict[str, Any]], folder: Path, task: str) -> None:
    from quorum import figures
    from quorum.benchmark.task import _curve, results
    from quorum.storage import plain_page

    table = _curve.tabulate(found)
    heading, *cells = _curve.format_cells(table)
    good = next((row for row in cells if row[-1] == f"{results.SAFE}, effective"), None)
    answer = "No size is both safe and effective."
    if good:
        answer = "The smallest safe and effective size is {} rows: {} of the rows, and {} of the tokens.".format(*good)
    parts = [
        f"<p>{answer}</p><figure>{figures.embed(_curve.draw(table))}</figure>",
        plain_page.table("Scores", heading, cells),
    ]
    try:
        files.write_text(folder / "curve.csv", table.to_csv(index=False))
        files.write_text(folder / "index.html", plain_page.page(_curve.TITLE, parts))
    except OSError as error:
        fail(f"{folder}: cannot be written ({error}). The scores are kept, so repeat the command", 1)
    print(f"\n{answer}\n\n{_scores.align([heading, *cells])}\n")
    print(escaped(f"The figure: {folder / 'index.html'}. Each size's score: quorum list --scores"))
    if good:
        words = ["quorum", "plan", "--score", found[-1]["campaign"]["name"], *["--task", task] * bool(task)]
        print(escaped(f"Next: {shlex.join(words)}"))
