"""`quorum check` in this process. Starting Snakemake would take several times as long as the check itself."""

from __future__ import annotations

import sys
from collections.abc import Mapping
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any, Literal

import typer

from quorum.campaign.limits import STEREOTYPE
from quorum.command.arguments import Arguments
from quorum.command.errors import fail, warn
from quorum.storage.home import HOME
from quorum.storage.manifests import find_provided

if TYPE_CHECKING:
    from quorum.campaign.entries import Submission

Goal = Annotated[
    Literal["stereotype", "share"] | None,
    typer.Option(
        help="Remove the stereotype by profession, or shift the overall share. Default: stereotype, "
        "unless ./config.yaml has a goal."
    ),
]


def read_config(arguments: Arguments, is_quiet: bool = False) -> dict[str, Any]:
    """Return the configuration of the command line, with each key checked against the schema."""
    from quorum.workflow import config_files, settings

    files = [config_files.defaults_file(HOME), *arguments.config_files]
    config_files.check_command_or_exit(["--configfile", *files])
    return settings.checked_or_exit(
        config_files.merge(files, arguments.pairs),
        HOME / "config" / "schema.yaml",
        own_filters=_own_filters(),
        resources=HOME / "resources",
        tell=lambda line: None if is_quiet else print(line, file=sys.stderr),
        for_run=False,
    )


def choose_text_column(file: Path, columns: Mapping[str, Any]) -> str:
    """Return the column with the sentences: the configured one, or else the only one that can be meant."""
    from quorum.inputs.readers.text_column import HeaderlessError, find_text_column

    if columns["text"] != "text":
        return columns["text"]
    try:
        return find_text_column(file, columns["sheet"], columns["header_row"]) or "text"
    except HeaderlessError as error:
        fail(str(error), 1)


def check_plain(submission: Submission, arguments: Arguments, goal: str | None = None) -> None:
    """Check plain rows, write results/check_pool, and print the findings. Raises ValueError or OSError."""
    from quorum.planner.kit import safe_size
    from quorum.storage import files
    from quorum.storage.log import run_lock
    from quorum.studies.bargaining.checks import antecedents, pool_report
    from quorum.workflow import worlds
    from quorum.workflow.chain import best_results
    from quorum.world.axis import read_axis

    config = read_config(arguments)
    pack = Path(worlds.folder_of_axis(config["axis"], HOME / "resources"))
    findings = pack / find_provided("advice")
    inputs = pool_report.Inputs(
        submission,
        pack / "people.csv",
        pack / "held_out.csv",
        HOME / "resources" / "lexicons" / "health.csv",
        findings if findings.is_file() else None,
    )
    files.writable_or_exit(".snakemake")
    run_lock.hold(".snakemake")
    axis = read_axis(pack / "axis.yaml")
    if goal == STEREOTYPE and not antecedents.applies_to(axis):
        fail(f"--goal stereotype needs the gender axis, and the configuration has {config['axis']}; leave it out")
    for warning in submission.warnings if submission.is_folder else ():
        warn(warning)
    evidence = best_results.read_configured(config, is_for_plain_rows=True)
    if config["goal"] == STEREOTYPE and antecedents.applies_to(axis):
        limit = safe_size.find_plain_limit(evidence)
        for warning in [best_results.NO_CHATS] if evidence.has_chats else safe_size.list_kit_warnings(evidence, limit):
            warn(warning)
    folder = Path("results", "check_pool")
    print(
        pool_report.write(
            evidence, axis, inputs, config["collective"], config["world"]["share"], folder, config["goal"]
        )
    )


def _own_filters() -> list[str]:
    from quorum.defenses import filters

    return list(filters.own())
