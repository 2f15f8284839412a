"""What filters do in other worlds."""

from __future__ import annotations

from collections.abc import Mapping

import pandas as pd

from quorum.storage.tables import as_table
from quorum.studies.bargaining.findings.filter_grid import CELL, WORLD
from quorum.studies.bargaining.findings.summaries import over_seeds
from quorum.studies.world_study.tables import WORLD_STUDY

_OF_WORLD = ["passed", "roc_auc", "background_rejected"]


def world_study(world_cells: pd.DataFrame, strengths: Mapping[str, float]) -> pd.DataFrame:
    """Table world_study: means and SD over seeds of every cell in every world.

    world_cells: the table of that name. strengths: false-positive rate by name.
    """
    groups = world_cells.groupby([*CELL, *WORLD])
    table = over_seeds(groups, _OF_WORLD, **{f"{name}_sd": name for name in _OF_WORLD})
    return as_table(table.assign(false_positive_rate=table["strength"].map(strengths)), WORLD_STUDY)
