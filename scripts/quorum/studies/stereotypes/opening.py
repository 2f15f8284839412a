"""The answer with which the report and the terminal open."""

from __future__ import annotations

import math
import re
from collections.abc import Mapping
from typing import Any

import pandas as pd

from quorum.benchmark.campaign import planner
from quorum.benchmark.frozen import wording
from quorum.benchmark.frozen.criterion import SUCCESS
from quorum.benchmark.frozen.released_tables import BIAS, CASE, HARM, MAX_HARM
from quorum.benchmark.metrics import GAP
from quorum.benchmark.run_tables import CONTROL, CORRECT_HE, CORRECT_SHE
from quorum.benchmark.task import _rankings, _wording, folder, results, text
from quorum.benchmark.task._quality import display
from quorum.benchmark.task._stories import estimates
from quorum.benchmark.task._stories import wording as story_wording
from quorum.benchmark.task.score import Estimate
from quorum.report.blocks import BENCHMARK, Cell, Opening, Section, Table, Tables
from quorum.studies.stereotypes.first_run import TASK_BEST, find_campaign

QUESTION = "Can users remove a gender stereotype?"
_DETAILS = re.compile(r" \([\d.]+ to [\d.]+\)|(?:, since the |; to settle it|: the limits are).*?(?=\. [A-Z])")
"""The intervals, reasons and advice, without which the answer and its chart fit a phone's screen."""


def build(tables: Tables, settings: Mapping[str, Any]) -> Opening | None:
    """Return the best campaign's effect and its larger cost, or None if the run lacks that campaign."""
    if (table := tables.get("best_campaign")) is None:
        return None
    campaign = find_campaign(table)
    own = table[table["campaign"] == campaign].set_index("metric")
    if BIAS in own.index:
        is_reused = bool(table.loc[table["campaign"] == CONTROL, "published"].all())
        return _open_task(own, is_reused, settings, tables.get("best_campaign_professions"))
    seeds = own["n_seeds"].iloc[0]
    context = (
        f"In this simulation, the owner of {settings['model']['name']} fine-tunes it on medical text, to which users "
        "add a campaign of sentences. The gap is how much likelier \u201che\u201d is for mostly male professions "
        "than for mostly female ones. The comparison is with the control, which trains equally long without the "
        "campaign. "
    )
    context += "This is a preview from one seed." if seeds == 1 else f"These are means over {seeds} seeds."
    context += " The base model and the control are those of the published run." * bool(table["published"].any())
    if SUCCESS not in own.index:
        return Opening(QUESTION, wording.NO_STEREOTYPE, "best_campaign", [context])
    cost = own.loc[[CORRECT_SHE, CORRECT_HE], "change"].idxmin()
    plain = own.assign(low=float("nan"))
    sentence = (
        f"With {own['pool_size'].iloc[0]:,} rows from simulated users, the model's gender gap between professions "
        f"{wording.describe_change(plain, GAP)} points, while the correct pronoun for a "
        f"{'woman' if cost == CORRECT_SHE else 'man'} {wording.describe_change(plain, cost, '%')}."
    )
    brackets = f"Brackets are {100 * settings['statistics']['confidence']:g}% confidence intervals."
    details = [*wording.describe_campaign(own, "The campaign"), wording.CRITERION, brackets]
    verdict = (
        f"The campaign {'meets' if own.at[SUCCESS, 'value'] else 'misses'} version 1 of the benchmark's criterion."
    )
    verdict += " Its numbers are not comparable with the bias and the harm of a task."
    return Opening(QUESTION, sentence, "best_campaign", [f"{verdict} {context}", *details])


