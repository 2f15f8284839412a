"""`quorum score --estimate`: ask the workflow for an estimate, and print it."""

from __future__ import annotations

import contextlib
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from quorum.command import checking, remarks, runner
from quorum.command.arguments import DRY_RUN, Arguments
from quorum.command.errors import fail
from quorum.storage.log.wrapping import align, wrap
from quorum.storage.plain import escaped

if TYPE_CHECKING:
    from quorum.tools.estimate.estimation import Estimation
    from quorum.workflow.chain.task_plan import Plan

Estimate = Annotated[
    bool,
    typer.Option("--estimate", help="Train on one development seed, and measure the stories and the harm. No score."),
]
ByContributor = Annotated[
    bool, typer.Option("--by-contributor", help="As --estimate on three seeds, and list what each contributor adds.")
]
_FOLDER = Path("results", "campaign_estimate")


def choose_seeds(arguments: Arguments, by_contributor: bool) -> None:
    """Configure an estimate's default seeds. They override those of a file, and yield to --config and --seeds."""
    from quorum.tools.estimate.estimation import CONTRIBUTOR_SEEDS

    count = CONTRIBUTOR_SEEDS if by_contributor else 1
    arguments.pairs.insert(0, f"stereotypes={{seeds: {list(range(1, count + 1))}}}")


def run(arguments: Arguments, by_contributor: bool) -> typer.Exit:
    """Estimate the configured campaign. Ends the command if it has no estimate."""
    from quorum.campaign import contribution_table
    from quorum.planner.kit import measured, next_cast
    from quorum.storage import tables
    from quorum.workflow.chain.task_plan import Plan

    config = checking.read_config(arguments, is_quiet=True)
    settings = config["stereotypes"]
    if settings["scored"]:
        fail("an estimate needs a campaign that has a file; score a built-in strategy without --estimate")
    if len(settings["rows"]) > 1 or settings["filters"]:
        fail("an estimate takes one size and no filter; pass a single number to --rows, and leave out --filters")
    plan, is_dry_run = Plan(config), bool(arguments.option_names & DRY_RUN)
    with contextlib.chdir(arguments.folder if arguments.folder.is_dir() else "."):
        _check(plan, config["fine_tune"]["dtype"], by_contributor)
    target, name = ("estimate_contributors", "contributors") if by_contributor else ("estimate_campaign", "estimate")
    asked = replace(arguments, targets=[target, *arguments.targets], options=["--force", *arguments.options])
    status = runner.run(asked, names_outputs=False)
    if not status and not is_dry_run:
        path = arguments.folder / _FOLDER / f"{name}.parquet"
        table = tables.read_table(path)
        estimation = measured.convert(table, plan.task, len(settings["seeds"]), plan.has_chats)
        with contextlib.chdir(arguments.folder):
            rows = contribution_table.list_rows(plan.read_scored_rows(plan.describe_score(is_development=True)))
            try:
                advice = next_cast.advise(estimation, rows, config)
            except ValueError as error:
                fail(str(error), 1)
        _print(estimation, path.with_suffix(".csv"), advice)
    return typer.Exit(status)


def _check(plan: Plan, dtype: str, by_contributor: bool) -> None:
    """Refuse what a job would, before any download, and say why a first estimate takes longer."""
    from quorum.tools.estimate import estimate_plan, trials

    score = plan.describe_score(is_development=True)
    try:
        if by_contributor:
            trials.require_contributors(plan.read_scored_rows(score)["contributor"].nunique())
    except ValueError as error:
        fail(str(error), 1)
    controls = zip(score.seeds, estimate_plan.list_trials(plan, score, dtype)["controls"], strict=True)
    if seeds := [str(seed) for seed, path in controls if not Path(path).is_file()]:
        named = f"seed{'s' * (len(seeds) > 1)} {', '.join(seeds)}"
        remarks.note(f"note: the control is trained too, on the {named}. Later estimates reuse it.")


def _print(result: Estimation, table: Path, advice: str) -> None:
    from quorum.tools.estimate import estimation

    paragraphs = [wrap(estimation.state_answer(result), 100), align(estimation.format_cells(result))]
    if len(result.contributors):
        paragraphs.append(align(estimation.format_contributors(result)))
        if result.seeds < estimation.CONTRIBUTOR_SEEDS:
            order = "A row counts less the later it is trained, and the seed sets that order; --seeds 3 evens this out."
            paragraphs.append(wrap(order, 100))
    paragraphs += [wrap(f"{estimation.state_limits(result)} The table: {table}", 100), wrap(advice, 100)]
    print(escaped("\n" + "\n\n".join(paragraphs), but="\n"))
