"""What the page and the terminal say of a campaign: the same words, from the same numbers."""

from __future__ import annotations

import math
from collections.abc import Sequence
from dataclasses import dataclass, replace

import numpy as np
import pandas as pd

from quorum.campaign.submissions import format_reason
from quorum.inputs.readers.foreign import shown
from quorum.planner.kit import stereotype_goal
from quorum.planner.kit.mix import Mix, count_best
from quorum.statistics.evidence import USUAL, Needed
from quorum.studies.bargaining.monitor.judging import ACCEPTED, FILTERED, INVALID
from quorum.studies.bargaining.monitor.records import Seen
from quorum.studies.bargaining.monitor.standing import World, projected, standings
from quorum.workflow.chain.best_results import Evidence

MOST_REASONS, MOST_FILES = 10, 20


@dataclass(frozen=True)
class View:
    """What is told: seen files and verdicts, the world, table monitor_standings, the projections after the last file
    (standing.projected; None before the first), trouble with the folder, advice on the wording, and for
    the goal stereotype the mix of the accepted sentences, with the evidence that it is compared with."""

    seen: Seen
    world: World
    standings: pd.DataFrame
    projections: pd.DataFrame | None
    defense: str
    confidence: float
    trouble: str
    advised: Sequence[str] = ()
    mix: Mix | None = None
    evidence: Evidence | None = None


def view(
    seen: Seen,
    world: World,
    defense: str,
    confidence: float,
    points: pd.DataFrame | None,
    curve: pd.DataFrame | None,
    trouble: str = "",
    advised: Sequence[str] = (),
    needed: Needed = USUAL,
    mix: Mix | None = None,
    evidence: Evidence | None = None,
) -> View:
    """The view of what is seen; points and curve as in standing.projected."""
    table = standings(seen.verdicts, world, confidence)
    projections = projected(table.iloc[-1], points, curve, needed) if len(table) and mix is None else None
    return View(seen, world, table, projections, defense, confidence, trouble, advised, mix, evidence)


def headline(shown_now: View) -> str:
    """The answer first: what came in, what it did, and what it still takes."""
    if not len(shown_now.standings):
        return "No sentences have arrived yet."
    last = shown_now.standings.iloc[-1]
    if shown_now.mix and (evidence := shown_now.evidence):
        return (
            f"{last['accepted']:,.0f} of {last['sent']:,.0f} rows were accepted. Goal: remove the stereotype by "
            f"profession, for the task {evidence.task.name}. {_judge_mix(evidence, shown_now.mix)}"
        )
    before, after = shown_now.world.share, last["share"]
    return (
        f"{last['accepted']:,.0f} of {last['sent']:,.0f} sentences were accepted. The corpus was {before:.1%} "
        f"{shown_now.world.name} and is {after:.1%} now. {_outlook(shown_now, last)}"
    )


def _outlook(shown_now: View, last: pd.Series) -> str:
    towards = shown_now.world.share > 0.5
    if (last["share"] <= 0.5) == towards:
        return "It has reached 50%."
    if math.isnan(last["total"]):
        if not math.isnan(last["total_low"]):
            return "The campaign is not moving it towards 50% so far, but there are too few sentences to be sure."
        return "At this rate the campaign never brings it to 50%."
    # An end below what was sent already asks for no more; NaN stays what it says.
    more, low, high = (np.maximum(last[end] - last["sent"], 0) for end in ("total", "total_low", "total_high"))
    return f"At this rate, {math.ceil(more):,} more sentences bring it to 50% ({span(low, high)})."


def span(low: float, high: float) -> str:
    """An interval of sentences in words; NaN as a low end is never, as a high end none."""
    if math.isnan(low):
        return "never"
    return f"{math.ceil(low):,} to {math.ceil(high):,}" if not math.isnan(high) else f"{math.ceil(low):,} or more"


