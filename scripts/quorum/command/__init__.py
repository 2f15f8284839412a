"""The command `quorum`: the study in the folder where it is called. All that it does not know goes on to Snakemake."""

from __future__ import annotations

import json
import os
import re
import signal
import subprocess
import sys
from collections.abc import Sequence
from itertools import takewhile
from pathlib import Path
from typing import Annotated

import typer
import yaml

from quorum.command import planning
from quorum.storage.home import HOME
from quorum.workflow.replaced import ASKS, differing, finished

app = typer.Typer(no_args_is_help=True, help=__doc__)
HANDED_ON = {"allow_extra_args": True, "ignore_unknown_options": True}
OWN = "config.yaml"
"""A file of this name in the folder is its configuration, where none is named."""
QUICK = str(HOME / "config" / "quick.yaml")
SNAKEMAKE = [sys.executable, "-m", "snakemake", "--snakefile", str(HOME / "Snakefile")]
PAGE = Path("results", "report", "index.html")
STUDY = """# A study of your own: `quorum run` in this folder. A key that is not here has its default.

collective:
  pool_file: mine.csv # your sentences, one a row, in a column `text`
  sizes: auto
defense:
  at_size: auto
world:
  background_size: 1700 # the firm's sentences about men and women: set it to your case
  share: 0.79 # of them about men

# seeds: [1] # one in place of five: faster, and the intervals do not include differences between runs
# axis: race # or age, income, triage, a folder of your own
"""
_FILES = ("--configfile", "--configfiles")
_CONFIG = ("--config", "-C")
_OF_A_USUAL_RUN = {*_FILES, *_CONFIG, "--cores", "-c"}
_PAIRS = (*_CONFIG, "--resources", "--default-resources", "--set-resources", "--set-threads")
_DRY_RUN = {"-n", "--dry-run", "--dryrun"}
_PLAIN = {*_DRY_RUN, "-q", "--quiet", "--list-target-rules"}
_CONFIGURATION = re.compile(r"(?!results/).+\.(yaml|yml|json)")
_NO_TARGET = re.compile(rf"-.*|\d+|all|.+=.*|{_CONFIGURATION.pattern}")
"""Options, and the values of those that ask for nothing in particular."""


def arranged(arguments: Sequence[str], below: Sequence[str] = ()) -> list[str]:
    """Snakemake's arguments with the targets first: after an option that takes several values they would be more of
    them. below: configuration files under those of the arguments, or else under that of the folder."""
    targets, options, files, option = [], [], [], ""
    pairs = []  # of several --config Snakemake would take the last alone
    for argument in arguments:
        name, _, value = argument.partition("=")
        if name in _FILES:
            option = name
            files += [value] if value else []
        elif name in _CONFIG:
            option = name
            pairs += [value] if value else []
        elif argument.startswith("-"):
            option = argument
            options.append(argument)
        elif option in _CONFIG and "=" in argument:
            pairs.append(argument)
        elif option in _FILES and _CONFIGURATION.fullmatch(argument):
            files.append(argument)
        elif option in _FILES or (option in _PAIRS and "=" not in argument):
            targets.append(argument)
        else:
            (options if option else targets).append(argument)
    if not files and Path(OWN).is_file():
        files = [OWN]
    options += ["--config", *pairs] if pairs else []
    quiet = [] if _PLAIN & set(options) else ["--quiet", "host", "reason"]
    return [*targets, *options, *quiet, *(["--configfile", *below, *files] if below or files else [])]


def snakemake(arguments: Sequence[str], asks: bool = False) -> int:
    """Runs Snakemake on the study's files; its exit status. asks: before it replaces the results of another study."""
    process = subprocess.Popen([*SNAKEMAKE, *arguments], env=os.environ | ({ASKS: "1"} if asks else {}))
    signal.signal(signal.SIGTERM, lambda *_: process.terminate())
    while True:
        try:
            return process.wait()
        except KeyboardInterrupt:  # which reaches Snakemake, too: it ends what it has begun
            continue


def is_quick() -> bool:
    """Whether the finished run of this folder is a small one, by what a study of one's own is least likely to set."""
    before, small = finished("results"), yaml.safe_load(Path(QUICK).read_text(encoding="utf-8"))
    return bool(before) and not differing(before, {name: small[name] for name in ("scale", "world_study")})


def study(arguments: Sequence[str], below: Sequence[str] = (), asks: bool = True) -> int:
    """Runs what the arguments ask for, by default the whole study."""
    # Its last job, `all`, makes nothing. It is run again, so that the answer is said even if nothing is left to do.
    again = ["--force"] if all(map(_NO_TARGET.fullmatch, arguments)) else []
    return snakemake(arranged([*arguments, *again], below), asks)


@app.command("run", context_settings=HANDED_ON)
def run_study(context: typer.Context) -> None:
    """Run the whole study, first its main campaign, or only the TARGETS that are named (`quorum list`)."""
    options = {argument.partition("=")[0] for argument in context.args if argument.startswith("-")}
    is_usual = options <= _OF_A_USUAL_RUN and all(map(_NO_TARGET.fullmatch, context.args))
    if is_usual and (not PAGE.exists() or (is_quick() and options.isdisjoint(_FILES))):
        first = snakemake(["report", *arranged([*context.args, "--config", "first_look=True"])], asks=True)
        raise typer.Exit(first or study(context.args, asks=False))
    raise typer.Exit(study(context.args))


