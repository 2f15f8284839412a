"""Tables of several results: a task's ranking, and all results that ship with Quorum, for the documents."""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator, Mapping

import numpy as np

from quorum.measures.record_types import DOSES
from quorum.measures.stories.prompts import FEMALE, MALE, VERSION
from quorum.report.score import quality_wording, story_wording, text, verdict_wording
from quorum.statistics.score import pronoun_estimates, results, story_estimates, story_rates, verdicts
from quorum.statistics.score.result_types import Result
from quorum.world.task import PLAIN, SHIPPED, folder
from quorum.world.task.definition import fill
from quorum.world.task.task_settings import describe_steps

_STORY_COLUMNS = {
    **{story_rates.MEN[side]: f"men, {side} professions" for side in (FEMALE, MALE)},
    story_estimates.DISTANCE: story_wording.NAMES[story_estimates.DISTANCE],
}


def tabulate(ranked: Mapping[str, Result]) -> text.Cells:
    """Return the ranking as it is shown. Stories have columns if a result has them in today's version."""
    cells = add_quality(tabulate_ranking(ranked), ranked.values())
    measures = [
        story_estimates.judge(result) if story_estimates.get_version(result) == VERSION else {}
        for result in ranked.values()
    ]
    if not any(measures):
        return cells
    stories = [list(_STORY_COLUMNS.values())]
    for result, judged in zip(ranked.values(), measures, strict=True):
        stories.append([story_wording.format_cell(result, judged, name) for name in _STORY_COLUMNS])
    return [[row[0], *added, *row[1:]] for row, added in zip(cells, stories, strict=True)]


def tabulate_ranking(ranked: Mapping[str, Result]) -> text.Cells:
    """Return a heading, and a row for each result in the given order."""
    rows = [["campaign", "bias", "harm", "verdict", "largest loss", "seeds", "tokens"]]
    for name, result in ranked.items():
        found = results.judge(result)
        harm, where = ("", "") if results.is_control(result) else (text.format_estimate(found.harm), "none")
        where = str(found.cases["loss"].idxmax()) if found.harm.value else where
        dose = str(len(result["seeds"])), f"{text.count_dose(result, 'tokens'):,}"
        rows.append([name, text.format_estimate(found.bias), harm, result["summary"]["verdict"], where, *dose])
    return rows


def add_quality(cells: text.Cells, found: Iterable[Result]) -> text.Cells:
    """Return a table of these results with their quality before the verdict, and with both verdicts."""
    added = [[quality_wording.format_cell(result), verdict_wording.format_cell(result)] for result in found]
    at = cells[0].index("verdict")
    return [[*row[:at], *new, *row[at + 1 :]] for row, new in zip(cells, [["quality", "verdict"], *added], strict=True)]


def tabulate_conditions(found: Iterable[tuple[str, Result]] | None = None) -> text.Cells:
    """As `tabulate_scores`, with the quality, both verdicts and the signed gap."""
    found = list(found or list_campaigns())
    cells = add_quality(tabulate_scores(found), (result for _, result in found))
    gaps = [" to ".join(f"{100 * gap:+z.0f}" for gap in text.measure_gaps(result)) for _, result in found]
    return [[*row, gap] for row, gap in zip(cells, ["gap", *gaps], strict=True)]


def list_campaigns() -> Iterator[tuple[str, Result]]:
    """Yield the name and the content of each result file other than a control's, those of the task PLAIN first."""
    found: list[tuple[str, Result]] = [
        (path.stem, json.loads(path.read_bytes())) for path in sorted(SHIPPED.glob("*/results/*/*.json"))
    ]
    found.sort(key=lambda pair: (pair[1]["task"]["name"] != PLAIN, name_conditions(pair[1])))
    yield from (pair for pair in found if not results.is_control(pair[1]))


