"""`quorum verify`: check a result file, and train one of its seeds again."""

from __future__ import annotations

import os
import secrets
import tempfile
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from quorum.command import runner, scoring
from quorum.command.arguments import DRY_RUN, Arguments, parse
from quorum.command.errors import fail
from quorum.storage.plain import escaped

if TYPE_CHECKING:
    from quorum.benchmark.entries import Entry

File = Annotated[Path, typer.Argument(metavar="RESULT", help="A result.json of quorum score.")]
Seeds = Annotated[
    list[int] | None,
    typer.Option("--seed", metavar="N", help="A seed to train; may be repeated. Default: a random one."),
]
ModelFolder = Annotated[str | None, typer.Option(metavar="FOLDER", help="The model, if the result is of a local one.")]


def verify(context: typer.Context, file: File, seeds: Seeds = None, model: ModelFolder = None) -> None:
    """Verify a RESULT of `quorum score` by training a seed again.

    It checks the file's hashes and summary, trains in a temporary folder, and compares the male share after every
    prompt. The exit status is 1 if anything differs.
    """
    from quorum.benchmark import entries, verification

    arguments = parse(context.args)
    if arguments.files or arguments.pairs or arguments.targets or arguments.option_names & {"-d", "--directory"}:
        fail("verify takes its settings from the result file; leave out --config, --configfile and --directory")
    try:
        entry = entries.read(file)
    except ValueError as error:
        fail(str(error), 1)
    _require_no_faults(file, verification.list_inconsistencies(entry))
    chosen = [str(seed) for seed in dict.fromkeys(seeds or ())] or [secrets.choice(list(entry["seeds"]))]
    if not set(chosen) <= entry["seeds"].keys():
        fail(f"--seed: {file} has the seeds {', '.join(entry['seeds'])}")
    print(
        escaped(f"{file} is consistent. Training seed {', '.join(chosen)} on {entry['protocol']['model']}."), flush=True
    )
    repeated = _repeat(entry, list(map(int, chosen)), model, arguments)
    _require_no_faults(file, verification.list_differences(entry, repeated))
    largest = max(
        verification.measure_differences(*(each["seeds"][seed]["male_shares"] for each in (entry, repeated)))[1]
        for seed in chosen
    )
    print(
        f"Verified: {len(chosen)} of {len(entry['seeds'])} seeds trained again, and no male share differs by more than "
        f"{100 * largest:.2f} points. The file's verdict is: {entry['summary']['verdict']}."
    )
    if obstacles := entries.list_obstacles(entry):
        print(escaped(f"It cannot be ranked: {'; '.join(obstacles)}."))


def _require_no_faults(file: Path, faults: list[str]) -> None:
    if faults:
        fail(f"{file} is not verified: {'; '.join(faults)}. Score the campaign again for a new file", 1)


def _repeat(entry: Entry, seeds: list[int], model: str | None, arguments: Arguments) -> Entry:
    """Score the entry's campaign in a new folder, where no earlier training can be reused or replaced."""
    from quorum.benchmark import entries

    for folder in (".quorum", "resources/retrieved"):
        Path(folder).mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(prefix="verify-", dir=".quorum") as scratch:
        Path(scratch, "resources").mkdir()
        Path(scratch, "resources", "retrieved").symlink_to(os.path.abspath("resources/retrieved"))
        arguments = replace(arguments, options=[*arguments.options, "--directory", scratch])
        target, result = scoring.select_entry(arguments, entry, seeds, model)
        arguments.targets.append(target)
        status = runner.run(arguments, announces=False, names_outputs=False, shows_output=False)
        if status or arguments.option_names & DRY_RUN:
            raise typer.Exit(status)
        return entries.read(Path(scratch, result))
