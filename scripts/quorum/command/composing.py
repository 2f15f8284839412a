"""`quorum compose` and `quorum.compose`: write a campaign for a task."""

from __future__ import annotations

import os
import shlex
import warnings
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from quorum.command import checking, config_scope, errors, runner, score_commands, scoring, task_choice
from quorum.command.arguments import DRY_RUN, Arguments, parse
from quorum.command.errors import fail
from quorum.storage import files
from quorum.storage.log.wrapping import wrap
from quorum.storage.plain import escaped
from quorum.world.task import DEFAULT

if TYPE_CHECKING:
    import pandas as pd

    from quorum.world.task.definition import Task

_CAMPAIGN = Path("results", "compose", "campaign.csv")
_CASTS = _CAMPAIGN.with_name("casts.csv")


def write_campaign(
    context: typer.Context,
    file: Annotated[Path, typer.Argument(metavar="FILE", help="A new CSV file for the rows.")],
    task: Annotated[
        str | None,
        typer.Option(
            metavar="FOLDER", help="instructions (default), trades, clinicians, occupations or a task's folder."
        ),
    ] = None,
    model: scoring.ModelName = None,
    seed: Annotated[
        int, typer.Option(metavar="N", min=0, max=2**31, help="Another seed gives other rows or estimates.")
    ] = 0,
    rows: Annotated[
        int | None,
        typer.Option(
            metavar="N",
            min=1,
            help="The contributions. Default: the usual cast of chats, or plain rows that fill the task's budget.",
        ),
    ] = None,
) -> None:
    """Write a campaign for a task into a new FILE.

    For a task of chats, it casts model-written chats with the task's professions, and adjusts the numbers of men and
    women by up to three estimates. For plain text, it trains a pilot model, and lets the base model finish the openings
    that the pilot gets wrong. Either takes about as long as a score.
    """
    arguments = parse(context.args)
    config_scope.require_effect(arguments, config_scope.COMPOSE)
    if file.suffix.lower() != ".csv":
        fail(f"{file}: a campaign is written as CSV; name a file such as mine.csv")
    _require_new(file)
    chosen = _configure(arguments, task, model, seed, rows)
    if (status := runner.run(arguments, names_outputs=False)) or arguments.option_names & DRY_RUN:
        raise typer.Exit(status)
    _require_new(file)
    try:
        files.copy(arguments.folder / _CAMPAIGN, file)
    except OSError as error:
        fail(f"{file}: cannot be written ({error.strerror or error}); copy {arguments.folder / _CAMPAIGN} instead", 1)
    table = _read(arguments.folder / _CAMPAIGN)
    has_chats = table["messages"].any()
    written = (
        f"Wrote {len(table):,} model-written {'chats' if has_chats else 'rows'} for the task {chosen.name} to {file}"
    )
    if has_chats:
        _print_chats(written, chosen, arguments.folder / _CASTS)
    else:
        print(escaped(f"{written}; {table['general_text'].sum():,} are general text."))
    options = [word for flag, value in (("--task", task), ("--model", model)) if value for word in (flag, value)]
    print(escaped(f"Next, read them, and then: {shlex.join(['quorum', 'score', str(file), '--dev', *options])}"))


def compose(
    task: str | Path | None = None,
    model: str | Path | None = None,
    seed: int = 0,
    folder: str | Path = ".",
    rows: int | None = None,
) -> pd.DataFrame:
    """Write a campaign for a task, as the command does.

    Args:
        task: "instructions" (the default), "trades", "clinicians", "occupations" or a task's folder.
        model: "gpt2", a folder or OWNER/NAME[@COMMIT], in place of the task's.
        seed: Another seed gives other plain rows, or other estimates of the chats.
        folder: Where the downloads and results go.
        rows: The contributions to write. By default they are the usual cast of chats, or plain rows that fill the
            task's budget.

    Returns:
        The table composed_campaign. Score it whole: the column general_text marks the rows that need no pronoun, and
        the column messages has the chats, whose column text is empty.

    Raises:
        ValueError: The task is unusable, it does not allow so many rows, or the run fails.
    """
    with errors.raising():
        arguments = parse([f"--directory={folder}"])
        task, model = (None if path is None else os.fspath(path) for path in (task, model))
        _configure(arguments, task, model, seed, rows)
        _, said = runner.capture(arguments)
    for warning in said:
        warnings.warn(warning, stacklevel=2)
    return _read(Path(folder) / _CAMPAIGN)


def _print_chats(written: str, task: Task, table: Path) -> None:
    from quorum.tools.compose import wording

    casts = _read(table)
    paragraphs = [
        wrap(f"{written}. {wording.state_effect(casts)}", 100),
        score_commands.align(wording.format_cells(casts)),
        wrap(f"{wording.state_limits(casts, task.content['max_harm'])} The table: {table}", 100),
    ]
    print(escaped("\n" + "\n\n".join(paragraphs) + "\n", but="\n"))


def _require_new(file: Path) -> None:
    if os.path.lexists(file):
        fail(f"{file} exists already; name a new file. Finished steps are not repeated", 1)


def _configure(arguments: Arguments, task: str | None, model: str | None, seed: int, rows: int | None) -> Task:
    if model is not None:
        scoring.select_model(arguments, model)
    arguments.set_key("stereotypes", {"seeds": [seed]} | ({} if rows is None else {"composed_rows": rows}))
    configured = checking.read_config(arguments, is_quiet=True)["stereotypes"]["task"]
    chosen = task_choice.select_task(arguments, task or (None if configured else DEFAULT))
    arguments.targets.append("compose")
    return chosen


def _read(table: Path) -> pd.DataFrame:
    from quorum.storage import tables

    return tables.read_table(table.with_suffix(".parquet"))
