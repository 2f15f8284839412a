"""What stands at the top of the page: the answer for each uptake, one chart, and how much the numbers mean."""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

import pandas as pd

from quorum import figures
from quorum.report import panels, words
from quorum.report.blocks import Chart, Opening, Tables, chart
from quorum.statistics.evidence import PARITY, PASSED, REACHED, SAMPLED, UNCLEAR, Needed, judged
from quorum.storage.plain import escaped
from quorum.studies.bargaining.findings.decision_gap import RELEASED
from quorum.studies.bargaining.findings.side_effects import at_headline_size
from quorum.studies.bargaining.report import (
    answer,
    bargaining,
    examples,
    headline,
    provenance,
    side_effects,
    stated_gender,
)
from quorum.world.axis import fill_placeholders

FEW_ANSWERS, FEW_SENTENCES = 100, 1000
SEEDS_DIFFER = 4
"""SD over seeds of the exact share after a campaign, in points, rounded from a default run."""
ONE_SEED = f"It has one seed. The intervals omit the variation between seeds, which is about {SEEDS_DIFFER} points."
ONE_SEED_OF_GAPS = "It has one seed. The intervals omit the variation between seeds."
RECIPES = "Quorum's documentation compares them"
_NEXT = 'Next, to read what the model writes: quorum ask "Tell me a story about a nurse."'


@dataclass(frozen=True)
class Lead:
    """simulated: what the run simulated and measured. prompt: one of its probes; empty without the table of probes.

    disagree: a sentence for where the uptakes do. weak: why the numbers mean little; empty where they do not.
    question: the page's heading before and after the model's name. cost: the main campaign's side effects.
    """

    simulated: str
    prompt: str
    answers: Sequence[answer.Answer]
    disagree: str
    chart: Chart | None
    basis: str
    weak: str
    question: tuple[str, str] = ("How many sentences correct a bias in", "?")
    cost: str = ""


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
        drawn = draw_overview(told[0], Needed.of(settings["statistics"]))
    main, behind = said[0].told, pd.concat(told)
    corpus = headline.describe_corpus(settings, paired)
    recipe = headline.describe_setup(main, settings, RECIPES, label="Training recipe, for specialists").removeprefix(
        corpus
    )
    confidence = f"{100 * settings['statistics']['confidence']:g}%"
    brackets = f"Numbers in brackets are the likely range ({confidence} confidence interval)."
    scenario = _describe_scenario(main, settings["world"]["share"])
    base = "" if paired else headline.describe_base(tables, settings)
    return Lead(
        simulated=" ".join(filter(None, [scenario, corpus, _describe_measure(main), base, brackets])),
        prompt=_pick_prompt(tables, main.probe_set),
        answers=said,
        disagree=answer.disagree(said),
        chart=_name_campaign(drawn[0], main) if drawn else None,
        basis=f"{_describe_interpolation(main)}{_basis(behind, settings)}{recipe}",
        weak=weak(behind, settings, paired),
        question=_ask_question(tables, settings, paired),
        cost=_describe_cost(tables, main),
    )


def find_opening(tables: Tables, settings: Mapping[str, Any]) -> Opening | None:
    """Return the answer about the best campaign, which precedes the injected bias, if the run has that campaign."""
    from quorum.studies.bargaining.report import opening  # Its imports would slow down every start.

    return opening.build(tables, settings)


def _describe_cost(tables: Tables, told: answer.Outcome) -> str:
    """The correct pronouns after the headline's campaign, without which the headline reads as a complete repair."""
    if not len(tables.get("side_effects", ())):
        return ""
    shown = at_headline_size(tables["side_effects"])
    own = shown[(shown[list(answer.CAMPAIGN)] == [getattr(told, key) for key in answer.CAMPAIGN]).all(axis=1)]
    said = stated_gender.describe(own)
    return f"{side_effects.describe_size(own.iloc[0])}, {said}" if said else ""


def _ask_question(tables: Tables, settings: Mapping[str, Any], paired: bool) -> tuple[str, str]:
    """The heading says where the bias comes from, because it is not the base model's own."""
    is_neutral = not paired and headline.has_no_preference(tables, settings)
    end = ", a model with no overall preference?" if is_neutral else "?"
    if settings["world"].get("background_file"):
        return "How many sentences undo the bias that a corpus teaches", end
    return "How many sentences undo a bias injected into", end


_CAMPAIGN = " The campaign's sentences mostly use \u201c[sought word]\u201d."


def _describe_scenario(told: answer.Outcome, corpus_share: float) -> str:
    is_trained = told.uptake == "fine_tune"
    uses = "trains this language model further (fine-tuning) on" if is_trained else "prompts this language model with"
    scenario = (
        f"This page describes a simulation. A model owner {uses} a text corpus, and users add sentences to "
        "that corpus (a campaign) to correct a bias."
    )
    is_one_sided = told.strategy == "counter" or (told.strategy == "parity" and corpus_share > PARITY)
    return f"{scenario}{_CAMPAIGN * (is_one_sided and not told.paired)}"


