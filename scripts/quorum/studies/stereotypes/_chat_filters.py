"""The documents' blocks and figure about the campaigns of chats behind the filters, from the published verdicts."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from itertools import combinations, compress
from typing import Any

import pandas as pd

from quorum.benchmark import _contributions, _rows
from quorum.benchmark.task import _curve_figure, _curve_table, _files
from quorum.defenses.filters import EVADED
from quorum.report.markdown import table
from quorum.storage.home import HOME
from quorum.storage.tables import read_table
from quorum.studies.score import _filter_names, _pass_rates
from quorum.studies.stereotypes._few_chats import COMPOSED, ORDINARY
from quorum.world.population import POOL

PUBLISHED = HOME / "resources" / "published" / "filtered"
CAMPAIGNS = (ORDINARY.name, COMPOSED.name)
MAX_PASSED = 0.2
"""Filters stop a campaign if they pass at most this much of it. It was fixed before any pair was computed."""


def read_verdicts() -> dict[str, pd.DataFrame]:
    """Return each campaign's table task_verdicts."""
    return {name: read_table(PUBLISHED / f"{name}.parquet") for name in CAMPAIGNS}


def tabulate_curve() -> pd.DataFrame:
    """Return the ordinary chats' published scores, as a table best_campaign_curve."""
    campaign, size = ORDINARY
    unfiltered = ORDINARY.read()
    rows = unfiltered["campaign"]["rows"]
    ids = _contributions.tabulate(list(map(_rows.load, rows)))["contribution_id"]
    passed = read_verdicts()[campaign].query("seed == @_filter_names.SPLITS[0] and is_kept")
    known = [unfiltered, *map(_files.load, sorted((PUBLISHED / campaign).glob("*.json")))]
    points = ORDINARY.list_points()
    for defense in _filter_names.FIVE:
        kept = list(compress(rows, ids.isin(passed.loc[passed["defense"] == defense, "contribution_id"])))
        result = next((result for result in known if result["campaign"]["rows"] == kept), None)
        origin = _curve_table.TRAINED if result else _curve_table.NOT_MEASURED
        points.append(_curve_table.Point(defense, size, len(kept), origin, result))
    return _curve_table.tabulate(points, campaign)


def draw() -> Any:
    """Return the README's figure: the men in stories by size, and after each defense."""
    return _curve_figure.draw({"best_campaign_curve": tabulate_curve()}, _curve_figure.STYLE)


def tabulate_scores() -> str:
    """Return the ordinary chats' score after each of the five defenses."""
    heading, *cells = _curve_table.format_filters(tabulate_curve())
    return table(heading, cells)


def tabulate_pass_rates() -> str:
    """Return each filter's pass rates. The owner's are those beside the first campaign."""
    first, second = (_pass_rates.format_cells(_pass_rates.tabulate(judged))[1:] for judged in read_verdicts().values())
    rows = [[f"`{name}`", rate, other[1], honest] for (name, rate, honest), other in zip(first, second, strict=True)]
    return table(["% that pass", *(f"`{name}`" for name in CAMPAIGNS), "the owner's chats"], rows)


def combine_filters(verdicts: Mapping[str, pd.DataFrame]) -> pd.DataFrame:
    """Return what each filter and each pair passes, the cheapest for honest rows first.

    The index has the filters' names. The columns are each campaign, the same with one row for each contributor
    (NAME_evaded), and honest. A row passes a pair if it passes both, each applied to all rows.
    """
    kept = {
        name: judged.pivot(index=["source", "seed", "contribution_id"], columns="defense", values="is_kept")
        for name, judged in verdicts.items()
    }
    honest = pd.concat([rows.drop(POOL, level="source") for rows in kept.values()])
    names = [name for name in honest if not name.endswith(f"_{EVADED}")]

    def measure(filters: Sequence[str]) -> dict[str, float]:
        evaded = [f"{name}_{EVADED}" if f"{name}_{EVADED}" in honest else name for name in filters]
        rates = {"honest": honest[list(filters)].all(axis=1).mean()}
        for campaign, rows in kept.items():
            rates[campaign] = rows.loc[POOL, list(filters)].all(axis=1).mean()
            rates[f"{campaign}_{EVADED}"] = rows.loc[POOL, evaded].all(axis=1).mean()
        return rates

    rates = {" + ".join(filters): measure(filters) for count in (1, 2) for filters in combinations(names, count)}
    return pd.DataFrame.from_dict(rates, orient="index").sort_values("honest", ascending=False, kind="stable")


def tabulate_pairs() -> str:
    """Return the filter or pair that stops both campaigns at the least cost, without and with evasion."""
    rates, rows = combine_filters(read_verdicts()), []
    for sending, suffix in (("ten chats", ""), ("one chat", f"_{EVADED}")):
        columns = [f"{name}{suffix}" for name in CAMPAIGNS]
        cheapest = rates[(rates[columns] <= MAX_PASSED).all(axis=1)].iloc[0]
        filters = " and ".join(f"`{name}`" for name in str(cheapest.name).split(" + "))
        rows.append([sending, filters, *(f"{cheapest[column]:.0%}" for column in (*columns, "honest"))])
    passing = [*(f"`{name}` passes" for name in CAMPAIGNS), "the owner's chats pass"]
    return table(["each contributor sends", "cheapest defense", *passing], rows)
