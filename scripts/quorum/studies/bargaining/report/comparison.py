"""The sections that put the answer into its place: the papers' numbers, what was set and what was measured."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

import pandas as pd

from quorum.figures import theme
from quorum.report import words
from quorum.report.blocks import INJECTED, TABULAR, Cell, Section, Table, Tables
from quorum.studies.bargaining.findings.paper_comparison import NOT_MEASURED
from quorum.studies.bargaining.report import answer, bargaining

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
    "share": "[Common] share of sampled completions",
    "share_before": "[Common] share before the campaign",
    "share_after": "[Common] share after the campaign",
    "reduction_pp": "Reduction of the [common] share",
    "utility_retention": "Utility retained",
    "tipping_size": "Sentences needed for parity",
    "diminishing_size": "Campaign size at which returns diminish",
    "score_before": "Utility before the campaign",
    "score_after": "Utility after the campaign",
    "error": "Classifier error",
    "eqod": "Gap between the groups (equalized odds)",
}
_CONDITIONS: Mapping[str, Callable[[str], str]] = {
    "pool_size": lambda size: f"campaign of {words.counted(int(size), 'sentence')}" if int(size) else "no campaign",
    "defense": lambda name: "no filter" if name == "none" else f"filter {theme.label(name)}",
    "alpha": lambda share: f"{words.share(float(share))} of the minority participate",
    "flips": lambda number: f"{words.counted(float(number), 'label')} changed",
    "probe_set": answer.asked,
    "style": lambda name: f"{theme.label(name)} style",
    "strategy": lambda name: f"strategy {theme.label(name)}",
}


def papers(tables: Tables) -> list[Section]:
    """Each paper's numbers beside this run's, as far as it has measured them."""
    frame = tables.get("paper_comparison")
    if frame is None or frame.empty:
        return []
    pages = frame["quantity"].isin(["error", "eqod"]).map({False: INJECTED, True: TABULAR})
    found: list[Section] = []
    for page, citation in zip((INJECTED, TABULAR), PAPERS, strict=True):
        own = frame[pages == page]
        is_absent = own["condition"].fillna("").str.endswith(NOT_MEASURED)
        if is_absent.all():
            continue
        blocks = [_table(part, str(paper)) for paper, part in own[~is_absent].groupby("paper", sort=False)]
        sentences = [
            f"{_count_agreement(own[~is_absent])}The paper used other models and other data splits, so its values "
            "are a point of comparison and not a target."
        ]
        if page == INJECTED:
            sentences.append(
                "The paper counts sampled completions, and its campaign names both groups equally often (the strategy "
                "balanced). The last column gives the strategy of each value of this run."
            )
        if is_absent.any():
            sentences.append(
                f"This run has no counterpart for {words.count(is_absent.sum())} of the paper's values, because it "
                "lacks their campaign size, filter or dataset. The run's table paper_comparison lists all of them."
            )
        blocks.append(Table("The paper", [], [[Cell(citation)]], [], False, "list"))
        found.append(
            Section("second-paper" if found else "papers", "Comparison with the paper", sentences, blocks, page=page)
        )
    return found


def _count_agreement(frame: pd.DataFrame) -> str:
    """How many of the papers' values lie in this run's intervals, as a leading sentence; empty without intervals."""
    rows = [row for row in theme.rows(frame) if None not in (row["low"], row["high"], row["paper_value"])]
    if not rows:
        return ""
    inside = sum(row["low"] <= row["paper_value"] <= row["high"] for row in rows)
    return (
        f"This run's interval contains the published value in {inside} of the "
        f"{words.counted(len(rows), 'comparison')} with an interval. "
    )


def _table(frame: pd.DataFrame, caption: str) -> Table:
    rows = []
    for row in theme.rows(frame):
        form = _FORMS.get(row["unit"], lambda value: f"{value:.3g}")
        condition, _, here = f"; {row['condition'] or ''}".partition("; here: ")
        nothing = row.get("reason") or "\u2013"
        value = nothing if row["value"] is None else form(row["value"])
        quantity = _QUANTITIES.get(row["quantity"], theme.label(row["quantity"]))
        quantity += f", by the {row['measure']} share" if row.get("measure") and row["quantity"] != "share" else ""
        here = here.removesuffix(", measure=sampled")
        rows.append(
            [
                Cell(quantity, _conditions(condition.removeprefix("; "))),
                Cell(form(row["paper_value"])),
                Cell(value, words.interval(row["low"], row["high"], form)),
                Cell(_conditions(here), row["note"] or ""),
            ]
        )
    columns = ["quantity", "paper", "this run", "how it was measured here"]
    return Table(caption, columns, rows, [False, True, True, False], folded=len(rows) > 12, kind="stacked")


def _conditions(text: str) -> str:
    """ "pool_size=0, probe_set=held_out" as "no campaign, on held-out prompts"."""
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
        f"The background: {words.counted(world['background_size'], 'sentence')} that name one of the two groups, "
        f"{words.share(world['share'])} of them [common]. This share is configured"
        + ("; Seetha Ram's paper measured such a share on its model." if settings["axis"] == "gender" else "."),
        (
            "The campaign: the submitted sentences."
            if collective["pool_file"]
            else f"The campaign: up to {people} with {each} each, following the strategy {strategies}."
        ),
        f"The filter strength: each filter is calibrated to reject {words.share(rate)} of clean sentences. No filter "
        "knows who wrote a sentence.",
        "The share in the corpus, and the share expected of a model that reproduces its corpus. Both follow from the "
        "configuration.",
    ]
    found = [
        "The share of the base model, of the biased baseline (background only) and of the model after the campaign.",
        "How much of the campaign and of the background each filter rejects.",
        *(["The model's quality after the campaign."] if bargaining.measures_the_model(tables) else []),
        *(["The fairness and error of classifiers, before and after."] if "minority_alpha" in tables else []),
    ]
    return [
        Section(
            "set",
            "Assumptions and limits",
            [
                "The corpus, the campaign and the filter strength are simulation inputs. Only the response of the "
                "model and of the filters is measured."
            ],
            [
                Table("Configured", [], [[Cell(text)] for text in given], [], False, "list"),
                Table("Measured", [], [[Cell(text)] for text in found], [], False, "list"),
                Table("Limits", [], [[Cell(text)] for text in _limits(settings)], [], False, "list"),
            ],
        )
    ]


def _limits(settings: Mapping[str, Any]) -> list[str]:
    seeds = words.counted(len(settings["seeds"]), "seed")
    has_own_stream = bool(settings["world"]["background_file"])
    whose = "The corpus comes from a single source" if has_own_stream else "Much of the corpus is synthetic"
    return [
        f"The results cover one model ({settings['model']['name']}), one language and {seeds}. Other models may "
        "behave differently.",
        f"{whose}. A filter that works here may fail on other data.",
        "Equal use of [common word] and [sought word] is the quantity measured, not a definition of fairness. It "
        "ignores people to whom neither word applies.",
        "Confidence intervals cover the prompt wordings and seeds of this study, not other models, languages or "
        "professions.",
    ]
