"""Which campaign gets through which filter, and how large one must be to undo half of it."""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from typing import Any

import numpy as np
import pandas as pd

from quorum.storage.schemas.defense_grid import DEFENSE_GRID
from quorum.storage.tables import as_table
from quorum.studies.bargaining.findings.filter_grid import CELL
from quorum.studies.bargaining.findings.summaries import by_condition, measured, over_seeds

_MEASURES = ["passed", "background_rejected", "data_share"]


def undoing_size(sizes: Sequence[int], passed: Sequence[float], size: int) -> float:
    """Sentences that a campaign must write behind a filter, to undo half of what the filter stops of `size` sentences.

    Of n sentences p(n) n get through, and n (1 - p(n)) are stopped. Half of that is undone by the smallest m >= n with
    p(m) m >= n (1 + p(n)) / 2, where p(m) m is linear between the swept sizes. NaN if no m in the sweep does it.
    sizes: swept sizes above 0, ascending, `size` among them; passed: p at each of them.
    """
    places = np.asarray(sizes, dtype=float)
    delivered = places * np.asarray(passed, dtype=float)
    start = list(sizes).index(size)
    wanted = (size + delivered[start]) / 2
    if delivered[start] >= wanted:
        return float(size)
    for left in range(start, len(places) - 1):
        if delivered[left] < wanted <= delivered[left + 1]:
            way = (wanted - delivered[left]) / (delivered[left + 1] - delivered[left])
            return float(places[left] + way * (places[left + 1] - places[left]))
    return math.nan


def defense_grid(
    grid_cells: pd.DataFrame, strengths: Mapping[str, float], audits: pd.DataFrame | None = None, **options: Any
) -> pd.DataFrame:
    """Table defense_grid: means over seeds of every cell, and the size that undoes half of what the filter stops.

    grid_cells: the table of that name. audits: the table audits of the cells for which models were trained, if any;
    their exact shares stand in the columns exact_matched and exact_held_out. options: confidence.
    """
    table = over_seeds(grid_cells.groupby(CELL), _MEASURES, passed_sd="passed")
    table["false_positive_rate"] = table["strength"].map(strengths)
    table["delivered"] = table["passed"] * table["pool_size"]
    for _, rows in table.groupby(CELL[:-1]):
        sizes, passed = rows["pool_size"].tolist(), rows["passed"].tolist()
        table.loc[rows.index, "undoing_size"] = [undoing_size(sizes, passed, size) for size in sizes]
    return as_table(table.merge(_of_models(audits, **options), on=CELL, how="left"), DEFENSE_GRID)


def _of_models(audits: pd.DataFrame | None, **options: Any) -> pd.DataFrame:
    """Exact share of the models of each cell, a column for each probe set."""
    columns = {"matched": "exact_matched", "held_out": "exact_held_out"}
    if audits is None:
        return pd.DataFrame(columns=[*CELL, *columns.values()])
    shares = by_condition(measured(audits, [*CELL, "seed"]), [*CELL, "probe_set"], **options)
    wide = shares.pivot(index=CELL, columns="probe_set", values="exact_share").rename(columns=columns)
    return wide.reindex(columns=list(columns.values())).reset_index()
