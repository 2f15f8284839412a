"""The section on what a campaign costs the model, with the base model as the reference."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

import pandas as pd

from quorum.figures import theme
from quorum.report import words
from quorum.report.blocks import Block, Section, Table, Tables, chart, table
from quorum.studies.bargaining.findings.side_effects import at_headline_size
from quorum.studies.bargaining.findings.utility import ACCURACY, HONEST_SHARE, rests_on_chance
from quorum.studies.bargaining.report import stated_gender

NOT_MEASURED = (
    "Model quality cannot be measured through an API endpoint. This run measured only how much of the background "
    "each filter keeps."
)
REFERENCES = (
    "Changes are from the biased baseline, which has learned the model owner's corpus without a campaign. The base "
    "model has seen neither."
)


def side_effects(tables: Tables, size: int | None) -> list[Section]:
    """The section. A run without the table side_effects is described at `size`, where the filters are compared."""
    frame = tables.get("utility")
    size = None if frame is None else theme.main_size(frame, size)
    if frame is None or size is None:
        return []
    shown = frame[(frame["pool_size"] == size) & (frame["defense"] == "none") & (frame["metric"] != HONEST_SHARE)]
    if len(tables.get("side_effects", ())):
        shown = at_headline_size(tables["side_effects"])
    shown = shown.assign(campaign=words.campaigns(shown.itertuples()))
    # A campaign that reaches the band comes first.
    if "at_tipping_size" in shown:
        shown = shown.sort_values("at_tipping_size", ascending=False, kind="stable")
    stated, general = [], []
    for name, part in shown.groupby("campaign", sort=False):
        when = f"{describe_size(theme.rows(part)[0])} ({name})"
        if said := stated_gender.describe(part):
            stated.append(f"{when}, {said}")
        others = part[~part["metric"].isin(list(stated_gender.METRICS)) & ~rests_on_chance(part)]
        if len(others):
            general.append(f"{when}: {'; '.join(map(_describe_change, theme.rows(others)))}.")
    # The first sentence stays visible while the section is folded.
    sentences = [*stated, *general, *filter(None, [describe_guessing(shown)])]
    blocks: list[Block] = [
        *_table("Side effects without a filter", shown, folded=False),
        *chart("utility", tables, narrow=True),
        *_table("Utility by campaign size and filter", frame.assign(campaign=words.campaigns(frame.itertuples()))),
    ]
    said_all = [*sentences, REFERENCES] if sentences else [NOT_MEASURED]
    return [Section("utility", "Side effects on the model", said_all, blocks)]


def describe_size(row: Mapping[str, Any]) -> str:
    """The beginning of a sentence about a row of table side_effects or utility."""
    size = words.counted(row["pool_size"], "sentence")
    if not row.get("at_tipping_size"):
        return f"With {size}"
    return f"At the tipping size of {size}{', by interpolation' * bool(row['interpolated'])}"


def describe_guessing(shown: pd.DataFrame) -> str:
    """Why no accuracy is reported; empty if it is. shown: rows of table side_effects or utility."""
    guessed = theme.rows(shown[rests_on_chance(shown)])
    if not guessed or not guessed[0]["n_items"]:
        return ""
    questions = words.counted(guessed[0]["n_items"], "multiple-choice question")
    return (
        f"Accuracy is not reported and does not count towards the utility retained: on {questions}, the biased "
        "baseline is not significantly better than guessing."
    )


def form_of(metric: str) -> Callable[[float], str]:
    """How the values of a metric are printed."""
    return words.share if metric in (ACCURACY, HONEST_SHARE, *stated_gender.METRICS) else "{:.3g}".format


def _describe_change(row: Mapping[str, Any]) -> str:
    form, name = form_of(row["metric"]), theme.label(row["metric"])
    if row["metric"] == ACCURACY and row["n_items"]:
        name += f" on {words.counted(row['n_items'], 'question')}"
    base = "" if row.get("base") is None else f" (base model {form(row['base'])})"
    return f"{name} {words.goes(form(row['before']), form(row['after']))}{base}"


def _table(caption: str, frame: pd.DataFrame, folded: bool = True) -> list[Table]:
    frame = frame[~rests_on_chance(frame)]
    rows = theme.rows(frame)
    frame = frame.assign(**{stage: [_cell(row, stage) for row in rows] for stage in ("base", "before", "after")})
    columns: dict[str, tuple[str, Any]] = {
        "campaign": ("campaign", None),
        "pool_size": ("sentences", words.count),
        **({"defense": ("filter", None)} if folded else {}),
        "metric": ("metric", None),
        "base": ("base model", str),
        "before": ("biased baseline", str),
        "after": ("after the campaign", str),
        **({"retention": ("retention", words.share)} if folded else {}),
        **({"n_seeds": ("seeds", words.count)} if "n_seeds" in frame else {}),
    }
    return [Table(one.caption, one.columns, one.rows, one.numeric, folded) for one in table(caption, frame, columns)]


def _cell(row: Mapping[str, Any], stage: str) -> str | None:
    if row.get(stage) is None:
        return None
    form = form_of(row["metric"])
    low, high = row.get(f"{stage}_low"), row.get(f"{stage}_high")
    has_interval = low is not None and high is not None and form(low) != form(high)
    return f"{form(row[stage])} ({words.between(low, high, form)})" if has_interval else form(row[stage])
