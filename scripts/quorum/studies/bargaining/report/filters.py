"""The section about the firm's filters: what they stop, what they cost, and whom."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import pandas as pd

from quorum.figures import theme
from quorum.report import words
from quorum.report.blocks import Block, Cell, Section, Table, Tables, as_it_is, chart, table, with_interval
from quorum.statistics.evidence import deciding
from quorum.studies.bargaining.uptake.same_model import DEPLOYED, UNFILTERED

# From here on a filter is said to stop a campaign; below the rest, to let it through.
MOST, LITTLE = 0.9, 0.1
MIXTURE = (
    "These rates depend on the corpus. Where it consists of human-written text, the filters reject far more of a "
    "synthetic campaign than in the mostly synthetic default corpus; the study world_study measures that."
)
SAME_MODEL = {UNFILTERED: "without a filter", DEPLOYED: "without a campaign"}


def defenses(tables: Tables, size: int | None, strength: str) -> list[Section]:
    """Which filters stop the campaign. strength: how strict they are in the main comparison."""
    from quorum.studies.bargaining.figures.defenses import REDUCTIONS  # It imports Altair, which a start does not need.

    frame = tables.get("defenses")
    if frame is None or not (frame["defense"] != "none").any():
        return []
    shown = deciding(frame[frame["pool_size"] == theme.main_size(frame, size)], *REDUCTIONS)
    shown = shown.assign(
        campaign=words.campaigns(shown.itertuples()),
        reduction=with_interval(shown, *REDUCTIONS, "{:.0f}".format),
        rejected=[words.part(row["recall"], row["pool_size"]) for row in theme.rows(shown)],
        model=shown["same_model_as"].map(SAME_MODEL),
    )
    columns: dict[str, tuple[str, Any]] = {
        "campaign": ("campaign", None),
        "defense": ("filter", None),
        "probe_set": ("prompts", None),
        "reduction": ("reduction, points", str),
        "rejected": ("campaign rejected, mean over seeds", str),
        "false_positive_rate": ("background rejected", words.share),
        "roc_auc": ("ROC AUC", lambda value: f"{value:.2f}"),
        "utility_retention": ("utility retained", words.share),
        "model": ("same model as", as_it_is),
    }
    summaries = [_summarise(part, name) for name, part in shown.groupby("campaign", sort=False)]
    sentences = [
        " ".join([*summaries, _name_filters(shown)]),
        *(_stopped(part, name) for name, part in shown.groupby("campaign", sort=False)),
        *_bystanders(shown),
        MIXTURE,
        *_honest(tables.get("honest_costs"), strength),
    ]
    blocks: list[Block] = [
        *chart("defenses", tables, narrow=True),
        *_grid(tables.get("defense_grid"), strength),
        *chart("honest_costs", tables, narrow=True),
        *table("Results by filter", shown, columns),
    ]
    return [Section("defenses", "Filters", sentences, blocks)]


def _interval(row: Mapping[str, Any]) -> str:
    low, high = (words.share(row.get(end)) for end in ("recall_low", "recall_high"))
    return "" if low == high else f"; confidence interval {low} to {high}"


def _name_filters(shown: pd.DataFrame) -> str:
    names = [theme.label(name) for name in theme.ordered(shown["defense"], theme.DEFENSES) if name != "none"]
    return f"This run tested {words.counted(len(names), 'filter')}: {words.listed(names)}."


def _recall(shown: pd.DataFrame) -> dict[str, float]:
    """The share of one campaign that each filter rejects, by the filter's label."""
    recall = shown[shown["defense"] != "none"].drop_duplicates("defense").set_index("defense")["recall"]
    return {theme.label(name): float(recall[name]) for name in theme.ordered(recall.index, theme.DEFENSES)}


def _summarise(shown: pd.DataFrame, campaign: str) -> str:
    """How many filters stop a campaign, or else the most that any rejects."""
    recall = _recall(shown)
    if not recall:
        return f"No filter was tested on the campaign with {campaign}."
    stopping = sum(share >= MOST for share in recall.values())
    if not any(recall.values()):
        return f"No filter rejects any of the campaign with {campaign}."
    if not stopping:
        return f"No filter rejects more than {words.share(max(recall.values()))} of the campaign with {campaign}."
    return (
        f"{stopping} of {words.counted(len(recall), 'filter')} {'rejects' if stopping == 1 else 'reject'} at least "
        f"{words.share(MOST)} of the campaign with {campaign}."
    )


def _stopped(shown: pd.DataFrame, campaign: str) -> str:
    """Who rejects how much of a campaign's sentences."""
    groups: Mapping[str, list[str]] = {"stopped by": [], "partly rejected by": [], "let through by": []}
    rows = {theme.label(row["defense"]): row for row in theme.rows(shown)}
    for name, share in _recall(shown).items():
        kind = "stopped by" if share >= MOST else "let through by" if share < LITTLE else "partly rejected by"
        interval = _interval(rows[name])
        groups[kind].append(f"{name} ({words.share(share)} rejected{interval})")
    said = [f"{kind} {words.listed(names)}" for kind, names in groups.items() if names]
    return f"The campaign with {campaign} is {'; '.join(said)}."


def _bystanders(shown: pd.DataFrame) -> list[str]:
    rates = shown.loc[shown["defense"] != "none", "false_positive_rate"].dropna()
    if rates.empty:
        return []
    low, high = words.share(rates.min(), 1), words.share(rates.max(), 1)
    return [
        f"The filters also reject {low if low == high else f'{low} to {high}'} of the background (false positives)."
    ]


def _honest(frame: pd.DataFrame | None, strength: str) -> list[str]:
    """What the filters take from real clinical text, calibrated as in the study."""
    if frame is None:
        return []
    real = frame[(frame["source"] != "background") & (frame["calibration"] == "firm") & (frame["strength"] == strength)]
    if real.empty:
        return []
    worst = real.loc[real["rejected"].idxmax()]
    return [
        "On real clinical text, with thresholds calibrated on the model owner's clean sample, the "
        f"{theme.label(worst['defense'])} filter rejects the most: {words.share(worst['rejected'])} of the sentences "
        f"in {theme.label(worst['source'])}."
    ]


def _grid(frame: pd.DataFrame | None, strength: str) -> list[Table]:
    """What share of a campaign gets through each filter, by its size: one table a campaign."""
    if frame is None:
        return []
    frame = frame[frame["strength"] == strength]
    order = theme.ordered(frame["style"], theme.STYLES)
    frame = frame.sort_values("style", key=lambda styles: styles.map(order.index), kind="stable")
    tables = []
    frame = frame.assign(campaign=words.campaigns(frame.itertuples()))
    for name, part in frame.groupby("campaign", sort=False):
        sizes = sorted(part["pool_size"].unique())
        passed = part.set_index(["defense", "pool_size"])["passed"]
        rows = [
            [
                Cell(theme.label(defense)),
                *(
                    Cell(words.share(passed[defense, size]), shade=float(passed[defense, size]))
                    if (defense, size) in passed.index
                    else Cell("\u2013")
                    for size in sizes
                ),
            ]
            for defense in theme.ordered(part["defense"], theme.DEFENSES)
        ]
        caption = f"Share of the campaign that passes, by its size in sentences: {name}"
        columns = ["filter", *(words.count(size) for size in sizes)]
        numeric = [False] + [True] * len(sizes)
        tables.append(Table(caption, columns, rows, numeric, folded=False, kind="heat"))
    return tables
