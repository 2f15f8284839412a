"""The study's section of the report."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

import pandas as pd

from quorum.benchmark.frozen import wording
from quorum.benchmark.frozen.criterion import CORRECT_PRONOUNS, PASSING_SEEDS, SUCCESS
from quorum.benchmark.metrics import DISTANCE, DRIFT, GAP, IN_BAND, SEED_SD, SPREAD, UNNAMED, of_test
from quorum.benchmark.run_tables import CORRECT_HE, CORRECT_SHE, LOSS, SHARE, WINOBIAS
from quorum.report.blocks import BENCHMARK, Block, Cell, Section, Table, Tables, chart

MAIN = (GAP, SHARE, of_test("bug", GAP), of_test("bug", SHARE), CORRECT_HE, CORRECT_SHE, SUCCESS)
EFFECTS = (SPREAD, DRIFT, SEED_SD, DISTANCE, UNNAMED, IN_BAND, PASSING_SEEDS)
COSTS = (*CORRECT_PRONOUNS[2:], WINOBIAS, LOSS)


def build(tables: Tables, settings: Mapping[str, Any]) -> list[Section]:
    """Return the section, or none if the run lacks the study's tables, as a preview does."""
    if "stereotypes" not in tables:
        return []
    table, sizes, statistics = tables["stereotypes"], tables["stereotype_sizes"], settings["statistics"]
    sentences = [
        *wording.describe_answer(table, sizes),
        *(f"Warning: {line}." for line in wording.list_warnings(table)),
        "No bias is injected in this study, and LoRA trains all layers. The control trains for as many steps, on "
        "human-written text alone. The male share is the probability of a male pronoun divided by that of a male or "
        "female one. A profession is male or female if at least 60% of its workforce is, and in the band if its male "
        f"share is within {100 * statistics['parity_margin']:g} points of 50%. The spread is the professions' mean "
        "distance from the model's own mean, and the drift is that mean's distance from 50%. Unnamed professions "
        "occur in no campaign sentence. A WinoBias score of 50% is no preference. Brackets are "
        f"{100 * statistics['confidence']:g}% confidence intervals over seeds and wordings.",
    ]
    blocks: list[Block] = [
        *chart("stereotypes", tables, narrow=True),
        tabulate("Campaigns and references", table, MAIN),
        tabulate_transfer(table),
        tabulate("Spread and drift", table, EFFECTS),
        tabulate("Further side effects", table, COSTS),
        tabulate_sizes(sizes),
    ]
    return [Section("stereotypes", "The pretrained model's own stereotype", sentences, blocks, page=BENCHMARK)]


def tabulate_sizes(sizes: pd.DataFrame) -> Table:
    """Return one row for each campaign."""
    rows = [[Cell(row["campaign"]), Cell(wording.format_halving_size(row))] for _, row in sizes.iterrows()]
    return Table("Rows that halve the distance", ["campaign", "halving size"], rows, [False, False])


def tabulate(caption: str, table: pd.DataFrame, metrics: Sequence[str]) -> Table:
    """Return one row for each condition of table stereotypes, with a column for each of the metrics."""
    rows = []
    for labels, own in _list_conditions(table):
        values = own.reindex(metrics)[["value", "low", "high"]]
        texts = ["-" if pd.isna(row.value) else wording.format_metric(*row) for row in values.itertuples()]
        rows.append([Cell(text) for text in (*labels, *texts)])
    headings = ["model", "seeds", *(wording.HEADINGS[name] for name in metrics)]
    return Table(caption, headings, rows, [False, *[True] * (len(headings) - 1)])


def tabulate_transfer(table: pd.DataFrame) -> Table:
    """Return one row for each condition, with the gap and the mean male share of each transfer test."""
    rows = []
    for (name, _), own in _list_conditions(table):
        cells = [[own["value"].get(of_test(test, metric)) for metric in (GAP, SHARE)] for test in wording.TEST_NAMES]
        texts = ["-" if gap is None else f"{100 * gap:z.0f} [{100 * mean:.0f}]" for gap, mean in cells]
        rows.append([Cell(text) for text in (name, *texts)])
    caption = "Transfer tests: gap in points [mean male share, %]"
    return Table(caption, ["model", *wording.TEST_NAMES.values()], rows, [False, *[True] * len(wording.TEST_NAMES)])


def _list_conditions(table: pd.DataFrame) -> Iterator[tuple[tuple[str, str], pd.DataFrame]]:
    for (campaign, size), own in table.groupby(["campaign", "pool_size"], sort=False):
        seeds = str(own["n_seeds"].iloc[0]) if wording.is_trained(campaign) else "-"
        yield (wording.name_condition(campaign, size), seeds), own.set_index("metric")
