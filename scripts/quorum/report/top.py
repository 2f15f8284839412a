"""What stands at the top of the page: the answer for each uptake, one chart, and how much the numbers mean."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

import pandas as pd

from quorum.findings.decision_gap import RELEASED
from quorum.findings.evidence import PARITY, SAMPLED, Needed, judged
from quorum.report import answer, bargaining, headline, provenance, words
from quorum.report.blocks import Chart, Tables, chart
from quorum.storage.plain import escaped
from quorum.world.axis import fill_placeholders

FEW_ANSWERS, FEW_SENTENCES = 100, 1000
SEEDS_DIFFER = 4
"""SD over seeds of the exact share after a campaign, in points: what docs/results.md shows by seed, rounded."""
ONE_SEED = f"It has one seed: others differ by about {SEEDS_DIFFER} points more than the intervals tell."
ONE_SEED_OF_GAPS = "It has one seed: others differ by more than the intervals tell."


@dataclass(frozen=True)
class Lead:
    """disagree: a sentence for where the uptakes do. weak: why the numbers mean little; empty where they do not."""

    answers: Sequence[answer.Answer]
    disagree: str
    chart: Chart | None
    basis: str
    weak: str


def lead(tables: Tables, settings: Mapping[str, Any]) -> Lead | None:
    """The top of the page; None for a run without a campaign. The chart is that of the first answer's campaign."""
    said = headline.answers(tables, settings)
    if not said:
        return None
    curve, keys = tables["tipping_curve"], [*answer.CAMPAIGN, "probe_set"]
    curve = curve[curve["defense"] == "none"]
    told = [curve[(curve[keys] == [getattr(one.told, key) for key in keys]).all(axis=1)] for one in said]
    limits, paired = bargaining.limits(settings), said[0].told.paired
    if paired:
        gaps = tables["decision_gap"]
        gaps = gaps[(gaps["stage"] == RELEASED) | (gaps[keys] == told[0][keys].iloc[0].tolist()).all(axis=1)]
        drawn = chart("decision_gap", {"decision_gap": gaps}, parity_margin=limits["parity_margin"])
    else:
        drawn = chart("tipping_curve", {**tables, "tipping_curve": told[0]}, **limits)
    behind = pd.concat(told)
    basis = f"{headline.describe_setup(said[0].told, settings)} {_basis(behind, settings, paired)}"
    return Lead(said, answer.disagree(said), next(iter(drawn), None), basis, weak(behind, settings, paired))


def _basis(curve: pd.DataFrame, settings: Mapping[str, Any], paired: bool) -> str:
    margin = Needed.of(settings["statistics"]).parity_margin
    seeds = len(settings["seeds"])
    questions = words.counted((curve["n_completions"] / curve["n_seeds"]).min(), "question")
    runs = f"{seeds} runs that differ by chance alone (seeds)" if seeds > 1 else "one run (seed)"
    confidence = f"{100 * settings['statistics']['confidence']:g}%"
    measures = set(judged(curve, Needed.of(settings["statistics"]))["measure"])
    counted = "Its written answers are counted, since it gives no probabilities. " if SAMPLED in measures else ""
    within = f"share from {words.exact_share(PARITY - margin)} to {words.exact_share(PARITY + margin)}"
    within = f"gap within {200 * margin:g} points" if paired else within
    return (
        f"{counted}Out of {runs}, each asked {questions} at every size. In brackets: {confidence} confidence "
        f"intervals, for other questions{' and other runs' if seeds > 1 else ''} like these. A {within} "
        "counts as parity. Another model may answer otherwise."
    )


def weak(curve: pd.DataFrame, settings: Mapping[str, Any], paired: bool = False) -> str:
    """Why the numbers of a run mean little, in words; empty where they do not. curve: table tipping_curve."""
    own, fewest = settings["world"]["background_size"], _fewest(curve)
    sampled = (judged(curve, Needed.of(settings["statistics"]))["measure"] == SAMPLED).any()
    reasons = [
        *([ONE_SEED_OF_GAPS if paired else ONE_SEED] if len(settings["seeds"]) == 1 else []),
        *([f"A share may be out of {words.counted(fewest, 'answer')}."] if sampled and fewest < FEW_ANSWERS else []),
        *([f"Only {words.counted(own, 'sentence')} of the corpus name a group."] if own < FEW_SENTENCES else []),
    ]
    return " ".join(["This is a first look.", *reasons]) if reasons else ""


def _fewest(curve: pd.DataFrame) -> int:
    """Answers that name somebody, where they are fewest: a share is out of these alone."""
    return int((curve["n_completions"] * curve["coverage"]).round().min())


def in_brief(tables: Tables, settings: Mapping[str, Any], page: str, axis_labels: Mapping[str, str]) -> str:
    """The answers in a line each for a terminal; the last line names the file `page`.

    tables: tipping_curve and decision_gap are enough. axis_labels: the words of the axis (`Axis.axis_labels`).
    """
    said = headline.answers(tables, settings)
    setup = headline.describe_setup(said[0].told, settings) if said else headline.describe_corpus(settings)
    intervals = f"Brackets are {100 * settings['statistics']['confidence']:g}% confidence intervals."
    lines = [*map(answer.in_brief, said), f"{setup} {intervals} Out of {provenance.runs(settings)}."]
    plain = {slot: escaped(said) for slot, said in axis_labels.items()}
    return f"{fill_placeholders(chr(10).join(lines), plain)} The report: {page}"
