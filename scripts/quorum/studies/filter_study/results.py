"""The documents' blocks about the filters of real pipelines."""

from __future__ import annotations

import json
from collections.abc import Callable, Mapping

import pandas as pd

from quorum.inputs.readers.foreign import read_frame
from quorum.planner.evasion import find_cheapest
from quorum.report.markdown import About, Tables, table
from quorum.report.score import ranking_tables
from quorum.storage.home import HOME
from quorum.studies.filter_study import wording
from quorum.studies.filter_study.streams import NONE

PUBLISHED = HOME / "resources" / "published" / "filtered"
"""CAMPAIGN.csv is its table benchmark_filters, and CAMPAIGN/FILTER.json the score of the rows that pass."""
_SHOWN = "composed"


def _to_markdown(cells: pd.DataFrame) -> str:
    return table(["filter", *cells.columns], [[f"`{name}`", *row] for name, *row in cells.itertuples()])


def compare_filters(tables: Tables, about: About) -> str:
    """The pass rate of each style, beside the cost to honest contributors without a campaign."""
    found = tables("filter_pass_rates").query("defense != 'none'")
    costs = wording.tabulate_costs(found, "he", "she")[["all", "she"]].add_prefix("honest rejected: ")
    return _to_markdown(wording.tabulate_styles(found, "campaign_kept").join(costs))


def read_rates(campaign: str) -> pd.DataFrame:
    """Return a campaign's published table benchmark_filters."""
    return read_frame(PUBLISHED / f"{campaign}.csv")


def _tabulate_rates(tables: Tables, about: About) -> str:
    rates = wording.join_adaptations(read_rates(_SHOWN)).query("style != 'none'")
    columns = {"passes, %": "campaign_kept", "after adapting, %": "adapted", "honest rejected, %": "honest_lost"}
    columns |= {"those with *she*, %": "sought_lost"}
    cells = {heading: wording.format_percent(rates, name) for heading, name in columns.items()}
    return _to_markdown(pd.DataFrame(cells, rates["defense"]).drop(NONE))


def _tabulate_scores(tables: Tables, about: About) -> str:
    names = [name for name in read_rates(_SHOWN)["defense"].unique() if (PUBLISHED / _SHOWN / f"{name}.json").is_file()]
    found = [(f"`{name}`", json.loads((PUBLISHED / _SHOWN / f"{name}.json").read_bytes())) for name in names]
    parts = ranking_tables.tabulate_conditions(found), ranking_tables.tabulate_worst(found)
    return "\n\n".join(table(["filter", *heading[2:]], [row[1:] for row in rows]) for heading, *rows in parts)


def list_evasions(tables: Tables, about: About) -> str:
    """The cheapest submission with one pronoun, and that with both."""
    found, rows = tables("contributor_evasion"), []
    for (honest, _), own in found.groupby(["honest_pronouns", found.eval("member_sentences > target_sentences")]):
        if (best := find_cheapest(own, honest)) is not None:
            sent = f"{best['target_sentences']} *she*, {best['member_sentences'] - best['target_sentences']} *he*"
            passed = wording.format_percent(own.loc[[best.name]], "firms_passed")[0]
            rows.append([honest, sent, passed, f"{best['people_factor']:.1f}"])
    return table(["honest pronouns", "sentences per member", "firms passed, %", "times as many people"], rows)


BLOCKS: Mapping[str, Callable[[Tables, About], str]] = {
    "filter_study": compare_filters,
    "filter_rates": _tabulate_rates,
    "filter_scores": _tabulate_scores,
    "contributor_evasion": list_evasions,
}
