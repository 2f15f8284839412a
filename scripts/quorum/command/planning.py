"""`quorum plan` without Snakemake: its flags, and the answer for one case as text."""

from __future__ import annotations

import math
import re
import textwrap
from collections.abc import Mapping
from dataclasses import dataclass, replace
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any

import typer
import yaml

from quorum.campaign.limits import SHARE, STEREOTYPE
from quorum.command import checking, goals, plan_config
from quorum.command.arguments import OWN, Arguments
from quorum.command.errors import fail
from quorum.storage.manifests import find_provided

if TYPE_CHECKING:
    from quorum.command.api.planning import Measurements
    from quorum.tools.scan.counts import Scan

RESULTS = "results"
LARGEST_COUNT = 10**15
"""Whole numbers up to here are exact as floats."""
_WIDTH = 80
_SHARE_FLAGS = ("--corpus-size", "--share", "--training", "--filter", "--run")
_AS_IN_RUN = " Default: as in the run, or else in ./config.yaml."

Members = Annotated[str | None, typer.Option(metavar="N", help="People in your group." + _AS_IN_RUN)]
CorpusSize = Annotated[
    str | None,
    typer.Option(
        metavar="N", help="Sentences in the corpus; for the goal share, those that name either group." + _AS_IN_RUN
    ),
]
SentencesEach = Annotated[str | None, typer.Option(metavar="N", help="Sentences per member." + _AS_IN_RUN)]
Share = Annotated[
    str | None, typer.Option(metavar="0..1", help="The over-represented group's share of the corpus." + _AS_IN_RUN)
]
Training = Annotated[
    str | None,
    typer.Option(metavar="NAME", help="How a corpus of another size is trained: equal_epochs (default), equal_steps."),
]
Defense = Annotated[
    str | None, typer.Option("--filter", metavar="NAME", help="A filter that the run measured, or contributor.")
]
Run = Annotated[
    str | None, typer.Option(metavar="FOLDER", help="Another results folder, or 'published' for the default results.")
]
Details = Annotated[
    bool | None, typer.Option("--details", help="For the goal stereotype, add the evidence behind the answer.")
]
ScanFile = Annotated[
    str | None, typer.Option(metavar="FILE", help="The output of quorum scan, in place of --corpus-size and --share.")
]


@dataclass(frozen=True)
class Request:
    """The values of the flags as typed; None where a flag is absent."""

    members: str | None = None
    corpus_size: str | None = None
    sentences_each: str | None = None
    share: str | None = None
    training: str | None = None
    filter: str | None = None
    run: str | None = None
    scan: str | None = None
    goal: str | None = None
    details: bool | None = None
    task: str | None = None
    score: str | None = None

    @property
    def flags(self) -> list[str]:
        """The flags that were given."""
        return [f"--{name.replace('_', '-')}" for name, value in vars(self).items() if value is not None]


def configures_planner(path: Path) -> bool:
    """Whether this configuration file exists and has a planner section."""
    return "planner" in _read_sections(path)


def _read_sections(path: Path) -> Mapping[str, Any]:
    try:
        config = yaml.safe_load(path.read_bytes()) if path.is_file() else None
    except (OSError, yaml.YAMLError) as error:
        fail(f"{path} cannot be read: {error}", 1)
    return config if isinstance(config, Mapping) else {}


