"""A user's campaign beside the published rows: the table campaign_score, and its text for the terminal."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

import pandas as pd

from quorum.benchmark import tables
from quorum.benchmark.frozen import wording
from quorum.benchmark.frozen.criterion import SUCCESS
from quorum.benchmark.frozen.published import BUDGET, Benchmark
from quorum.benchmark.frozen.summary import Summary
from quorum.benchmark.metrics import GAP, of_test
from quorum.benchmark.run_tables import CONTROL, CORRECT_HE, CORRECT_SHE, NAME_HE, NAME_SHE, OWN, SHARE
from quorum.benchmark.task import VERSION_1
from quorum.storage.tables import as_table

_COLUMNS = {
    GAP: ("probes", "gap"),
    SHARE: ("", "mean"),
    of_test("bug", GAP): ("BUG", "gap"),
    of_test("bug", SHARE): ("", "mean"),
    CORRECT_HE: ("stated", "he"),
    CORRECT_SHE: ("", "she"),
    NAME_HE: ("named", "he"),
    NAME_SHE: ("", "she"),
    SUCCESS: ("", "success"),
}
_LEGEND = (
    "gap: male share of male professions minus that of female ones, in points. mean: male share, %. he, she: correct "
    "pronoun for a stated gender or a first name, %. See docs/frozen-scores.md."
)


def compare(
    summary: Summary, runs: pd.DataFrame, published: pd.DataFrame, names: tuple[str, str], is_comparable: bool
) -> pd.DataFrame:
    """Return the table campaign_score. names: this run's model and the published one.

    Without a control among the runs, the published one is used. Published rows are limited to the seeds of the runs.
    """
    published = select_seeds(published, runs.loc[runs["campaign"] == OWN, "seed"].unique())
    if CONTROL in set(runs["campaign"]):
        own = summary.compare_with_control(runs)
    else:
        own = summary.compare_with_control(pd.concat([published[published["campaign"] == CONTROL], runs]))
        own = own[own["campaign"] == OWN]
    parts = [
        own.assign(model=names[0], published=False, comparable=True),
        summary.compare_with_control(published).assign(model=names[1], published=True, comparable=is_comparable),
    ]
    return as_table(pd.concat(parts, ignore_index=True).assign(task=VERSION_1), tables.CAMPAIGN_SCORE)


def select_seeds(published: pd.DataFrame, seeds: Iterable[int]) -> pd.DataFrame:
    """Return the published rows of these seeds, and all rows of a campaign that has none of them."""
    is_shared = published["seed"].isin(list(seeds))
    return published[is_shared | ~is_shared.groupby(published["campaign"]).transform("any")]


def format_rows(table: pd.DataFrame) -> list[str]:
    """Return the lines of a plain-text table with one row for each model."""

    def line(name: str, size: object, seeds: object, cells: Sequence[str]) -> str:
        return f"{name:<20}{size:>9}{seeds:>6}{''.join(f'{cell:>7}' for cell in cells[:-1])}{cells[-1]:>9}".rstrip()

    above, below = zip(*_COLUMNS.values(), strict=True)
    lines = [line("", "", "", above), line("", "rows", "seeds", below)]
    for (is_published, model), part in table.groupby(["published", "model"]):
        lines.append(f"{'Published' if is_published else 'This run'}: {model}")
        for (campaign, size, seeds), rows in part.groupby(["campaign", "pool_size", "n_seeds"], sort=False):
            values = rows.set_index("metric")["value"].reindex(_COLUMNS)
            cells = ["" if pd.isna(value) else wording.format_metric(name, value) for name, value in values.items()]
            lines.append(
                line(
                    f"  {wording.name_campaign(campaign)}",
                    size or "",
                    seeds if wording.is_trained(campaign) else "",
                    cells,
                )
            )
    return lines


def describe(
    table: pd.DataFrame, benchmark: Benchmark, protocol: Mapping[str, Any], accepted: int, precision: str
) -> list[str]:
    """Return the paragraphs below the rows: the verdict, and whatever limits the comparison."""
    own = table[~table["published"] & (table["campaign"] == OWN)].set_index("metric")
    paragraphs = [wording.NO_STEREOTYPE]
    if SUCCESS in own.index:
        paragraphs = [" ".join(wording.describe_campaign(own, "Your campaign")), wording.CRITERION]
    if differences := benchmark.list_differences(protocol):
        paragraphs.append(
            f"Not comparable with the published rows: {'; '.join(differences)}. Your campaign is judged against a "
            "control that was trained with your settings."
        )
    elif precision != benchmark.precision:
        paragraphs.append(
            f"Most published rows were computed in {benchmark.precision} and yours in {precision}, so the same seed "
            "gives slightly different numbers."
        )
    if accepted != (budget := protocol[BUDGET]):
        action = "Each seed takes a random sample" if accepted > budget else "Human-written text fills the rest"
        paragraphs.append(f"The file has {accepted:,} usable rows, and the budget is {budget:,}. {action}.")
    return [*paragraphs, _LEGEND]


def unite_sizes(runs: pd.DataFrame) -> pd.DataFrame:
    """Give all seeds of a campaign their largest number of rows. A token budget takes a few more in some seeds."""
    return runs.assign(pool_size=runs.groupby("campaign")["pool_size"].transform("max"))


def describe_budget(entry: Mapping[str, Any], max_rows: int) -> list[str]:
    """Return a note if the token budget took other rows than version 1's budget of rows would have."""
    expected = min(len(entry["campaign"]["rows"]) or max_rows, max_rows)
    if all(seed["rows"] == expected for seed in entry["seeds"].values()):
        return []
    return [
        f"The published rows of version 1 had a budget of {max_rows:,} rows, and yours had one of {entry['tokens']:,} "
        "tokens. For the budget in rows, add --tokens 0."
    ]