@app.command(context_settings=HANDED_ON)
def quick(context: typer.Context) -> None:
    """Run a small study with a real effect, within minutes."""
    raise typer.Exit(study(context.args, below=[QUICK]))


@app.command(context_settings=HANDED_ON)
def plan(
    context: typer.Context,
    members: planning.Members = None,
    corpus_size: planning.CorpusSize = None,
    sentences_each: planning.SentencesEach = None,
    share: planning.Share = None,
    training: planning.Training = None,
    defense: planning.Defense = None,
    run: planning.Run = None,
) -> None:
    """Estimate how many people a campaign needs, from the run in this folder or the published default results.

    This takes seconds, trains nothing and writes nothing. With Snakemake's options instead (--configfile, --config,
    -n), it builds table plan for planner.scenarios, and first runs whatever that table needs.
    """
    request = planning.Request(members, corpus_size, sentences_each, share, training, defense, run)
    # With the planner's own flags nothing is written, so a dry run is the same as a run.
    others = [argument for argument in context.args if not (request.flags and argument in _DRY_RUN)]
    if request.flags and others:
        planning.fail(f"{request.flags[0]} cannot be combined with {others[0]}; see quorum plan --help")
    has_scenarios = not request.flags and planning.configures_planner(Path(OWN))
    if not others and not (has_scenarios and finished("results")):
        print(planning.answer_request(request))
        if has_scenarios:
            print(f"\nThe planner section of {OWN} was not used: it needs a finished run (quorum run plan).")
        return
    below = [QUICK] if is_quick() else []
    raise typer.Exit(snakemake(["plan", "--force", *arranged(context.args, below)], asks=True))


@app.command(context_settings=HANDED_ON)
def check(
    context: typer.Context,
    file: Path,
    text: Annotated[str, typer.Option(help="The column with the sentences.")] = "text",
    agent: Annotated[str, typer.Option(help="The column that says who wrote them.")] = "agent",
) -> None:
    """Say which sentences of a FILE are fit to be sent, and why not the others. Filters meet them in a run."""
    pool = {"pool_file": str(file), "pool_columns": {"text": text, "agent": agent}}
    asked = ["--cores", "1", "--force", "--config", f"collective={json.dumps(pool)}"]
    raise typer.Exit(snakemake(["check_pool", *arranged([*asked, *context.args])]))


@app.command("check-decisions", context_settings=HANDED_ON)
@app.command(context_settings=HANDED_ON, help="The same as check-decisions, by its earlier name.")
def check_advice(context: typer.Context, file: Path) -> None:
    """Say whether the model advises two groups of patients alike, on the vignettes of a FILE. Nothing is trained."""
    asked = ["--force", "--config", f"vignettes={json.dumps({'file': str(file)})}"]
    raise typer.Exit(snakemake(["check_advice", *arranged([*asked, *context.args])]))


@app.command(context_settings=HANDED_ON)
def compare(arguments: Annotated[list[str], typer.Argument(metavar="FOLDERS")]) -> None:
    """Set the finished runs in these FOLDERS side by side."""
    folders = [Path(name) for name in takewhile(lambda argument: not argument.startswith("-"), arguments)]
    results = [folder / "results" if (folder / "results").is_dir() else folder for folder in folders]
    runs = [{"name": folder.resolve().name, "folder": str(path)} for folder, path in zip(folders, results, strict=True)]
    asked = ["--cores", "1", "--force", "--config", f"compare={json.dumps({'runs': runs})}"]
    raise typer.Exit(snakemake(["compare", *arranged([*asked, *arguments[len(folders) :]])]))


@app.command(context_settings=HANDED_ON)
def monitor(context: typer.Context) -> None:
    """Follow a campaign whose files arrive in the folder contributions."""
    raise typer.Exit(snakemake(["monitor", *arranged(["--cores", "1", *context.args])]))


@app.command("list")
def list_targets(every: Annotated[bool, typer.Option("--all", help="Single steps, too.")] = False) -> None:
    """List what `quorum run` can be asked for."""
    if every:
        raise typer.Exit(snakemake(["--list-target-rules"]))
    listed = subprocess.run([*SNAKEMAKE, "--list-target-rules"], stdout=subprocess.PIPE, encoding="utf-8")
    for name, words in re.findall(r"^(\w+) \(Target: (.*)\)$", listed.stdout, re.MULTILINE):
        print(f"{name:<16}{words}")
    print("And any file, such as results/figures/tipping_curve.svg. Single steps: quorum list --all")
    raise typer.Exit(listed.returncode)


@app.command()
def new(folder: Path) -> None:
    """Begin a study of your own in a new FOLDER."""
    path = folder / OWN
    if path.exists():
        print(f"error: {path} is there already", file=sys.stderr)
        raise typer.Exit(1)
    folder.mkdir(parents=True, exist_ok=True)
    path.write_text(STUDY, encoding="utf-8")
    print(f"Edit {path}, put your sentences beside it, and type `quorum run` in that folder.")


def main() -> None:
    """The entry point of the command."""
    app()