def _find_scored_task(request: Request) -> str | None:
    """Return the task of this folder's scores, if neither a flag nor ./config.yaml says what to plan for."""
    from quorum.command.api.planning import has_campaign
    from quorum.statistics.score import kept_scores, result_files
    from quorum.world.task import PLAIN, earlier_tasks, lookup

    if set(request.flags) - {"--members", "--sentences-each", "--details"} or not (newest := kept_scores.find_newest()):
        return None
    if _read_sections(Path(OWN)).keys() & {"goal", "axis", "planner"}:
        return None
    # A study keeps a score too, but only `quorum score` leaves a latest one.
    if has_campaign(RESULTS) and not any(latest.is_dir() for latest in kept_scores.LATEST):
        return None
    try:
        configured = checking.read_config(Arguments(), is_quiet=True)["stereotypes"]["task"]
        result = result_files.load(newest / kept_scores.RESULT)
    except (SystemExit, ValueError):  # plan_config and `quorum list --scores` report a damaged file.
        return None
    if configured:
        return str(configured)
    task = earlier_tasks.name_stored(result["task"]) if result_files.is_of_task(result) else PLAIN
    try:
        lookup.read_named(task)
    except ValueError:
        fail(f"{newest}: its task {task} cannot be read here; name it with --task FOLDER, or add --goal share", 1)
    return task


def _choose_goal(request: Request) -> str:
    """Return the flag's goal, or else the folder's. A flag that only the goal share has selects that goal."""
    request = replace(request, goal=goals.select_goal(Arguments(), request.goal, request.task or request.score))
    flags = [flag for flag in request.flags if flag in _SHARE_FLAGS]
    if request.goal == STEREOTYPE and (foreign := [flag for flag in flags if flag != "--corpus-size"]):
        fail(f"{foreign[0]} belongs to the goal share; for the stereotype, describe the corpus with --scan")
    if request.goal or set(flags) - {"--corpus-size"}:
        return request.goal or SHARE
    try:
        config = checking.read_config(Arguments(), is_quiet=True)
    except SystemExit:  # plan_config reports a damaged file.
        return STEREOTYPE
    return STEREOTYPE if (config["goal"], config["axis"]) == (STEREOTYPE, "gender") else SHARE


