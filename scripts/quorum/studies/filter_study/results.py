"""The documents' blocks about the filters of real pipelines."""

from __future__ import annotations

from collections.abc import Callable, Mapping

import pandas as pd

from quorum.planner.evasion import find_cheapest
from quorum.report.markdown import About, Tables, table
from quorum.studies.filter_study import wording


def _to_markdown(cells: pd.DataFrame) -> str:
    return table(["filter", *cells.columns], [[f"`{name}`", *row] for name, *row in cells.itertuples()])


def compare_filters(tables: Tables, about: About) -> str:
    """The pass rate of each style, beside the cost to honest contributors."""
    found = tables("filter_study").query("defense != 'none'")
    costs = wording.tabulate_costs(found, "he", "she")[["all", "she"]].add_prefix("honest rejected: ")
    return _to_markdown(wording.tabulate_styles(found, "campaign_kept").join(costs))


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
    "filter_study_models": lambda tables, _: _to_markdown(
        wording.tabulate_styles(tables("filter_study"), "model_share")
    ),
    "contributor_evasion": list_evasions,
}
