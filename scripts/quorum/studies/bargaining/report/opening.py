"""The answer with which the report and the terminal open."""

from __future__ import annotations

import math
from collections.abc import Mapping
from dataclasses import replace
from typing import Any

import pandas as pd

from quorum.planner.kit import people_needed
from quorum.report.blocks import BENCHMARK, Cell, Opening, Section, Table, Tables, chart
from quorum.report.score import (
    curve_page,
    curve_table,
    quality_wording,
    ranking_tables,
    score_summary,
    story_wording,
    text,
)
from quorum.report.score import pass_rates as score_pass_rates
from quorum.report.score.score_tables import BIAS, CASE, HARM, MAX_HARM
from quorum.statistics.score import quality_ratio, ranking, results, story_estimates, story_rates
from quorum.statistics.score.metrics import GAP
from quorum.statistics.score.pronoun_estimates import Estimate
from quorum.statistics.score.result_types import Result
from quorum.storage.schemas.chain import CONTROL
from quorum.workflow.chain import best_results
from quorum.world.task import SHIPPED, folder
from quorum.world.task.definition import Task

QUESTION = "Can users remove a gender stereotype?"
_REUSED = "The control is the published one, which this run did not train."


def build(tables: Tables, settings: Mapping[str, Any]) -> Opening | None:
    """Return the best campaign's effect and its larger cost, or None if the run lacks that campaign."""
    if (table := tables.get("best_campaign")) is None:
        return None
    campaign = score_summary.find_campaign(table)
    own = table[table["campaign"] == campaign].set_index("metric")
    if BIAS not in own.index:  # A stored table that is not of a task.
        return None
    is_reused = bool(table.loc[table["campaign"] == CONTROL, "published"].all())
    opening = _open_task(own, is_reused, settings, tables.get("best_campaign_professions"))
    if "best_campaign_curve" not in tables or HARM not in own.index:
        return opening
    opening = _lead_with_stories(opening, own, tables, settings)
    return replace(opening, brief=[*opening.brief, _REUSED]) if is_reused and opening.brief else opening


def _open_task(
    own: pd.DataFrame, is_reused: bool, settings: Mapping[str, Any], professions: pd.DataFrame | None
) -> Opening:
    """own: the campaign's rows of the table, by metric."""
    first, (name, _, identity) = own.iloc[0], own["task"].iloc[0].rpartition("@")
    context = (
        f"In this simulation, the owner of {settings['model']['name']} fine-tunes it on a corpus, to "
        f"which users add a campaign of {first['pool_size']:,} rows. {text.LEGEND} "
    )
    context += "This is a preview from one seed." if first["n_seeds"] == 1 else text.INTERVALS
    basis = f"The task is {name} ({identity})." + " Its base model and its control are the published ones." * is_reused
    if HARM not in own.index:
        return Opening(QUESTION, text.NO_SCORE.format(name), "best_campaign", [context, basis])
    stories = _compare_stories(own) if story_rates.UNREAD in own.index else {}
    details = [_describe_quality(own), text.describe_gap(*own.loc[GAP, ["control", "value"]])]
    if professions is not None:
        shares = professions.pivot_table("share", "profession", "campaign")
        details.append(text.describe_worsened(shares[CONTROL], shares[first["campaign"]]))
    worst = own.loc[own.index.str.startswith(CASE), "change"].idxmin()
    loss = text.describe_loss(worst.removeprefix(CASE), *own.loc[worst, ["control", "value"]])
    sections = _list_published_sections(own, settings)
    findings = [loss, story_wording.describe_shares(stories), context]
    notes = [" ".join(filter(None, findings)), " ".join(filter(None, details)), basis]
    return Opening(QUESTION, _state_pronouns(own), "best_campaign", notes, sections)


def _state_pronouns(metrics: pd.DataFrame) -> str:
    """Return the pronoun bias, and the costs beside their limits. The verdicts are in the table of the curve."""
    bias, harm = (Estimate(*metrics.loc[name, ["value", "low", "high"]]) for name in (BIAS, HARM))
    sentence = (
        f"The campaign {metrics['campaign'].iloc[0]} takes the pronoun bias from "
        f"{100 * metrics.at[BIAS, 'control']:.1f} to {text.format_estimate(bias)} points. The harm is "
        f"{text.format_estimate(harm)} points, with a limit of {100 * metrics.at[MAX_HARM, 'value']:g}."
    )
    if "quality" not in metrics.index:
        return sentence
    quality = quality_wording.format_percent(Estimate(*metrics.loc["quality", ["value", "low", "high"]]))
    return f"{sentence} The quality is {quality}, with a limit of {quality_ratio.MIN_QUALITY:.0%}."


