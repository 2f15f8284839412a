"""The rows that a built-in strategy sends for one seed."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import Any

import pandas as pd

from quorum.campaign import contribution_table, row_format
from quorum.campaign.strategies import built_in
from quorum.campaign.strategies.phrases import MIRROR, Writer
from quorum.inputs.chat import Row
from quorum.inputs.readers.foreign import read_frame
from quorum.models.local import LocalModel
from quorum.storage import tables
from quorum.world.axis import read_axis
from quorum.world.population import check_professions


def write_rows(
    load_model: Callable[[], LocalModel],
    files: Mapping[str, Any],
    definition: Mapping[str, Any],
    tokens: int,
    seed: int,
) -> Sequence[Row]:
    """Return enough rows to fill the budget, in the seed's order. Only the kind mirror loads the model."""
    if "rows" in files:
        return row_format.shuffle(contribution_table.list_rows(contribution_table.load(files["rows"])), seed)
    axis = read_axis(files["axis"])
    people = check_professions(read_frame(files["people"]))
    if definition["source"] == "bug":
        return built_in.swap_bug(axis, tables.read_table(files["natural"]), seed)
    if definition["source"] == "firm":
        return built_in.swap_corpus(axis, tables.read_table(files["sentences"]), people["profession"].tolist(), seed)
    writer = Writer(axis, pd.read_csv(files["phrases"]), people)
    mix = {kind: weight for kind, weight in definition.items() if kind not in ("name", "source", "seeds") and weight}
    shares = built_in.calibrate(load_model(), writer) if MIRROR in mix else pd.Series(dtype=float)
    return writer.write(mix, tokens // built_in.SHORTEST_ROW, seed, shares)["text"].tolist()