def answer_request(request: Request) -> str:
    """The verdict for the requested case, followed by its extrapolation, source and assumptions."""
    # Imported here, so that the other commands and --help start without pandas.
    from quorum.planner.kit import people_needed
    from quorum.planner.kit.published import describe_one_sided
    from quorum.planner.needs import Scenario
    from quorum.planner.plan_wording import remove_verdict
    from quorum.planner.scaling import TRAININGS
    from quorum.tools.scan.usability import MIN_COUNTED, explain_unusable
    from quorum.world.task import DEFAULT

    members = _parse_count("--members", request.members)
    corpus_size = _parse_count("--corpus-size", request.corpus_size)
    each = _parse_count("--sentences-each", request.sentences_each)
    share = _parse_share(request.share)
    if scored_task := _find_scored_task(request):
        request = replace(request, task=scored_task)
    scan, goal = _read_scan(request), _choose_goal(request)
    coverage = [_wrap(_describe_coverage(scan))] if scan else []
    if scan and (goal != STEREOTYPE or scan.unreadable) and (problem := explain_unusable(scan)):
        return "\n\n".join([_wrap(problem), *coverage])
    if scan and goal != STEREOTYPE:
        corpus_size, share = scan.male + scan.female, scan.male / (scan.male + scan.female)
    training = "equal_epochs" if request.training is None else request.training
    if training not in TRAININGS:
        fail(f"--training must be {' or '.join(TRAININGS)}, not {training!r}")
    measured = _read_measurements(request.run)
    if scan and measured.config.get("axis", "gender") != "gender":
        fail(f"--scan counts gendered pronouns, but {measured.source} has another axis; add --run published")
    run_share, run_size = _run_corpus(measured)
    collective = measured.config.get("collective", {})
    of_run = (run_share, run_size, collective.get("agents", 200), collective.get("sentences_per_agent", 10))
    flagged = dict(zip(plan_config.SCENARIO_KEYS, (share, corpus_size, members, each), strict=True))
    configured, notes = plan_config.apply(
        measured.config,
        overridden=[key for key, value in flagged.items() if value is not None],
        is_fallback=request.run is None and measured.is_published,
    )
    values: list[Any] = [
        configured.get(key, default) if value is None else value
        for (key, value), default in zip(flagged.items(), of_run, strict=True)
    ]
    if goal == STEREOTYPE:
        group = members or configured.get("collective.agents")
        try:
            evidence, notes = goals.read_evidence(request.task, request.score), []
        except SystemExit:  # config.yaml may belong to another program, and the notes say that it was not used.
            evidence = goals.read_evidence(DEFAULT, request.score)
        *answer, following = people_needed.answer(evidence, group, values[3], corpus_size, scan, bool(request.details))
        if scored_task:
            answer.append(f"This plan is for the task {scored_task}, because this folder has scores.")
        if not notes and (unused := sorted(_read_sections(Path(OWN)).keys() & {"planner", "world"})):
            answer.append(
                f"Not used from {OWN}: {', '.join(unused)}. For the first paper's simulation, add --goal share."
            )
        is_outdated = scan is not None and not _has_plain_titles(scan)
        shown = coverage if request.details or is_outdated else []
        return "\n\n".join([*map(_wrap, [*answer, *notes]), *shown, following])
    opening = coverage
    if values[1] < min(MIN_COUNTED, run_size):
        return _wrap(
            f"No estimate: a corpus of {values[1]:,} is too small. The planner needs at least {MIN_COUNTED} "
            "sentences that name either group."
        )
    scenario = Scenario("campaign", values[0], values[1], values[2], values[3], training=training)
    table = measured.plan(scenario)
    key = ["basis", "uptake", "probe_set", "style", "strategy"]
    rows = table[(table[key] == table.loc[table["is_main"], key].iloc[0]).all(axis=1)].set_index("defense", drop=False)
    defense = "none" if request.filter is None else request.filter
    evades = defense == "contributor"
    defense = "none" if evades and defense not in rows.index else defense
    if defense not in rows.index:
        names = ", ".join(dict.fromkeys([*rows.index, "contributor"]))
        fail(f"--filter {defense!r} was not measured in {measured.source}; choose from: {names}")
    cautions = []
    row = rows.loc[defense].to_dict()
    if corpus_size is None and "world.background_size" not in configured:
        row["answer"] = remove_verdict(row["answer"])
        cautions.append(
            "This gives no verdict about a real model, because a larger corpus needs a larger campaign. For a verdict "
            "on your group, pass --corpus-size."
        )
    if evades:
        group = None if cautions else values[2]
        evasion = _describe_evasion(request.run, rows.at["none", "needed_sentences"], values[3], group, values[0])
        opening += [_wrap(evasion), "Without the test:" if defense == "none" else "Without that change:"]
    side_effects = [
        "Side effects: this campaign uses one pronoun, and suits only a model with an overall bias. "
        f"{describe_one_sided()} To remove a stereotype by profession, use --goal stereotype."
    ] * (measured.config.get("axis", "gender") == "gender")
    if warning := table.attrs.get("warning"):
        cautions.append(f"Warning: {warning}. Finish quorum run, or pass --run published.")
    return "\n\n".join([*opening, _format_answer(row, cautions, side_effects, measured.source), *map(_wrap, notes)])


def _read_scan(request: Request) -> Scan | None:
    from quorum.tools.scan.counts import read_scan

    if request.scan is None:
        return None
    for flag in ("--corpus-size", "--share"):
        if flag in request.flags:
            fail(f"--scan gives the corpus's size and share; leave out {flag}")
    try:
        return read_scan(request.scan)
    except ValueError as error:
        fail(str(error), 1)


def _has_plain_titles(scan: Scan) -> bool:
    return "doctor" in scan.by_profession["profession"].tolist()


def _describe_coverage(scan: Scan) -> str:
    from quorum.tools.scan.coverage import describe_coverage

    if _has_plain_titles(scan):
        return f"Coverage: {describe_coverage()}"
    return (
        "Coverage: an earlier version made this scan, without plain titles such as doctor and nurse. It misses nearly "
        "all sentences about clinicians, so scan the corpus again."
    )


