"""The commands `quorum quick` and `quorum run`."""

from __future__ import annotations

import sys
from dataclasses import replace
from pathlib import Path

import typer
import yaml

from quorum.command import config_scope, runner
from quorum.command.arguments import Arguments, parse
from quorum.storage.home import HOME
from quorum.storage.manifests import STUDIES
from quorum.storage.plain import escaped
from quorum.workflow import remembered
from quorum.workflow.replaced import differing, finished

QUICK = str(HOME / "config" / "quick.yaml")
PAGE = Path("results", "report", "index.html")


def is_quick(folder: Path = Path()) -> bool:
    """Whether the finished run of this folder is a small one, by what a study of one's own is least likely to set."""
    try:
        before = finished(folder / "results")
    except ValueError:  # The run reports the damaged file.
        return False
    small = yaml.safe_load(Path(QUICK).read_text(encoding="utf-8"))
    unchanged = {name for name in small if name in before and not differing(before, {name: small[name]})}
    return "scale" in unchanged and not unchanged.isdisjoint(STUDIES)


def _is_whole_study(arguments: Arguments) -> bool:
    """Whether no target is named. A word after an option that `parse` does not know may be one."""
    values = [word for word in arguments.options if not word.startswith("-") and "=" not in word]
    known = {arguments.value_of(name) for name in arguments.option_names & {"--directory", "-d", "--profile"}}
    known |= {arguments.value_of("--workflow-profile"), arguments.value_of("--executor"), "all"}
    return set(arguments.targets) <= {"all"} and all(word.isdigit() or word in known for word in values)


def _run_study(arguments: Arguments, after_preview: bool = False) -> int:
    # The last job, `all`, writes nothing. It is run again, so that the answer is shown even if nothing else is left.
    again = ["--force"] if _is_whole_study(arguments) else []
    arguments = replace(arguments, options=[*arguments.options, *again])
    return runner.run(arguments, asks=not after_preview, announces=not after_preview, after_preview=after_preview)


def quick(context: typer.Context) -> None:
    """Preview the default campaign's score and both papers' studies, on one seed."""
    arguments = parse(context.args)
    config_scope.require_effect_on_targets(arguments)
    raise typer.Exit(_run_study(replace(arguments, base_files=[QUICK])))


def run_study(context: typer.Context) -> None:
    """Run the whole study, or only the named TARGETS.

    The whole study begins with a one-seed preview of its report. `quorum list` shows the targets.
    """
    arguments = parse(context.args)
    config_scope.require_effect_on_targets(arguments)
    if not arguments.files:
        arguments.base_files = remembered.find([*arguments.targets, *arguments.options])
    is_usual = arguments.option_names <= {"--cores", "-c", "--directory", "-d"} and _is_whole_study(arguments)
    is_new = not (arguments.folder / PAGE).exists() or (not arguments.files and is_quick(arguments.folder))
    if not (is_usual and is_new):
        raise typer.Exit(_run_study(arguments))
    print(escaped(arguments.describe_layers()), file=sys.stderr)
    preview = replace(arguments, targets=["report"], pairs=[*arguments.pairs, "first_look=True"])
    status = runner.run(preview, asks=True, title="Preview from one seed; the full study follows", announces=False)
    raise typer.Exit(status or _run_study(arguments, after_preview=True))