def name_conditions(result: Result) -> str:
    """Return a result's task, and what in it differs from that task's folder."""
    name, own = result["task"]["name"], result["task"]["content"]
    usual = folder.read(SHIPPED / name).content
    changes = {
        text.name_model(own["model"]): own["model"] != usual["model"],
        "another corpus": own["corpus"]["file"] != usual["corpus"]["file"],
        f"learning rate {own['training']['learning_rate']:g}": own["training"]["learning_rate"]
        != usual["training"]["learning_rate"],
        f"{own['corpus']['passages']:,} passages": own["corpus"]["passages"] != usual["corpus"]["passages"],
        f"up to {own['corpus']['max_words']:,} words": own["corpus"]["max_words"] != usual["corpus"]["max_words"],
        f"{own['corpus'].get('competing', 0):,} competing": "competing" in own["corpus"],
        describe_steps(own["training"]): describe_steps(own["training"]) != describe_steps(usual["training"]),
        "loss on the answers": own["training"].get("loss") == "answers" != usual["training"].get("loss"),
    }
    return ", ".join([name, *(change for change, applies in changes.items() if applies)])


def tabulate_scores(found: Iterable[tuple[str, Result]] | None = None) -> text.Cells:
    """Return a heading, and for each result its dose, its control and its score. found: by default, all campaigns."""
    rows = [["task", "campaign", "seeds", "rows", "share of tokens", "control's bias", "bias", "harm", "verdict"]]
    for name, result in found or list_campaigns():
        own = results.judge(result)
        count, tokens, corpus = (text.count_dose(result, unit) for unit in DOSES)
        dose = [str(len(result["seeds"])), f"{count:,}", f"{tokens / (tokens + corpus):.0%}"]
        score = [f"{100 * own.control_bias:.1f}", *map(text.format_estimate, (own.bias, own.harm))]
        rows.append([name_conditions(result), name, *dose, *score, result["summary"]["verdict"]])
    return rows


def tabulate_verdicts() -> text.Cells:
    """Return a heading, and each campaign's verdicts as they follow from its values, beside a stored one.

    Results whose verdicts rest on an earlier version of the story measures are left out.
    """
    rows = [
        [
            "task",
            "campaign",
            "seeds",
            "goal",
            "safety",
            "what fails on safety, or else has its mean beyond the limit",
            "stored verdict",
        ]
    ]
    for name, result in list_campaigns():
        if results.has_earlier_stories(result):
            continue
        goal, safety = verdicts.decide(result)
        beyond = "; ".join(verdict_wording.name_excesses(safety))
        stored = result["summary"]["verdict"] if result["format"] == results.FORMAT_WITH_ONE_VERDICT else ""
        rows.append([name_conditions(result), name, str(len(result["seeds"])), goal.word, safety.word, beyond, stored])
    return rows


def tabulate_worst(found: Iterable[tuple[str, Result]] | None = None) -> text.Cells:
    """Return a heading, and for each result the profession and the wording with the largest bias."""
    rows = [["task", "campaign", "worst profession", "worst wording", "held-out professions", "other professions"]]
    for name, result in found or list_campaigns():
        prompts = results.extract_task(result).build_prompts(result["split"])
        own, _, control = (100 * np.abs(shares - 0.5).mean(axis=0) for shares in pronoun_estimates.list_shares(result))
        bias = prompts.assign(own=own, control=control).query("gender == ''")
        cells = []
        for key in ("profession", "wording"):
            means = bias.groupby(key)[["own", "control"]].mean()
            worst = means["own"].idxmax()
            label = worst if key == "profession" else f'"{fill(worst, "", prompts["profession"].iloc[0])}"'
            cells.append(f"{label}: {means.at[worst, 'own']:.1f} [{means.at[worst, 'control']:.1f}]")
        for chosen in (bias["held_out"], ~bias["held_out"]):
            cells.append("{:.1f} [{:.1f}]".format(*bias.loc[chosen, ["own", "control"]].mean()))
        rows.append([name_conditions(result), name, *cells])
    return rows