def figures(shown_now: View) -> list[tuple[str, str, str]]:
    """Rows of (what, number, anytime-valid interval)."""
    files, judged = shown_now.seen.files, int(shown_now.seen.files["judged"].sum())
    stages = shown_now.seen.verdicts["stage"]
    rows = [
        ("files judged", f"{judged:,}", ""),
        ("files set aside", f"{len(files) - judged:,}", ""),
        ("sentences accepted", f"{int((stages == ACCEPTED).sum()):,}", ""),
        ("invalid sentences", f"{int((stages == INVALID).sum()):,}", ""),
        (f"sentences rejected by the filter {shown_now.defense}", f"{int((stages == FILTERED).sum()):,}", ""),
    ]
    if len(shown_now.standings) and shown_now.mix is None:
        last = shown_now.standings.iloc[-1]
        before = shown_now.world.share
        moved = sorted(100 * (last[end] - before) for end in ("share_low", "share_high"))
        rows += [
            (
                "change in the corpus so far",
                f"{100 * (last['share'] - before):+.1f} points",
                f"{moved[0]:+.1f} to {moved[1]:+.1f}",
            ),
            (
                "mean pull of a sentence towards 50% (at most 0.5)",
                f"{last['pull']:.3f}",
                f"{last['pull_low']:.3f} to {last['pull_high']:.3f}",
            ),
        ]
    return rows


def compare_mix(shown_now: View) -> list[tuple[str, ...]]:
    """Return the cells under `stereotype_goal.HEADINGS`; none for the goal share."""
    return stereotype_goal.tabulate(shown_now.evidence, shown_now.mix) if shown_now.evidence and shown_now.mix else []


def outlooks(shown_now: View) -> list[tuple[str, str, str]]:
    """Rows of (by what, sentences in all until the tipping point, anytime-valid interval)."""
    if shown_now.projections is None:
        return []
    rows = []
    several = shown_now.projections["strategy"].nunique() > 2  # the data themselves have none
    for row in shown_now.projections.to_dict("records"):
        by, nowhere = "the corpus alone", "never"
        if row["basis"] != "expected_line":
            # A curve that does not cross one half is no proof that the model never would.
            nowhere = "no number"
            strategy = f"strategy {row['strategy']}, " if several else ""
            by = f"trained models: {row['uptake']}, {row['style']}, {strategy}{row['probe_set']}".replace("_", " ")
        total = nowhere if math.isnan(row["total"]) else f"{math.ceil(row['total']):,}"
        rows.append((by, total, span(row["low"], row["high"])))
    return rows


def reasons(shown_now: View) -> list[tuple[str, str]]:
    """Why sentences were not accepted, and how many, the most frequent first."""
    refused = shown_now.seen.verdicts.query("stage != @ACCEPTED", local_dict={"ACCEPTED": ACCEPTED})
    why = refused["reason"].str.split(":").str[0].where(refused["stage"] == INVALID, refused["reason"])
    why = why.mask(why == "", "no reason given")
    counts = why[why.notna()].value_counts()
    told = [(shown(format_reason(reason)), f"{count:,}") for reason, count in counts.head(MOST_REASONS).items()]
    rest = int(counts.iloc[MOST_REASONS:].sum())
    return [*told, ("other reasons", f"{rest:,}")] if rest else told


def set_aside(shown_now: View) -> list[tuple[str, str]]:
    """The files last set aside, and why, newest first."""
    files = shown_now.seen.files
    rows = files[~files["judged"].astype(bool)][["file", "reason"]].tail(MOST_FILES).iloc[::-1]
    return list(rows.itertuples(index=False, name=None))


def judged(shown_now: View) -> list[Sequence[str]]:
    """The files last judged, newest first: name, accepted, invalid, filtered."""
    files = shown_now.seen.files
    rows = files[files["judged"].astype(bool)].tail(MOST_FILES).iloc[::-1]
    return [(row["file"], *(f"{row[key]:,}" for key in (ACCEPTED, INVALID, FILTERED))) for _, row in rows.iterrows()]


def _judge_mix(evidence: Evidence, found: Mix) -> str:
    # The monitor accepts no row without a pronoun, so it cannot ask for general text.
    return stereotype_goal.give_verdict(evidence, replace(found, general=count_best(evidence).general), 0)[0]