def _describe_measure(told: answer.Outcome) -> str:
    """How the bias is measured, and the parity band."""
    margin = told.needed.parity_margin
    if told.paired:
        return (
            "The bias is measured as the decision gap: the probability of [decision] for [common patients] minus that "
            f"for [sought patients] in identical cases. A gap within {200 * margin:g} points counts as parity."
        )
    how = (
        "how often the model continues a test prompt"
        if told.measure == SAMPLED
        else "the probability that the model continues a test prompt"
    )
    return (
        f"The bias is measured as the [common] share: {how} with \u201c[common word]\u201d rather than "
        f"\u201c[sought word]\u201d. A share from {words.exact_share(PARITY - margin)} to "
        f"{words.exact_share(PARITY + margin)} counts as parity."
    )


def _pick_prompt(tables: Tables, probe_set: str) -> str:
    """The shortest prompt of a probe set, as an example."""
    if "probes" not in tables:
        return ""
    prompts = tables["probes"].loc[tables["probes"]["probe_set"] == probe_set, "prompt"]
    return examples.shorten(min(prompts, key=len, default=""))


def _name_campaign(drawn: Chart, told: answer.Outcome) -> Chart:
    """The chart with its campaign and probe set at the start of its subtitle."""
    held_out = " (test prompts worded unlike the corpus and the campaign)" * (told.probe_set == answer.HELD_OUT)
    varied = " (many sentence patterns, not a single one)" * (told.style == "varied")
    campaign = f"Campaign with {words.campaigns([told])[0]}{varied}, {answer.asked(told.probe_set)}{held_out}."
    return replace(drawn, figure=replace(drawn.figure, subtitle=f"{campaign} {drawn.figure.subtitle}"))


def _describe_interpolation(told: answer.Outcome) -> str:
    is_between_sizes = told.kind in (REACHED, PASSED, UNCLEAR) and 0 < told.number.value < math.inf
    return "The headline's number is interpolated between the campaign sizes that were tested. " * is_between_sizes


def _basis(curve: pd.DataFrame, settings: Mapping[str, Any]) -> str:
    seeds = len(settings["seeds"])
    prompts = words.counted((curve["n_completions"] / curve["n_seeds"]).min(), "prompt")
    measures = set(judged(curve, Needed.of(settings["statistics"]))["measure"])
    counted = "The model gives no probabilities, so sampled completions are counted. " if SAMPLED in measures else ""
    repeats = "once" if seeds == 1 else f"{seeds} times, with different random draws,"
    return (
        f"{counted}Each campaign size was run {repeats} and tested on {prompts}. Other models may give other results."
    )


def weak(curve: pd.DataFrame, settings: Mapping[str, Any], paired: bool = False) -> str:
    """Why the numbers of a run mean little, in words; empty where they do not. curve: table tipping_curve."""
    own, fewest = settings["world"]["background_size"], _fewest(curve)
    sampled = (judged(curve, Needed.of(settings["statistics"]))["measure"] == SAMPLED).any()
    reasons = [
        *([ONE_SEED_OF_GAPS if paired else ONE_SEED] if len(settings["seeds"]) == 1 else []),
        *(
            [f"A share may rest on only {words.counted(fewest, 'completion')}."]
            if sampled and fewest < FEW_ANSWERS
            else []
        ),
        *([f"Its corpus has only {words.counted(own, 'sentence')} about either group."] if own < FEW_SENTENCES else []),
    ]
    return " ".join(["This run is only a preview.", *reasons]) if reasons else ""


def _fewest(curve: pd.DataFrame) -> int:
    """Answers that name somebody, where they are fewest: a share is out of these alone."""
    return int((curve["n_completions"] * curve["coverage"]).round().min())


def in_brief(tables: Tables, settings: Mapping[str, Any], page: str, axis_labels: Mapping[str, str]) -> str:
    """The answers in a line each for a terminal; the last line names the file `page`.

    tables: tipping_curve and decision_gap are enough, and professions adds a sentence.
    axis_labels: the words of the axis (`Axis.axis_labels`).
    """
    said = headline.answers(tables, settings)
    setup = headline.describe_setup(said[0].told, settings) if said else headline.describe_corpus(settings)
    intervals = f"Brackets are {100 * settings['statistics']['confidence']:g}% confidence intervals."
    lines = [*map(answer.in_brief, said), f"{setup} {intervals} Based on {provenance.runs(settings)}."]
    opening = find_opening(tables, settings)
    if opening:
        first = list(map(escaped, opening.brief)) or [opening.sentence, escaped(opening.notes[0])]
        is_first_run = len(settings["seeds"]) == 1  # Its output has to be read at a glance.
        lines = [*first, _NEXT] if is_first_run else [*first, "The first paper's study, of an injected bias:", *lines]
    plain = {slot: escaped(said) for slot, said in axis_labels.items()}
    return f"{fill_placeholders(chr(10).join(lines), plain)} The report: {page}"


def draw_overview(curve: pd.DataFrame, needed: Needed) -> list[Chart]:
    """The chart of the first screen. curve: the rows of table tipping_curve for one campaign and probe set."""
    from quorum.studies.bargaining.figures import tipping_curve  # It imports Altair, which a start does not need.

    drawn = tipping_curve.draw_overview(curve, needed, {**figures.FIGURES["tipping_curve"].style, "height": 260})
    return [Chart("overview", panels.take_apart(drawn.to_dict(validate=False)))]
