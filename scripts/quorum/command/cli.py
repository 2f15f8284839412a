"""The `quorum` command. Options that it does not know go on to Snakemake."""

from __future__ import annotations

import atexit
import gc
import io
import sys
from pathlib import Path
from typing import Annotated, Literal

import typer

import quorum
from quorum.command import (
    catalog,
    checking,
    checking_rows,
    config_scope,
    curve_command,
    estimating,
    exported,
    goals,
    kit,
    monitoring,
    new_study,
    planning,
    runner,
    score_commands,
    scoring,
    sweeping,
    viewing,
    whole_study,
    withdrawing,
)
from quorum.command.arguments import DRY_RUN, OWN, HeaderRow, Sheet, parse, select_given
from quorum.command.asking import ask
from quorum.command.audit_commands import check_advice, check_stereotype
from quorum.command.comparing import compare
from quorum.command.composing import write_campaign
from quorum.command.errors import fail
from quorum.command.help_groups import GroupedCommands
from quorum.command.optional_task import OptionalTaskCommand
from quorum.command.scan_command import scan_corpus
from quorum.command.verifying import verify
from quorum.workflow.replaced import STORED

HELP = """Quorum simulates algorithmic collective action: users add text to a language model's training data to remove a
bias. It scores such a campaign by the bias that remains, the harm that it does, and the quality that the model keeps.

Start with `quorum quick` in an empty folder. Results are written to ./results."""
USUAL_OPTIONS = """\b
Options of the commands that run the workflow:
  --cores N             Run N jobs at a time (default: all cores).
  --configfile FILE     Read a YAML file, such as config/paper.yaml.
  --config KEY=VALUE    Set a key that the command reads: --config model.device=cpu.
  -n                    Dry run: say what would run, and how long it would take.
  --verbose             Show Snakemake's log instead of the progress or the forecast.
  --replace             Replace results of another configuration unasked.
  --yes                 Consent to over 1,000 requests to an API.
  --profile NAME        Use a Snakemake profile, such as a cluster's.

Any other option goes to Snakemake. Configuration is layered in this order, and later layers win: defaults,
./config.yaml, --configfile, --config, the command's own flags."""

app = typer.Typer(
    cls=GroupedCommands,
    no_args_is_help=True,
    help=HELP,
    epilog=USUAL_OPTIONS,
    rich_markup_mode=None,
    context_settings={"help_option_names": ["-h", "--help"], "max_content_width": 100},
)
HANDED_ON = {"allow_extra_args": True, "ignore_unknown_options": True}
TextColumn = Annotated[str | None, typer.Option("--text", metavar="COLUMN", help="The column with the sentences.")]
AgentColumn = Annotated[str | None, typer.Option("--agent", metavar="COLUMN", help="The column with their authors.")]


def _print_version(is_asked: bool) -> None:
    if is_asked:
        print(f"quorum {quorum.__version__}")
        raise typer.Exit


@app.callback()
def _options(
    context: typer.Context,
    version: Annotated[
        bool, typer.Option("--version", callback=_print_version, is_eager=True, help="Show the version and exit.")
    ] = False,
) -> None:
    context.call_on_close(withdrawing.sweep)


app.command(context_settings=HANDED_ON, epilog=USUAL_OPTIONS)(whole_study.quick)
app.command("run", context_settings=HANDED_ON, epilog=USUAL_OPTIONS, options_metavar="[OPTIONS] [TARGETS]...")(
    whole_study.run_study
)


@app.command()
def view(
    folder: Annotated[
        Path, typer.Argument(help="A study's folder, a score's name, curve, or a published campaign's name.")
    ] = Path(),
) -> None:
    """Open the report, a score or a published result in a browser.

    Without a report, it opens the newest page of a score, a check, a comparison or the monitor. A published result
    needs no training, and its page is written to results/published.
    """
    import webbrowser

    address = viewing.find_page(folder).resolve().as_uri()
    print(f"Opened {address}" if webbrowser.open(address) else f"No browser was found. Open this file: {address}")


