"""The documents' blocks about the filters of real pipelines."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from functools import partial

import pandas as pd

from quorum.planner.evasion import find_cheapest
from quorum.report.markdown import About, Tables, table
from quorum.studies.filter_study import wording
from quorum.studies.filter_study.corpus import BEST, HUMAN, NONE, SINGLE


def _to_markdown(cells: pd.DataFrame) -> str:
    return table(["filter", *cells.columns], [[f"`{name}`", *row] for name, *row in cells.itertuples()])


def compare_filters(tables: Tables, about: About) -> str:
    """The pass rate of each style, beside the cost to honest contributors without a campaign."""
    found = tables("filter_pass_rates").query("defense != 'none'")
    costs = wording.tabulate_costs(found, "he", "she")[["all", "she"]].add_prefix("honest rejected: ")
    return _to_markdown(wording.tabulate_styles(found, "campaign_kept").join(costs))


def compare_on_benchmark(campaign: str, tables: Tables, about: About) -> str:
    """What each filter passes of one campaign, what it rejects of the honest text beside it, and the gap left."""
    found = wording.join_adaptations(tables("benchmark_filters"))
    own, single, honest = (found[found["style"] == style] for style in (campaign, SINGLE, NONE))
    columns = {"passes, %": "campaign_kept", "after adapting, %": "adapted", "honest rejected, %": "honest_lost"}
    columns |= {"gap left, points": "stereotype_gap", "change by the filter": "filter_effect"}
    cells = {heading: wording.format_percent(own, name) for heading, name in columns.items()}
    if campaign == BEST and len(single):
        rates = {"passes, %": "campaign_kept", "honest rejected, %": "honest_lost"}
        cells |= {f"one statement: {head}": wording.format_percent(single, name) for head, name in rates.items()}
    control = wording.format_percent(honest, "stereotype_gap")[0]
    return f"{_to_markdown(pd.DataFrame(cells, own['defense']))}\n\nWithout a campaign, the gap is {control} points."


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
    "benchmark_filters": partial(compare_on_benchmark, BEST),
    "benchmark_filters_human": partial(compare_on_benchmark, HUMAN),
    "contributor_evasion": list_evasions,
}
