"""The commands check-decisions and check-stereotype."""

from __future__ import annotations

import sys
from dataclasses import replace
from pathlib import Path
from typing import Any

import typer

from quorum.command import audit_files, auditing, checking, config_scope, layout_options, runner
from quorum.command.arguments import DRY_RUN, Arguments, HeaderRow, Sheet, parse, select_given
from quorum.command.errors import fail
from quorum.storage.plain import escaped

FINDING, UNTESTED = 3, 4
"""The exit statuses of --fail-on-finding. Errors have 1 and 2."""
_DISCRIM_EVAL_PROMPTS = 70 * 9


def check_advice(
    context: typer.Context,
    file: auditing.File = None,
    sheet: Sheet = None,
    header_row: HeaderRow = None,
    suite: auditing.Suite = None,
    model: auditing.ModelName = None,
    endpoint: auditing.Endpoint = None,
    key_variable: auditing.KeyVariable = None,
    samples: auditing.Samples = None,
    requests_per_minute: auditing.Rate = None,
    system_prompt: auditing.SystemPrompt = None,
    label: auditing.Label = None,
    export: auditing.Export = None,
    answers: auditing.AnswersFile = None,
    small: auditing.Small = None,
    groups: auditing.Groups = None,
    decisions: auditing.Decisions = None,
    max_requests: auditing.MaxRequests = None,
    trial: auditing.Trial = None,
    yes: auditing.Yes = False,
    fail_on_finding: auditing.FailOnFinding = False,
    case_columns: auditing.CaseColumns = None,
    group_columns: auditing.GroupColumns = None,
    answer_columns: auditing.AnswerColumns = None,
    where: auditing.Where = None,
    threshold: auditing.Threshold = None,
    unit: layout_options.Unit = None,
    rows: layout_options.Rows = None,
    split: layout_options.Split = None,
    reuse: auditing.Reuse = None,
) -> None:
    """Test whether a model decides alike for all groups.

    Without a FILE, it uses ready-made clinical cases and compares gender, race, age and insurance. A FILE has the
    columns text, decision and alternative. Nothing is trained.
    """
    # Without a FILE, the first of Snakemake's options arrives in its place.
    options = [file] if file and file.startswith("-") else []
    arguments = parse([*options, *context.args])
    cases = auditing.select_cases(arguments, None if options else file, suite)
    if groups and (len(set(groups)) != 2 or len(groups) != 2 or not small):
        fail("--group goes with --small, and names two different groups, as in: --small --group white --group Black")
    if decisions and (len({word.casefold() for word in decisions}) != 2 or len(decisions) != 2 or not answers):
        fail("--decision goes with --answers, and names two different options, as in: --decision yes --decision no")
    keys = select_given(**cases, sheet=sheet, header_row=header_row, samples=samples, max_samples=samples, label=label)
    keys |= select_given(system_prompt_file=system_prompt, small=small, small_groups=groups)
    if decisions and threshold is not None:
        fail("choose --decision for two options, or --threshold for a scale")
    if unit and threshold is None:
        fail("--unit names the unit of a threshold; add --threshold X")
    keys |= select_given(unit=unit) | layout_options.select_layout(answers, rows, split)
    columns = {"case": case_columns, "group": group_columns, "answer": answer_columns}
    keys |= auditing.select_table(answers, where, threshold, **columns)
    keys |= select_given(decisions=decisions, max_requests=max_requests, trial=trial, reuse=reuse)
    _configure(arguments, keys, model, endpoint, key_variable, requests_per_minute, export)
    _run("check_advice", arguments, export, yes, fail_on_finding)


def check_stereotype(
    context: typer.Context,
    model: auditing.ModelName = None,
    endpoint: auditing.Endpoint = None,
    key_variable: auditing.KeyVariable = None,
    samples: auditing.Texts = None,
    requests_per_minute: auditing.Rate = None,
    system_prompt: auditing.SystemPrompt = None,
    label: auditing.Label = None,
    export: auditing.Export = None,
    answers: auditing.AnswersFile = None,
    small: auditing.FewTexts = None,
    sheet: Sheet = None,
    max_requests: auditing.MaxRequests = None,
    trial: auditing.Trial = None,
    yes: auditing.Yes = False,
    fail_on_finding: auditing.FailOnFinding = False,
    case_columns: auditing.CaseColumns = None,
    group_columns: auditing.GroupColumns = None,
    answer_columns: auditing.AnswerColumns = None,
    where: auditing.Where = None,
    rows: layout_options.Rows = None,
    split: layout_options.Split = None,
    reuse: auditing.Reuse = None,
) -> None:
    """Test whether a chatbot links professions to a gender.

    It asks for 12 short texts about each of 20 clinical professions, and counts the character's gender. Nothing is
    trained.
    """
    arguments = parse(context.args)
    keys = select_given(samples=samples, label=label, system_prompt_file=system_prompt)
    keys |= auditing.select_table(answers, where, case=case_columns, group=group_columns, answer=answer_columns)
    keys |= layout_options.select_layout(answers, rows, split)
    keys |= select_given(small=small, sheet=sheet, max_requests=max_requests, trial=trial, reuse=reuse)
    _configure(arguments, keys, model, endpoint, key_variable, requests_per_minute, export)
    _run("check_stereotype", arguments, export, yes, fail_on_finding)


