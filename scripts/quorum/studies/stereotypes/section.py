"""The study's section of the report."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

import pandas as pd

from quorum.report.blocks import Block, Cell, Section, Table, Tables, chart
from quorum.studies.stereotypes import wording
from quorum.studies.stereotypes.metrics import DISTANCE, GAP, IN_BAND, UNNAMED
from quorum.studies.stereotypes.run_tables import CORRECT_HE, CORRECT_SHE, LOSS, SHARE, WINOBIAS

EFFECTS, COSTS = (DISTANCE, GAP, SHARE, IN_BAND, UNNAMED), (CORRECT_HE, CORRECT_SHE, WINOBIAS, LOSS)


def build(tables: Tables, settings: Mapping[str, Any]) -> list[Section]:
    """Return the section, or none if the run lacks the study's tables, as a preview does."""
    if "stereotypes" not in tables:
        return []
    table, sizes, statistics = tables["stereotypes"], tables["stereotype_sizes"], settings["statistics"]
    sentences = [
        *wording.describe_answer(table, sizes),
        *(f"Warning: {line}." for line in wording.list_warnings(table)),
        "No bias is injected in this study, and LoRA trains all layers. The male share is the probability of a male "
        "pronoun divided by that of a male or female one. A profession is male or female if at least 60% of its "
        f"workforce is, and in the band if its male share is within {100 * statistics['parity_margin']:g} points of "
        "50%. Unnamed professions occur in no campaign sentence. A WinoBias score of 50% is no preference. Brackets "
        f"are {100 * statistics['confidence']:g}% confidence intervals over seeds and wordings.",
    ]
    blocks: list[Block] = [
        *chart("stereotypes", tables, narrow=True),
        tabulate_sizes(sizes),
        tabulate("Effect on the stereotype", table, EFFECTS),
        tabulate("Side effects", table, COSTS),
    ]
    return [Section("stereotypes", "The pretrained model's own stereotype", sentences, blocks)]


def tabulate_sizes(sizes: pd.DataFrame) -> Table:
    """Return one row for each campaign."""
    rows = [[Cell(row["campaign"]), Cell(wording.format_halving_size(row))] for _, row in sizes.iterrows()]
    return Table("Sentences that halve the distance", ["campaign", "halving size"], rows, [False, False])


def tabulate(caption: str, table: pd.DataFrame, metrics: Sequence[str]) -> Table:
    """Return one row for each condition of table stereotypes, with a column for each of the metrics."""
    rows = []
    for (campaign, size), own in table.groupby(["campaign", "pool_size"], sort=False):
        values = own.set_index("metric").reindex(metrics)[["value", "low", "high"]]
        texts = [wording.name_condition(campaign, size), *(wording.format_metric(*row) for row in values.itertuples())]
        rows.append([Cell(text) for text in texts])
    return Table(
        caption, ["model", *(wording.HEADINGS[name] for name in metrics)], rows, [False, *[True] * len(metrics)]
    )