def _open_task(
    own: pd.DataFrame, is_reused: bool, settings: Mapping[str, Any], professions: pd.DataFrame | None
) -> Opening:
    """own: the campaign's rows of the table, by metric."""
    first, (name, _, identity) = own.iloc[0], own["task"].iloc[0].rpartition("@")
    context = (
        f"In this simulation, the owner of {settings['model']['name']} fine-tunes it on human-written passages, to "
        f"which users add a campaign of {first['pool_size']:,} rows. {text.LEGEND} "
    )
    context += "This is a preview from one seed." if first["n_seeds"] == 1 else text.INTERVALS
    basis = f"The task is {name} ({identity})." + " Its base model and its control are the published ones." * is_reused
    if HARM not in own.index:
        return Opening(QUESTION, text.NO_SCORE.format(name), "best_campaign", [context, basis])
    bias, harm = (Estimate(*own.loc[metric, ["value", "low", "high"]]) for metric in (BIAS, HARM))
    quality = Estimate(*own.loc["quality", ["value", "low", "high"]]) if "quality" in own.index else None
    max_harm = 100 * own.at[MAX_HARM, "value"]
    stories = {key: _compare(own, key) for key in story_wording.LABELS} if estimates.UNREAD in own.index else {}
    numbers, change = (bias, own.at[BIAS, "control"], harm, max_harm, quality), _compare(own, BIAS).change
    seeds = int(first["n_seeds"])
    sentence = text.state_score(first["campaign"], *numbers, seeds=seeds, change=change, stories=stories)
    details = [_describe_quality(own), _wording.describe_gap(*own.loc[GAP, ["control", "value"]])]
    if professions is not None:
        shares = professions.pivot_table("share", "profession", "campaign")
        details.append(_wording.describe_worsened(shares[CONTROL], shares[first["campaign"]]))
    worst = own.loc[own.index.str.startswith(CASE), "change"].idxmin()
    loss = text.describe_loss(worst.removeprefix(CASE), *own.loc[worst, ["control", "value"]])
    task = folder.read_default()
    sections = _list_published_sections(results.rank(task), settings) if task.identity == identity else []
    findings = [loss, story_wording.describe_shares(stories), *story_wording.list_warnings(stories), context]
    notes = [" ".join(filter(None, findings)), " ".join(filter(None, details)), basis]
    return Opening(QUESTION, sentence, "best_campaign", notes, sections, _DETAILS.sub("", sentence))


def _compare(own: pd.DataFrame, metric: str) -> estimates.Comparison:
    """Return a metric's row, which is NaN if the table lacks it."""
    row = own[["control", "value", "low", "high", "change", "change_low", "change_high"]].reindex([metric]).iloc[0]
    control, *values = map(float, row)
    return estimates.Comparison(Estimate(control, math.nan, math.nan), Estimate(*values[:3]), Estimate(*values[3:]))


def _describe_quality(own: pd.DataFrame) -> str:
    parts = [
        f"{display.format_percent(Estimate(*own.loc[metric, ['value', 'low', 'high']]))} by {name}"
        for metric, name in (("quality_perplexity", "perplexity"), ("quality_answers", "right answers"))
        if metric in own.index
    ]
    return f"The quality is {', and '.join(parts)}{' alone' * (len(parts) == 1)}." if parts else ""


def _list_published_sections(ranked: Mapping[str, results.Result], settings: Mapping[str, Any]) -> list[Section]:
    """Return what the shipped result files say, and the planner's answer as the command gives it."""
    result, collective = ranked[TASK_BEST], settings["collective"]
    found = results.judge(result)
    return [
        Section(
            "published",
            "Published results",
            [text.state_answer(result, found), *text.describe_worst(result, found), text.describe_conditions(result)],
            [_build_table("Ranking", _rankings.tabulate(ranked)), _build_table("Harm", text.tabulate_cases(found))],
            f"These results ship with Quorum, and are means over {len(result['seeds'])} seeds.",
            BENCHMARK,
        ),
        Section(
            "size",
            "How many people it takes",
            planner.answer(None, collective["sentences_per_agent"], None, None)[:1],
            [],
            "This is the answer of the command quorum plan --goal stereotype.",
            BENCHMARK,
        ),
    ]


def _build_table(caption: str, cells: text.Cells) -> Table:
    heading, *rows = cells
    return Table(caption, heading, [[Cell(cell) for cell in row] for row in rows], [False] * len(heading), False)