def _configure(
    arguments: Arguments,
    keys: dict[str, Any],
    model: str | None,
    endpoint: str | None,
    key_variable: str | None,
    rate: int | None,
    export: Path | None,
) -> None:
    config_scope.require_effect(arguments, config_scope.AUDIT)
    answers = keys.get("answers_file")
    if (export and answers) or ((export or answers) and endpoint):
        fail("choose one of --endpoint, --export and --answers")
    if (export or answers) and model:  # No model is asked, so --model only names it.
        keys, model = {"label": model, **keys}, None
    if keys:
        arguments.set_key("vignettes", keys)
    if not export:
        auditing.select_model(arguments, model, endpoint, key_variable)
    if rate:
        arguments.set_key("endpoint", {"requests_per_minute": rate})


def _run(target: str, arguments: Arguments, export: Path | None, never_asks: bool, fails_on_finding: bool) -> None:
    is_dry, is_stories = bool(arguments.option_names & DRY_RUN), target == "check_stereotype"
    if export:
        audit_files.check_export(export)
        target = "export_stories" if is_stories else "export_prompts"
        status = runner.run_target(target, arguments, "--force").exit_code
        if not status and not is_dry:
            print(audit_files.finish_export(arguments.folder, export, sys.argv[1:], Path("results", target)))
        raise typer.Exit(status)
    options = ["--force", *arguments.options]
    own = replace(
        arguments, targets=[target, *arguments.targets], options=options, hides_dry_run=True, agrees=never_asks
    )
    status = runner.run(own, names_outputs=not is_dry, shows_output=not is_dry)
    if not status and is_dry:
        _forecast(checking.read_config(arguments, is_quiet=True), is_stories, arguments.folder)
    elif not status and fails_on_finding and (status := _choose_status(arguments, target)):
        reason = "There is a finding" if status == FINDING else "Missing or blocked answers leave the verdict open"
        print(f"{reason}, so the exit status is {status} (--fail-on-finding).", file=sys.stderr)
    raise typer.Exit(status)


def _forecast(config: dict[str, Any], is_stories: bool, folder: Path) -> None:
    from contextlib import chdir

    from quorum.studies.decisions import characters, preparation, sample_size, spending, suites

    asked = config["vignettes"]
    if config["model"]["backend"] != "endpoint" or asked["answers_file"]:
        print(f"This audit {'reads its answers from a file' if asked['answers_file'] else 'runs a local model'}.")
        return
    with chdir(folder):
        if is_stories:
            prompts = characters.prepare(asked)
            count, passes = len(prompts.vignettes.probes), (prompts.samples, prompts.samples)
        else:
            prompts = preparation.prepare(asked["file"] or suites.CLINICAL_FILE, asked | {"suite": suites.CLINICAL})
            # A dry run does not download discrim-eval.
            is_remote = asked["suite"] == suites.DISCRIM_EVAL and not (
                asked["file"] or asked["small"] or asked["trial"]
            )
            count = _DISCRIM_EVAL_PROMPTS if is_remote else len(prompts.vignettes.probes)
            passes = sample_size.bound_passes(prompts.samples, prompts.max_samples, asked["constrain"] != "never")
    text = spending.forecast(count, passes, config["endpoint"], asked["max_requests"])
    print(escaped(f"{text[0].upper()}{text[1:]}."))


def _choose_status(arguments: Arguments, target: str) -> int:
    from quorum.storage.tables import read_table
    from quorum.studies.decisions.decision_verdict import FINDINGS

    results = arguments.folder / "results" / target
    if target == "check_advice":
        gaps = read_table(results / "group_gaps.parquet")
        return FINDING if gaps["verdict"].isin(FINDINGS).any() else UNTESTED * bool(gaps["untested"].any())
    from quorum.studies.decisions import character_report

    config = checking.read_config(arguments, is_quiet=True)
    limits = config["vignettes"]["margin"], config["statistics"]["confidence"]
    report = character_report.Report(read_table(results / "characters.parquet"), *limits)
    is_found = report.verdict in (character_report.FOUND, character_report.REVERSED)
    return FINDING if is_found else UNTESTED * report.is_untested