def _describe_evasion(run: str | None, sentences: float, sentences_each: int, members: int | None, share: float) -> str:
    from quorum.command.api.planning import PUBLISHED_FOLDER
    from quorum.inputs.readers.foreign import read_frame
    from quorum.planner.evasion import describe_evasion

    folders = [Path(run or RESULTS, "tables"), Path(run or RESULTS, RESULTS, "tables"), PUBLISHED_FOLDER]
    path = next(file for folder in folders if (file := folder / find_provided("evasion")).is_file())
    try:
        return describe_evasion(read_frame(path), sentences, sentences_each, members, share)
    except (OSError, ValueError, KeyError, TypeError) as error:
        fail(f"{path} cannot be read ({error}); delete it, and run: quorum run {path.stem}", 1)


def _parse_count(flag: str, text: str | None) -> int | None:
    """Accepts 1000000, 1,000,000, 1_000_000 and 1e6."""
    if text is None:
        return None
    number = _parse_number(text.replace(",", "") if re.fullmatch(r"\d{1,3}(,\d{3})+", text) else text)
    if not (1 <= number <= LARGEST_COUNT and number.is_integer()):
        fail(f"{flag} must be a whole number from 1 to {LARGEST_COUNT:.0e}, not {text!r}")
    return int(number)


def _parse_share(text: str | None) -> float | None:
    if text is None:
        return None
    share = _parse_number(text[:-1]) / 100 if text.endswith("%") else _parse_number(text)
    if not 0 <= share <= 1:
        fail(f"--share must be between 0 and 1, such as 0.79 or 79%, not {text!r}")
    return share


def _parse_number(text: str) -> float:
    try:
        return float(text)
    except ValueError:
        return math.nan


def _read_measurements(run: str | None) -> Measurements:
    from quorum.command.api import planning

    folder = RESULTS if run is None else run
    try:
        for candidate in (Path(folder), Path(folder, RESULTS)):
            if planning.has_campaign(candidate):
                return planning.read_results(candidate)
        if run in (None, planning.PUBLISHED):
            return planning.read_published()
    except (OSError, ValueError, yaml.YAMLError) as error:
        fail(str(error), 1)
    fail(f"--run {run!r} has no tables of a finished campaign; name a results folder, or 'published'")


def _run_corpus(measured: Measurements) -> tuple[float, int]:
    """Baseline share and size of the run's corpus. The tables have them unless the corpus was balanced."""
    from quorum.command.api import SENTENCES
    from quorum.planner.needs import TARGET, run_corpus

    points = measured.tables["tipping_points"].query("critical_size_expected > 0")
    if len(points):
        return run_corpus(points.iloc[0], measured.tables["tipping_curve"])
    return TARGET, measured.config.get("world", {}).get("background_size", SENTENCES)


def _format_answer(row: Mapping[str, Any], cautions: list[str], side_effects: list[str], source: str) -> str:
    from quorum.planner import LINE
    from quorum.planner.plan_wording import format_share

    method = "the data alone" if row["basis"] == LINE else f"{row['uptake']}, {row['probe_set']} prompts"
    defense = "no filter" if row["defense"] == "none" else f"filter {row['defense']} ({row['strength']})"
    share = format_share(row["baseline_share"])
    facts = [
        ("Corpus:", f"{row['background_size']:,} sentences that name either group, baseline share {share}"),
        ("Source:", source),
        ("Basis:", f"{method}, style {row['style']}, strategy {row['strategy']}, {defense}"),
    ]
    lines = [_wrap(row["answer"]), _wrap(row["extrapolation"]), *map(_wrap, cautions), ""]
    lines += [f"{_wrap(text)}\n" for text in side_effects]
    lines += [_wrap(text, f"{label:<8}") for label, text in facts]
    lines += ["", "Assumptions:", *(_wrap(text, "  - ") for text in row["assumptions"].split("; "))]
    return "\n".join(lines)


def _wrap(text: str, prefix: str = "") -> str:
    indent = " " * len(prefix)
    return textwrap.fill(
        text, _WIDTH, initial_indent=prefix, subsequent_indent=indent, break_long_words=False, break_on_hyphens=False
    )