@app.command(cls=OptionalTaskCommand)
def new(
    folder: Path,
    source: Annotated[Path | None, typer.Option("--from", metavar="FILE", help="Your sentences, one per row.")] = None,
    text: TextColumn = None,
    agent: AgentColumn = None,
    sheet: Sheet = None,
    header_row: HeaderRow = None,
    decisions: Annotated[bool, typer.Option("--decisions", help="Write starter cases for check-decisions.")] = False,
    goal: Annotated[
        Literal["stereotype", "share"],
        typer.Option(help="Remove the stereotype by profession, or shift the overall share."),
    ] = "stereotype",
    task: Annotated[
        str | None,
        typer.Option(
            "--task",
            metavar="[NAME]",
            help="Write a task to edit: a copy of instructions (default), trades, clinicians or occupations.",
        ),
    ] = None,
) -> None:
    """Write a task, audit cases or a study of your own sentences into a new FOLDER."""
    if task:
        if decisions or select_given(source=source, text=text, agent=agent, sheet=sheet, header_row=header_row):
            fail("--task writes a copy of a shipped task, and takes no other option")
        print(new_study.create_task(folder, task))
        return
    if decisions:
        if select_given(source=source, text=text, agent=agent, sheet=sheet, header_row=header_row):
            fail("--decisions writes its own cases, and takes no other option")
        print(new_study.create_audit(folder))
        return
    print(new_study.create(folder, source, text, agent, sheet or "", header_row or 0, goal))


@app.command("kit")
def write_kit(
    folder: Path,
    members: Annotated[int, typer.Option(metavar="N", min=1, max=kit.MAX_MEMBERS, help="People in your group.")] = 100,
    sentences_each: Annotated[
        int, typer.Option(metavar="N", min=1, max=kit.MAX_ROWS_EACH, help="The most rows per member.")
    ] = 10,
    task: goals.TaskName = None,
    score: score_commands.Followed = None,
    send_to: Annotated[
        str, typer.Option(metavar="TEXT", help="Where members send their files. It is printed in the guide.")
    ] = "",
) -> None:
    """Write a guide and assignments for a campaign's members into a new FOLDER.

    The assignments follow a scored campaign that did not fail on safety, and are together no more than its size.
    If FOLDER is a kit of chats, it gets a further round of sheets, for the characters that are missing.
    """
    print(kit.create(folder, members, sentences_each, task, score, send_to))


@app.command(context_settings=HANDED_ON, epilog=USUAL_OPTIONS)
def check(
    context: typer.Context,
    file: Path,
    text: TextColumn = None,
    agent: AgentColumn = None,
    sheet: Sheet = None,
    header_row: HeaderRow = None,
    goal: checking.Goal = None,
    task: goals.TaskName = None,
    request: checking_rows.RequestColumn = None,
    answer: checking_rows.AnswerColumn = None,
    filters: checking_rows.Filters = None,
    export: checking_rows.Export = None,
    licence: checking_rows.Licence = "",
    origin: checking_rows.Origin = "",
) -> None:
    """Check whether the rows in a FILE or folder are ready.

    It says keep, fix or drop for each chat, and what is missing. Of plain texts, it lists those that are rejected,
    need rewording, or work against the campaign's goal.
    """
    arguments = parse(context.args)
    columns = checking_rows.select_columns(
        text=text, agent=agent, sheet=sheet, header_row=header_row, request=request, answer=answer
    )
    config_scope.require_effect(arguments, config_scope.CHECK)
    curve_command.configure(arguments, None, filters)
    wanted = checking_rows.request_export(export, licence, origin)
    checking_rows.check(arguments, file, columns, goals.select_goal(arguments, goal, task), wanted, bool(filters))


@app.command(context_settings=HANDED_ON, epilog=USUAL_OPTIONS)
def score(
    context: typer.Context,
    campaign: scoring.Campaign,
    seeds: scoring.Seeds = None,
    model: scoring.ModelName = None,
    text: TextColumn = None,
    sheet: Sheet = None,
    header_row: HeaderRow = None,
    development: scoring.Development = False,
    tokens: scoring.Tokens = None,
    task: scoring.TaskName = None,
    rows: curve_command.Sizes = None,
    filters: curve_command.Filters = None,
    vary: sweeping.Vary = None,
    pass_rates: curve_command.PassRates = False,
    estimate: estimating.Estimate = False,
    by_contributor: estimating.ByContributor = False,
    request: checking_rows.RequestColumn = None,
    answer: checking_rows.AnswerColumn = None,
    agent: AgentColumn = None,
    allow_personal_details: scoring.AllowDetails = False,
) -> None:
    """Score a CAMPAIGN on a task.

    It trains the model on the campaign until it can say whether that is balanced and safe, and keeps a page, a result
    file and the trained adapters. Add -n for a forecast of the time.
    """
    arguments = parse(context.args)
    columns = checking_rows.select_columns(
        text=text, agent=agent, sheet=sheet, header_row=header_row, request=request, answer=answer
    )
    curve_command.configure(arguments, rows, filters)
    scoring.require_used_keys(arguments, pass_rates)
    if (is_estimate := estimate or by_contributor) and pass_rates:
        fail("--pass-rates and --estimate are separate runs; pass one of them")
    is_sweep = sweeping.configure(arguments, sweeping.parse(vary or ()), estimate)
    if is_sweep and (by_contributor or pass_rates):
        fail("a sweep has neither pass rates nor contributors; leave out --pass-rates and --by-contributor")
    if is_estimate:
        estimating.choose_seeds(arguments, by_contributor)
    if allow_personal_details:
        scoring.allow_details(arguments)
    confirming = "" if pass_rates else scoring.CONFIRMING  # Pass rates neither train nor publish a row.
    target, _ = scoring.configure(arguments, campaign, columns, seeds, model, development, tokens, task, confirming)
    if is_sweep:
        raise sweeping.run(arguments)
    raise estimating.run(arguments, by_contributor) if is_estimate else curve_command.run(arguments, target, pass_rates)


