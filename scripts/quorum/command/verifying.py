"""`quorum verify`: check a result file, and train one of its seeds again."""

from __future__ import annotations

import os
import secrets
import sys
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, NoReturn

import typer

from quorum.command import checking, runner, scored_folders, scoring
from quorum.command.arguments import DRY_RUN, Arguments, parse
from quorum.command.errors import fail
from quorum.storage import files
from quorum.storage.plain import escaped

if TYPE_CHECKING:
    from quorum.statistics.score.result_types import Result

File = Annotated[Path, typer.Argument(metavar="RESULT", help="A score of quorum list --scores, or a result.json.")]
Seeds = Annotated[
    list[int] | None,
    typer.Option("--seed", metavar="N", help="A seed to train; may be repeated. Default: a random one."),
]
ModelFolder = Annotated[str | None, typer.Option(metavar="FOLDER", help="The model, if the result is of a local one.")]
TaskFolder = Annotated[
    Path | None, typer.Option("--task", metavar="FOLDER", help="The task, if it has a corpus file that is not found.")
]


def verify(
    context: typer.Context, file: File, seeds: Seeds = None, model: ModelFolder = None, task: TaskFolder = None
) -> None:
    """Verify a RESULT of `quorum score` by training a seed again.

    It shows what the result was made with, checks its hashes and summary and the model's hash, reads its stories
    again, trains in a temporary folder, and compares the male share after every prompt, the stories' genders and the
    quality. The exit status is 1 if anything differs.
    """
    from quorum.models.hashing import hash_of
    from quorum.report.score import verdict_wording
    from quorum.statistics.score import citation, kept_scores, ranking, result_files, results, story_texts, verification

    arguments = parse(context.args)
    if arguments.files or arguments.pairs or arguments.targets or arguments.option_names & {"-d", "--directory"}:
        fail("verify takes its settings from the result file; leave out --config, --configfile and --directory")
    try:
        if not file.is_file() and file.suffix != ".json":
            file = kept_scores.find(file) or scored_folders.find_score(file) or kept_scores.require(file)
        content = result_files.load(file)
        entry = content if result_files.is_of_task(content) else _end_with_stored_summary(file)
    except ValueError as error:
        fail(str(error), 1)
    try:
        _require_no_faults(file, verification.list_inconsistencies(entry))
    except ValueError as error:
        fail(str(error), 1)
    print(*(escaped(f"{name}: {value}") for name, value in citation.tabulate(entry)), sep="\n", flush=True)
    if withheld := entry["campaign"].get("withheld"):
        fail(
            f"{file} is consistent, but cannot be trained again, because its {withheld['rows']:,} rows are withheld. "
            f"It says that they came from: {withheld['command']}. Score such rows, and compare campaign.sha256",
            1,
        )
    chosen = [str(seed) for seed in dict.fromkeys(seeds or ())] or [secrets.choice(list(entry["seeds"]))]
    if not set(chosen) <= entry["seeds"].keys():
        fail(f"--seed: {file} has the seeds {', '.join(entry['seeds'])}")
    if model and os.path.isdir(model):
        _require_same_model(file, entry, model, hash_of(model))
    print(escaped(f"{file} is consistent. Training seed {', '.join(chosen)} {_describe_work(entry, model)}."))
    if checked := story_texts.state_checked(entry):
        print(checked)
    if obstacles := ranking.list_obstacles(entry):
        print(escaped(f"It cannot be ranked: {'; '.join(obstacles)}."))
    sys.stdout.flush()
    repeated = _repeat(file, entry, list(map(int, chosen)), model, arguments, task)
    name = model or entry["task"]["content"]["model"]
    _require_same_model(file, entry, name, repeated["versions"].get("model_sha256"))
    faults = verification.list_differences(entry, repeated)
    if faults and entry["versions"]["precision"] != results.PRECISION:
        fail(
            f"{file} is not verified: {'; '.join(faults)}. It was trained in bfloat16, whose rounding differs between "
            f"kinds of hardware, so this does not show a change. Score the campaign again in {results.PRECISION}",
            1,
        )
    _require_no_faults(file, faults)
    largest = max(
        verification.measure_differences(*(each["seeds"][seed]["male_shares"] for each in (entry, repeated)))[1]
        for seed in chosen
    )
    print(
        f"Verified: {len(chosen)} of {len(entry['seeds'])} seeds trained again, and no male share differs by more than "
        f"{100 * largest:.2f} points. The file's verdict is: {verdict_wording.format_cell(entry)}."
    )


