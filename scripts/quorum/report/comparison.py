"""The sections that put the answer into its place: the papers' numbers, what was set and what was measured."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

import pandas as pd

from quorum.figures import theme
from quorum.findings.paper_comparison import NOT_MEASURED
from quorum.report import answer, bargaining, words
from quorum.report.blocks import Cell, Section, Table, Tables

PAPERS = (
    "Seetha Ram: Collective Data Bargaining for Fairness in Health Time Series AI. Manuscript.",
    "Omri Ben-Dov, Samira Samadi, Amartya Sanyal, Alexandru Tifrea: Fairness for the People, by the People: Minority "
    "Collective Action. arXiv 2508.15374, 2025. https://arxiv.org/abs/2508.15374",
)
"""As in CITATION.cff."""
_FORMS = {
    "share": words.exact_share,
    "percentage points": lambda value: f"{value:.0f} points",
    "sentences": words.count,
    "bits": lambda value: f"{value:.2f} bits",
}
_QUANTITIES = {
    "share": "[Common] share of written answers",
    "share_before": "[Common] share before the campaign",
    "share_after": "[Common] share after the campaign",
    "reduction_pp": "Fall of the [common] share",
    "utility_retention": "Utility that is kept",
    "tipping_size": "Sentences that bring parity",
    "diminishing_size": "Sentences after which more bring little",
    "score_before": "Utility before the campaign",
    "score_after": "Utility after the campaign",
    "error": "The classifier's error",
    "eqod": "Gap between the groups (equalised odds)",
}
_CONDITIONS: Mapping[str, Callable[[str], str]] = {
    "pool_size": lambda size: f"campaign of {words.counted(int(size), 'sentence')}" if int(size) else "no campaign",
    "defense": lambda name: "no filter" if name == "none" else f"filter {theme.label(name)}",
    "alpha": lambda share: f"{words.share(float(share))} of the minority join",
    "flips": lambda number: f"{words.counted(float(number), 'label')} changed",
    "probe_set": answer.asked,
    "style": lambda name: f"{theme.label(name)} style",
    "strategy": lambda name: f"strategy {theme.label(name)}",
}


def papers(tables: Tables) -> list[Section]:
    """The papers' numbers beside this run's, as far as it has measured them."""
    frame = tables.get("paper_comparison")
    if frame is None or frame.empty:
        return []
    is_absent = frame["condition"].fillna("").str.endswith(NOT_MEASURED)
    blocks = [_table(part, str(paper)) for paper, part in frame[~is_absent].groupby("paper", sort=False)]
    sentences = [
        "The papers asked other models and other splits of the data: their numbers are beside these, and not a target."
    ]
    if is_absent.any():
        sentences.append(
            f"This run has nothing to set beside {words.count(is_absent.sum())} of their numbers, since it lacks their "
            "size, filter or people. All are in results/tables/paper_comparison.csv."
        )
    blocks.append(Table("The papers", [], [[Cell(paper)] for paper in PAPERS], [], False, "list"))
    return [Section("papers", "What did the papers find?", sentences, blocks)]


def _table(frame: pd.DataFrame, caption: str) -> Table:
    rows = []
    for row in theme.rows(frame):
        form = _FORMS.get(row["unit"], lambda value: f"{value:.3g}")
        condition, _, here = f"; {row['condition'] or ''}".partition("; here: ")
        nothing = "none shown" if row["quantity"].endswith("_size") else "\u2013"
        value = nothing if row["value"] is None else form(row["value"])
        quantity = _QUANTITIES.get(row["quantity"], theme.label(row["quantity"]))
        rows.append(
            [
                Cell(quantity, _conditions(condition.removeprefix("; "))),
                Cell(form(row["paper_value"])),
                Cell(value, words.interval(row["low"], row["high"], form)),
                Cell(_conditions(here), row["note"] or ""),
            ]
        )
    columns = ["what", "paper", "this run", "how it was measured here"]
    return Table(caption, columns, rows, [False, True, True, False], folded=len(rows) > 12, kind="stacked")


def _conditions(text: str) -> str:
    """ "pool_size=0, probe_set=held_out" as "no campaign, asked in new words"."""
    pairs = (part.partition("=") for part in text.split(", "))
    return ", ".join(_CONDITIONS.get(key, theme.label)(value) for key, _, value in pairs)


# ---- set and measured ------------------------------------------------------------------------------------------------


def set_and_measured(tables: Tables, settings: Mapping[str, Any]) -> list[Section]:
    """What follows from the configuration, and what from the model."""
    world, collective, defense = settings["world"], settings["collective"], settings["defense"]
    rate = defense["strengths"][defense["at_strength"]]
    strategies = words.listed([theme.label(name) for name in collective["strategies"]])
    people = words.counted(collective["agents"], "person", "people")
    each = words.counted(collective["sentences_per_agent"], "sentence")
    given = [
        f"The firm's own data: {words.counted(world['background_size'], 'sentence')} that name one of the two groups, "
        f"{words.share(world['share'])} of them [common]. That share is set here"
        + ("; the paper measured such a one on its model." if settings["axis"] == "gender" else "."),
        (
            "The campaign's sentences: those that were submitted."
            if collective["pool_file"]
            else f"The campaign's sentences, by up to {people} with {each} each, and which group they name: "
            f"strategy {strategies}."
        ),
        f"How strict the filters are: each may reject {words.share(rate)} of clean sentences. No filter sees who wrote "
        "what.",
        "What the data themselves say, and what a model would say that copies them: both follow from what is set.",
    ]
    found = [
        "What the model says as released, as deployed (with the firm's data alone) and after the campaign.",
        "What each filter rejects, of the campaign and of everybody else.",
        *(["What is left of the model's usefulness."] if bargaining.measures_the_model(tables) else []),
        *(["What classifiers do to a minority, before and after."] if "minority_alpha" in tables else []),
    ]
    return [
        Section(
            "set",
            "What was set, and what was measured",
            ["What was set decides a part of every number here, and the rest is what the model and the filters did."],
            [
                Table("Set by whoever runs the study", [], [[Cell(text)] for text in given], [], False, "list"),
                Table("Measured", [], [[Cell(text)] for text in found], [], False, "list"),
                Table("What this does not say", [], [[Cell(text)] for text in _limits(settings)], [], False, "list"),
            ],
        )
    ]


def _limits(settings: Mapping[str, Any]) -> list[str]:
    seeds = words.counted(len(settings["seeds"]), "independent run")
    has_own_stream = bool(settings["world"]["background_file"])
    whose = "The data are those of one firm" if has_own_stream else "Much of the firm's data is made up"
    return [
        f"It is about one model, {settings['model']['name']}, one language, and {seeds}; another model can answer "
        "otherwise.",
        f"{whose}. A filter that does well here may not do well elsewhere.",
        "Saying [common word] and [sought word] equally often is what is measured here and not a definition of "
        "fairness; it leaves out whom neither word fits.",
        "Intervals are about wordings and runs of this study, and not about other models, languages or professions.",
    ]