app.command("compose", context_settings=HANDED_ON, epilog=USUAL_OPTIONS)(write_campaign)
app.command()(ask)
app.command()(withdrawing.withdraw)
app.command(context_settings=HANDED_ON)(verify)
app.command("check-decisions", context_settings=HANDED_ON, epilog=USUAL_OPTIONS)(check_advice)
app.command(context_settings=HANDED_ON, epilog=USUAL_OPTIONS)(check_stereotype)
app.command(context_settings=HANDED_ON, epilog=USUAL_OPTIONS)(exported.export_texts)
app.command(context_settings=HANDED_ON, epilog=USUAL_OPTIONS)(exported.test_pipeline)
app.command("scan", context_settings=HANDED_ON)(scan_corpus)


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
    scan: planning.ScanFile = None,
    goal: checking.Goal = None,
    details: planning.Details = None,
    task: goals.TaskName = None,
    score: score_commands.Followed = None,
) -> None:
    """Estimate how many people a campaign needs.

    It asks for a size that was scored. After `quorum score`, it plans for the newest score's task unless a flag
    or ./config.yaml sets the goal. For the goal share, it uses the run in this folder, or else the published default
    results with the corpus and the group of ./config.yaml.

    This takes seconds, trains nothing and writes nothing. With Snakemake's options instead (--configfile,
    --config, -n), it builds the table plan for planner.scenarios, and first runs whatever that table needs.
    """
    request = planning.Request(
        members, corpus_size, sentences_each, share, training, defense, run, scan, goal, details, task, score
    )
    # With the planner's own flags nothing is written, so a dry run is the same as a run.
    others = [argument for argument in context.args if not (request.flags and argument in DRY_RUN)]
    if request.flags and others:
        fail(f"{request.flags[0]} cannot be combined with {others[0]}; see quorum plan --help")
    has_scenarios = not request.flags and planning.configures_planner(Path(OWN))
    if not others and not (has_scenarios and Path("results", STORED).is_file()):
        print(planning.answer_request(request))
        return
    arguments = parse(context.args)
    config_scope.require_effect(arguments, config_scope.describe_plan())
    arguments.base_files = [whole_study.QUICK] if whole_study.is_quick(arguments.folder) else []
    raise runner.run_target("plan", arguments, "--force", asks=True)


@app.command(context_settings=HANDED_ON, epilog=USUAL_OPTIONS)
def monitor(context: typer.Context) -> None:
    """Follow a campaign whose files arrive in ./contributions.

    Ctrl-C ends it.
    """
    arguments = parse(context.args)
    config_scope.require_effect(arguments, config_scope.MONITOR)
    config = checking.read_config(arguments, is_quiet=True) if arguments.is_simple and not arguments.targets else None
    if not (config and monitoring.follows_chats(config)):
        raise runner.run_target("monitor", arguments, "--cores", "1")
    from quorum.command import group

    def follow(folder: Path) -> None:
        group.follow(folder, arguments)
        withdrawing.sweep()

    monitoring.watch(config["monitor"], follow)


app.command(context_settings=HANDED_ON, epilog=USUAL_OPTIONS)(compare)


@app.command("list")
def list_targets(
    every: Annotated[bool, typer.Option("--all", help="List single steps too.")] = False,
    more: Annotated[bool, typer.Option("--more", help="List further targets and studies too.")] = False,
    scores: Annotated[bool, typer.Option("--scores", help="List this folder's scores instead.")] = False,
) -> None:
    """List the main targets of `quorum run`, with their durations, or your scores."""
    if every:
        raise typer.Exit(runner.run(parse(["--list-target-rules"]), announces=False))
    print(score_commands.format_list() if scores else catalog.format_list(more))


def run_command() -> None:
    """Run the command that sys.argv names."""
    # Imports create objects that stay, which the collector would scan again and again, and once more at the exit.
    gc.set_threshold(50_000)
    atexit.register(gc.freeze)
    if isinstance(sys.stdout, io.TextIOWrapper):
        # A user's text may have characters that the locale's encoding lacks.
        sys.stdout.reconfigure(errors="backslashreplace")
    app(prog_name="quorum")
