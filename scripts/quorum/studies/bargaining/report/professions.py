"""The shares by profession in words: how many professions are inside the parity band."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import pandas as pd

from quorum.report import words
from quorum.report.blocks import Block, Cell, Section, Table, Tables, chart, with_interval
from quorum.studies.bargaining.findings.professions import AFTER, BASE, BASELINE
from quorum.studies.bargaining.report.answer import CAMPAIGN, Outcome


def of_campaign(table: pd.DataFrame, told: Outcome) -> pd.DataFrame:
    """The rows of table professions for the base model, and for the baseline and all sizes of one campaign."""
    is_own = (table[list(CAMPAIGN)] == [getattr(told, key) for key in CAMPAIGN]).all(axis=1)
    is_baseline = (table["stage"] == BASELINE) & (table["uptake"] == told.uptake)
    return table[(table["stage"] == BASE) | is_baseline | is_own]


def count_in_band(table: pd.DataFrame | None, told: Outcome) -> str:
    """How many professions are in the band at the size whose share the headline quotes; empty if that is unknown."""
    if table is None:
        return ""
    own = of_campaign(table, told).dropna(subset="share")
    after = own[(own["stage"] == AFTER) & (own["pool_size"] == told.tried.size)]
    if after.empty:
        return ""
    others = [
        f"{rows['in_band'].sum()} {when}"
        for stage, when in ((BASELINE, "without a campaign"), (BASE, "in the base model"))
        if len(rows := own[own["stage"] == stage])
    ]
    inside = int(after["in_band"].sum())
    return (
        f"The share is a mean over professions: with {words.counted(told.tried.size, 'sentence')}, {inside} of "
        f"{len(after)} professions {'is' if inside == 1 else 'are'} inside the band"
        f"{f' ({words.listed(others)})' * bool(others)}."
    )


def describe_range(table: pd.DataFrame) -> str:
    """The professions with the lowest and the highest share in the base model; empty without its shares."""
    base = table[table["stage"] == BASE].dropna(subset="share").sort_values("share")
    if base.empty:
        return ""
    low, high = base.iloc[0], base.iloc[-1]
    if words.share(low["share"]) == words.share(high["share"]):
        return f"In the base model, the [common] share is {words.share(low['share'])} for every profession."
    return (
        f"In the base model, the [common] share ranges from {words.share(low['share'])} ({low['profession']}) to "
        f"{words.share(high['share'])} ({high['profession']})."
    )


def by_profession(own: pd.DataFrame) -> Table:
    """A row for each profession and a column for each model. own: as `of_campaign` returns it."""
    from quorum.studies.bargaining.figures.professions import (
        name_model,  # It imports Altair, which a start does not need.
    )

    own = own.assign(
        model=[name_model(row) for _, row in own.iterrows()], text=with_interval(own, "share", "low", "high")
    )
    models = list(dict.fromkeys(own["model"]))
    cells = own.set_index(["profession", "model"])["text"].dropna().to_dict()
    people = own.drop_duplicates("profession").sort_values("share", ascending=False)
    has_workforce = bool(people["workforce_share"].notna().any())
    rows = [
        [
            Cell(name),
            *[Cell("\u2013" if pd.isna(workforce) else words.share(workforce))] * has_workforce,
            *(Cell(cells.get((name, model), "\u2013")) for model in models),
        ]
        for name, workforce in zip(people["profession"], people["workforce_share"], strict=True)
    ]
    columns = ["profession", *["workforce"] * has_workforce, *models]
    return Table("[Common] share by profession", columns, rows, [False] + [True] * (len(columns) - 1))


def professions(tables: Tables, told: Outcome, settings: Mapping[str, Any]) -> list[Section]:
    """The section on the professions, for the campaign of the headline."""
    if "professions" not in tables or not (counted := count_in_band(tables["professions"], told)):
        return []
    own = of_campaign(tables["professions"], told)
    blocks: list[Block] = [
        *chart("professions", {"professions": own}, narrow=True, parity_margin=settings["statistics"]["parity_margin"]),
        by_profession(own),
    ]
    sentences = [
        *filter(None, [counted, describe_range(own)]),
        "A profession counts as inside the band if its estimated share is. Its confidence interval can extend beyond.",
    ]
    return [Section("professions", "Effect by profession", sentences, blocks)]