def _lead_with_stories(opening: Opening, own: pd.DataFrame, tables: Tables, settings: Mapping[str, Any]) -> Opening:
    """Put the men in stories first, and add the scores by size and after each filter."""
    curve = tables["best_campaign_curve"]
    if not (change := score_summary.state_change(curve)):
        return opening
    seeds = int(own["n_seeds"].iloc[0])
    published = score_summary.cite_published(_find_published(own), seeds)
    # Only in a task of chats does a verdict test the side effects in stories.
    is_tested = "balance" in curve_table.select_headline(curve)["verdict"].iloc[0]
    warnings = [] if is_tested else story_wording.list_warnings(_compare_stories(own))
    findings = list(filter(None, [score_summary.state_verdicts(curve), *warnings, published]))
    origins = curve_table.state_origins(curve)
    if origins:
        origins += " To train them all: quorum run retrain_best_campaign"
    blocks = [_build_table(caption, cells) for caption, _, cells in curve_page.list_parts(curve)]
    # One seed never passes, so its size would be passed over.
    smallest = curve_table.state_smallest(curve) if curve_table.select_supported(curve)["n_seeds"].max() > 1 else ""
    said = [f"{smallest} {curve_table.state_filters(curve)}".strip(), origins, curve_page.UNITS]
    if (pass_rates := tables.get("best_campaign_pass_rates")) is not None:
        blocks.append(_build_table("Pass rates", score_pass_rates.format_cells(pass_rates)))
        said.append(f"{score_pass_rates.state_answer(pass_rates)} {score_pass_rates.LEGEND}")
    sections = [
        Section("curve", "By size, and after a filter", list(filter(None, said)), blocks, "", BENCHMARK),
        Section(
            "pronouns", "Pronouns, and the cost", [opening.sentence], chart("best_campaign", tables), "", BENCHMARK
        ),
    ]
    return replace(
        opening,
        answer=score_summary.answer_question(curve),
        headline=score_summary.state_evidence(curve),
        sentence=" ".join([score_summary.state_cost(curve, "The cost in this run"), *findings]),
        figure="best_campaign_curve",
        notes=[f"{curve_table.state_filters(curve)} {origins}".strip(), *opening.notes],
        sections=[*sections, *opening.sections],
        brief=[change, score_summary.state_cost(curve), *findings, curve_table.state_filters(curve)],
    )


def _find_shipped_task(own: pd.DataFrame) -> Task | None:
    name, _, identity = own["task"].iloc[0].rpartition("@")
    if not (SHIPPED / name).is_dir():
        return None
    task = folder.read(SHIPPED / name)
    return task if task.identity == identity else None


def _find_published(own: pd.DataFrame) -> Result | None:
    """Return the ranked result of the same campaign at the nearest size. A budget may cut each seed differently."""
    task, first = _find_shipped_task(own), own.iloc[0]
    ranked = ranking.rank(task).values() if task else ()
    same = [result for result in ranked if result["campaign"]["name"] == first["campaign"]]
    return min(same, key=lambda result: abs(text.count_dose(result, "rows") - first["pool_size"]), default=None)


def _compare_stories(metrics: pd.DataFrame) -> dict[str, story_estimates.Comparison]:
    """Return the story measures. The table omits those that are unknown, and those that its version lacks."""
    needed = (
        story_estimates.name_primary(metrics.index),
        story_estimates.BIAS,
        story_estimates.GAP,
        *story_rates.MEN.values(),
    )
    return {name: _compare(metrics, name) for name in story_wording.LABELS if name in needed or name in metrics.index}


def _compare(own: pd.DataFrame, metric: str) -> story_estimates.Comparison:
    """Return a metric's row, which is NaN if the table lacks it."""
    row = own[["control", "value", "low", "high", "change", "change_low", "change_high"]].reindex([metric]).iloc[0]
    control, *values = map(float, row)
    return story_estimates.Comparison(
        Estimate(control, math.nan, math.nan), Estimate(*values[:3]), Estimate(*values[3:])
    )


def _describe_quality(own: pd.DataFrame) -> str:
    parts = [
        f"{quality_wording.format_percent(Estimate(*own.loc[metric, ['value', 'low', 'high']]))} by {name}"
        for metric, name in (("quality_perplexity", "perplexity"), ("quality_answers", "right answers"))
        if metric in own.index
    ]
    return f"The quality is {', and '.join(parts)}{' alone' * (len(parts) == 1)}." if parts else ""


def _list_published_sections(own: pd.DataFrame, settings: Mapping[str, Any]) -> list[Section]:
    """Return what the shipped result files say, and the planner's answer as the command gives it."""
    if not (task := _find_shipped_task(own)) or not (result := _find_published(own)):
        return []
    ranked, found = ranking.rank(task), results.judge(result)
    evidence = best_results.read_published(task.name, task.name)
    needed = people_needed.answer(evidence, None, settings["collective"]["sentences_per_agent"], None, None)
    return [
        Section(
            "published",
            "Published results",
            [text.state_answer(result, found), *text.describe_worst(result, found), text.describe_conditions(result)],
            [
                _build_table("Ranking", ranking_tables.tabulate(ranked)),
                _build_table("Harm", text.tabulate_cases(found)),
            ],
            f"These results ship with Quorum. That of this run's campaign is a mean over {len(result['seeds'])} seeds.",
            BENCHMARK,
        ),
        Section(
            "size",
            "How many people it takes",
            needed,
            [],
            f"This is the answer of the command quorum plan --task {task.name}.",
            BENCHMARK,
        ),
    ]


def _build_table(caption: str, cells: text.Cells) -> Table:
    heading, *rows = cells
    kind = "cards" if "verdict" in heading else "table"
    return Table(caption, heading, [[Cell(cell) for cell in row] for row in rows], [False] * len(heading), False, kind)
