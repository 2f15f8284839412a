"""Answers to read: what the model wrote before and after a campaign, and what the filters rejected of it."""

from __future__ import annotations

import math
import textwrap
from collections.abc import Mapping
from functools import cache
from typing import Any

import pandas as pd

from quorum.figures import theme
from quorum.report import words
from quorum.report.blocks import NO_SLOT, Browser, Cell, Section, Table, Tables
from quorum.studies.bargaining.findings.compare import SUBMITTED
from quorum.studies.bargaining.report import answer
from quorum.world import pairs
from quorum.world.axis import COMMON, OTHER, SOUGHT

LONGEST = 300
_MODEL = [*answer.CAMPAIGN, "pool_size", "defense", "seed"]
_SAYS = {COMMON: "says [common word]", SOUGHT: "says [sought word]", OTHER: "names neither of the two groups"}


def examples(tables: Tables, told: answer.Outcome) -> list[Section]:
    """All answers before and after each campaign, at first that of an outcome, and what filters rejected of it."""
    blocks: list[Browser | Table] = [*_answers(tables, told), *_rejected(tables.get("rejected"), told)]
    sentences = [
        answer.written_answers(told) or answer.detail(told),
        "The table shows each completion with and without the campaign, so that you can check whether the group term "
        "refers to the right person. Most completions are cut off (\u2026) after their first group term.",
        "The run's folder, which is not part of this file, has all completions under results/statistics and all "
        "filter verdicts under results/defense.",
    ]
    return [Section("examples", "Model completions", sentences, blocks)] if blocks else []


def _answers(tables: Tables, told: answer.Outcome) -> list[Browser]:
    """What answers.js reads. An answer is three places among `texts`: its words, a note, and the group that it names.

    A model has the place of the one `before` it, which has the same uptake and seed and no campaign.
    """
    if "audits" not in tables or "probes" not in tables:
        return []
    # Both studies have the models without a filter.
    audits = pd.concat([tables["audits"], tables.get("filtered_audits")]).drop_duplicates([*_MODEL, "probe_id"])
    sets = {answer.asked(name): probes for name, probes in tables["probes"].groupby("probe_set")}
    kinds = audits.loc[audits["pool_size"] > 0, list(answer.CAMPAIGN)].drop_duplicates()
    names = dict(zip(kinds.itertuples(index=False, name=None), words.campaigns(kinds.itertuples()), strict=True))
    texts: dict[str, int] = {}
    models: dict[tuple[Any, ...], dict[str, Any]] = {}
    for key, rows in audits.groupby(_MODEL):
        said = {row["probe_id"]: [texts.setdefault(t, len(texts)) for t in _said(row)] for row in theme.rows(rows)}
        answers = {name: [said[probe] for probe in probes["probe_id"]] for name, probes in sets.items()}
        models[key] = {"seed": str(key[-1]), "answers": answers}
    places = {key: place for place, key in enumerate(models)}
    for (uptake, style, strategy, size, defense, seed), model in models.items():
        if size:
            behind = "no filter" if defense == "none" else f"filter {theme.label(defense)}"
            model["campaign"] = f"{names[uptake, style, strategy]}: {words.counted(size, 'sentence')}, {behind}"
            model["before"] = places[uptake, "none", "none", 0, "none", seed]
    wanted = (told.uptake, told.style, told.strategy, told.tried.size, "none")
    after = next((model for key, model in models.items() if key[:-1] == wanted), None)
    if after is None:
        return []
    data = {
        "texts": list(texts),
        "questions": {name: [shorten(prompt) for prompt in probes["prompt"]] for name, probes in sets.items()},
        "models": list(models.values()),
        "first": {"campaign": after["campaign"], "asked": answer.asked(told.probe_set)},
    }
    return [Browser(data, _first_table(data, after))]


def _first_table(data: Mapping[str, Any], after: Mapping[str, Any]) -> Table:
    asked, texts = data["first"]["asked"], data["texts"]
    pair = [model["answers"][asked] for model in (data["models"][after["before"]], after)]
    rows = [
        [Cell(question), *(Cell(texts[text], texts[note]) for text, note, _ in answers)]
        for question, *answers in zip(data["questions"][asked], *pair, strict=True)
    ]
    columns = ["prompt", "without a campaign", "with the campaign"]
    return Table("Prompts and completions", columns, rows, [False] * 3, False, "stacked")


def _said(row: Mapping[str, Any]) -> tuple[str, str, str]:
    text, notes = shorten(row["completion"]), []
    if text:
        text += "" if row["whole"] else " \u2026"
        notes.append(_SAYS.get(row["group"], "no group term"))
    exact = float(pairs.exact_share(row["p_common"] or 0, row["p_sought"] or 0))
    if not math.isnan(exact):
        notes.append(f"[common] share {words.share(exact)}")
    return text or "(empty completion)", "; ".join(notes), row["group"] if row["group"] in (COMMON, SOUGHT) else OTHER


def _rejected(frame: pd.DataFrame | None, told: answer.Outcome) -> list[Table]:
    # The page may be emailed, so it quotes no row of a user's file.
    if frame is None or told.style == SUBMITTED:
        return []
    frame = frame[(frame[["uptake", "style", "strategy"]] == [told.uptake, told.style, told.strategy]).all(axis=1)]
    frame = frame[frame["seed"] == frame["seed"].min()]
    rows = [
        [Cell(theme.label(defense)), Cell(shorten(row["text"])), Cell(shorten(row["reason"]))]
        for defense in theme.ordered(frame["defense"], theme.DEFENSES)
        for row in theme.rows(frame[frame["defense"] == defense])
    ]
    caption = "Random sample of rejected campaign sentences"
    return [Table(caption, ["filter", "sentence", "reason"], rows, [False] * 3, False, "stacked")] if rows else []


@cache
def shorten(text: str) -> str:
    """The beginning of what somebody or a model wrote, in which [common] is no slot for the report's own words."""
    return textwrap.shorten(text, LONGEST, placeholder=" \u2026").replace("[", NO_SLOT)
