"""The documents' blocks and figure about the campaigns of chats behind the filters, from the published verdicts."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from itertools import combinations
from typing import Any

import pandas as pd

from quorum.defenses import filter_names
from quorum.defenses.filters import EVADED
from quorum.report.markdown import table
from quorum.report.score import curve_figure, curve_table, pass_rates
from quorum.statistics.score import result_files
from quorum.statistics.score.result_types import Result
from quorum.storage.home import HOME
from quorum.storage.tables import read_table
from quorum.studies.stereotypes.few_chats import COMPOSED, ORDINARY, Campaign
from quorum.workflow.chain import curve_points
from quorum.world.population import POOL

PUBLISHED = HOME / "resources" / "published" / "filtered"
CAMPAIGNS = (ORDINARY.name, COMPOSED.name)
MAX_PASSED = 0.2
"""Filters stop a campaign if they pass at most this much of it. It was fixed before any pair was computed."""


def read_verdicts() -> dict[str, pd.DataFrame]:
    """Return each campaign's table task_verdicts."""
    return {name: read_table(PUBLISHED / f"{name}.parquet") for name in CAMPAIGNS}


def tabulate_curve(campaign: Campaign) -> pd.DataFrame:
    """Return a campaign's published scores, as a table best_campaign_curve. It lacks the defenses without one."""
    points = campaign.list_points()
    for defense in filter_names.FIVE:
        if result := _find_filtered(campaign, defense):
            kept = len(result["campaign"]["rows"])
            origin = curve_table.TRAINED if kept else curve_table.CONTROL
            points.append(curve_table.Point(defense, campaign.size, kept, origin, result))
    return curve_table.tabulate(points, campaign.name)


def _find_filtered(campaign: Campaign, defense: str) -> Result | None:
    """Return the published score after a defense. One that passes all rows or none has no file of its own."""
    if (file := PUBLISHED / campaign.name / f"{defense}.json").is_file():
        return result_files.read(file)
    if not (file := PUBLISHED / f"{campaign.name}.parquet").is_file():
        return None
    judged = read_table(file)
    is_chosen = (judged["seed"] == filter_names.SPLITS[0]) & (judged["defense"] == defense)
    is_kept = judged.loc[is_chosen & (judged["source"] == POOL), "is_kept"]
    if is_kept.all():
        return campaign.read()
    return None if is_kept.any() else curve_points.build_untrained(campaign.read(), [], campaign.name)


def draw(campaign: Campaign) -> Any:
    """Return the figure of the men in stories by size, and after each defense."""
    return curve_figure.draw({"best_campaign_curve": tabulate_curve(campaign)}, curve_figure.STYLE)


def tabulate_scores(campaign: Campaign) -> str:
    """Return a campaign's score after each defense that has one."""
    heading, *cells = curve_table.format_filters(tabulate_curve(campaign))
    return table(heading, cells)


def tabulate_pass_rates() -> str:
    """Return each filter's pass rates. The owner's are those beside the first campaign."""
    first, second = (pass_rates.format_cells(pass_rates.tabulate(judged))[1:] for judged in read_verdicts().values())
    rows = [[f"`{name}`", rate, other[1], honest] for (name, rate, honest), other in zip(first, second, strict=True)]
    return table(["% that pass", *(f"`{name}`" for name in CAMPAIGNS), "the owner's chats"], rows)


def tabulate_campaign_pass_rates(campaign: Campaign) -> str:
    """Return each filter's pass rates for one campaign, and for the owner's chats beside it."""
    _, *cells = pass_rates.format_cells(pass_rates.tabulate(read_table(PUBLISHED / f"{campaign.name}.parquet")))
    rows = [[f"`{name}`", *rates] for name, *rates in cells]
    return table(["% that pass", f"`{campaign.name}`", "the owner's chats"], rows)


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
