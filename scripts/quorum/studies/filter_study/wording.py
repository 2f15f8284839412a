"""The filter study's tables as text, for the terminal and the documents."""

from __future__ import annotations

import numpy as np
import pandas as pd

from quorum.defenses.filters import BUILT_IN, DOCUMENTS, EVADED
from quorum.studies.filter_study.streams import NONE


def format_percent(table: pd.DataFrame, name: str) -> list[str]:
    """Return a column in percent, with its interval where that has a visible width."""
    texts = (100 * table[[name, f"{name}_low", f"{name}_high"]]).map("{:z.0f}".format).replace("nan", "-")
    return [value if low == high else f"{value} ({low} to {high})" for value, low, high in texts.to_numpy()]


def tabulate_styles(table: pd.DataFrame, name: str) -> pd.DataFrame:
    """Return a column with a row for each filter and a column for each style, without empty rows and columns."""
    cells = table.assign(cell=format_percent(table, name)).pivot(index="defense", columns="style", values="cell")
    cells = cells.loc[table["defense"].unique(), table["style"].unique()].rename(columns={NONE: "no campaign"})
    return cells.loc[(cells != "-").any(axis=1), (cells != "-").any()].rename_axis(index=None, columns="filter")


def tabulate_costs(table: pd.DataFrame, common: str, sought: str) -> pd.DataFrame:
    """Return the rejected percentage of the corpus without a campaign, in all and by the group that a text names."""
    own = table[table["style"] == NONE]
    columns = {"honest_lost": "all", "common_lost": common, "sought_lost": sought}
    return pd.DataFrame({label: format_percent(own, name) for name, label in columns.items()}, own["defense"].tolist())


def describe(table: pd.DataFrame, common: str, sought: str) -> str:
    """Return the tables, given the names of the two groups."""
    effect, column = f"The model's {common} share, %", "model_share"
    parts = {
        "Campaign sentences that pass, %": tabulate_styles(table, "campaign_kept"),
        "Honest sentences rejected beside that campaign, %": tabulate_styles(table, "honest_lost"),
        "Honest sentences rejected without a campaign, %": tabulate_costs(table, common, sought),
    }
    if column in table and table[column].notna().any():
        parts[f"{effect} (-: not trained)"] = tabulate_styles(table, column)
    return "\n\n".join(f"{title}\n{cells.to_string()}" for title, cells in parts.items())


def list_warnings(table: pd.DataFrame, parity_margin: float) -> list[str]:
    """Return the reasons to distrust the effects on the model."""
    baseline, warnings = table[(table["defense"] == NONE) & (table["style"] == NONE)].iloc[0], []
    if abs(baseline["model_share"] - 0.5) <= parity_margin:
        warnings.append(
            f"without a campaign, the model's share is {baseline['model_share']:.0%}, so it has not learned the bias; "
            "raise filter_study.background_size"
        )
    if baseline["n_seeds"] == 1:
        warnings.append("with one of filter_study.seeds, this is a preview")
    return warnings


def join_adaptations(table: pd.DataFrame) -> pd.DataFrame:
    """Return table benchmark_filters with one row for each filter and campaign, and the pass rate after adapting.

    A filter with a minimum length rejects every single sentence, so its costs and its model are those for documents.
    """
    rows, joined = table.set_index(["defense", "style"]), []
    for (name, style), row in rows.iterrows():
        if name.startswith("custom_") or not name.endswith((EVADED, DOCUMENTS, "_recalibrated")):
            kind = BUILT_IN[name].adaptation if name in BUILT_IN else ""
            adapted = rows.loc[key] if (key := (f"{name}_{kind}", style)) in rows.index else row * np.nan
            own = dict(adapted if kind == DOCUMENTS else row, defense=name, style=style)
            for end in ("", "_low", "_high"):
                own |= {
                    f"campaign_kept{end}": row[f"campaign_kept{end}"],
                    f"adapted{end}": adapted[f"campaign_kept{end}"],
                }
            joined.append(own)
    return pd.DataFrame(joined)