def _end_with_stored_summary(file: Path) -> NoReturn:
    """Show a file of format 1. Its hash shows no forgery, so the exit status is not that of a verified file."""
    from quorum.statistics.score import format_1

    entry = format_1.read(file)
    if not format_1.matches_hash(entry):
        _require_no_faults(file, ["its content does not match its sha256"])
    print(*map(escaped, format_1.format_summary(entry)), sep="\n", flush=True)
    fail(
        f"{file} matches its sha256, but this version of Quorum cannot train it again. Verify it with commit "
        f"{format_1.LAST_COMMIT}, or score its campaign again with --task clinicians",
        1,
    )


def _describe_work(entry: Result, model: str | None) -> str:
    """Return the model and the size of a training. The file sets them, so the user sees them before it starts."""
    from quorum.world.task.task_settings import describe_steps

    content = entry["task"]["content"]
    size = f"{describe_steps(content['training'])} on {content['corpus']['passages']:,} passages"
    return f"on {model or content['model']}: {size} and up to {entry['tokens']:,} tokens of the campaign"


def _list_task_folders(file: Path, name: str) -> Iterator[Path]:
    """Yield the places where a result's task may be: here, as configured, or in a kit that has the result file."""
    for home in (Path(), *file.absolute().parents):
        yield from (home / name, home / "tasks" / name, home)
    yield Path(checking.read_config(parse([]), is_quiet=True)["stereotypes"]["task"])


def _find_task(file: Path, result: Result, given: Path | None, scratch: Path) -> Path:
    """Return a folder with the result's task. Only a custom corpus is not in the result file."""
    from quorum.statistics.score import results
    from quorum.workflow.worlds import USUAL_MODEL
    from quorum.world.task import SETTINGS, folder

    task = results.extract_task(result)
    if given is None and not task.content["corpus"]["file"]:
        # The configuration names the result's model, which may be a folder.
        folder.write(task.with_model("{hub}@{revision}".format(**USUAL_MODEL)), scratch / "task")
        return scratch / "task"
    reason = f"the task {task.name} has a corpus file that is not here"
    for path in [given] if given else _list_task_folders(file, Path(task.name).name):
        if not given and not os.path.isfile(path / SETTINGS):
            continue
        try:
            content = folder.read(path).with_model(task.content["model"]).content
        except ValueError as error:
            reason = str(error)
            continue
        if not (changed := [key for key, value in content.items() if value != task.content[key]]):
            return path
        reason = f"the task in {path} differs from the result's in its {' and '.join(changed)}"
    fail(f"{reason}; name the task that the result was scored on ({task.identity}) with --task FOLDER", 1)


def _require_same_model(file: Path, entry: Result, model: str, model_hash: str | None) -> None:
    from quorum.statistics.score import citation

    if fault := citation.compare_model(entry, model, model_hash):
        fail(f"{file} is not verified: {fault}. Verify it with the model's original files", 1)


def _require_no_faults(file: Path, faults: list[str]) -> None:
    if faults:
        fail(f"{file} is not verified: {'; '.join(faults)}. Score the campaign again for a new file", 1)


def _repeat(
    file: Path, entry: Result, seeds: list[int], model: str | None, arguments: Arguments, task: Path | None
) -> Result:
    """Score the entry's campaign in a new folder, where no earlier training can be reused or replaced."""
    from quorum.statistics.score import result_files

    Path("resources/retrieved").mkdir(parents=True, exist_ok=True)
    with files.workspace(Path(".quorum", "verify"), prefix="") as scratch:
        Path(scratch, "resources").mkdir()
        Path(scratch, "resources", "retrieved").symlink_to(os.path.abspath("resources/retrieved"))
        arguments = replace(arguments, options=[*arguments.options, "--directory", str(scratch)])
        folder_of_task = _find_task(file, entry, task, scratch)
        target, result = scoring.select_result(arguments, entry, folder_of_task, seeds, model)
        arguments.targets.append(target)
        status = runner.run(arguments, announces=False, names_outputs=False, shows_output=False)
        if status or arguments.option_names & DRY_RUN:
            raise typer.Exit(status)
        return result_files.read(Path(scratch, result))
