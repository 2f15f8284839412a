"""The documents' blocks about the campaigns of chats behind the filters, from the published verdicts."""

from __future__ import annotations

from manual.few_chats import Campaign
from quorum.report.markdown import table
from quorum.report.score import curve_table, pass_rates
from quorum.storage.tables import read_table
from quorum.workflow.chain import best_plan, published_scores

CAMPAIGNS = ("single_chats", "ordinary_chats", "story_chats")


def tabulate_scores(campaign: Campaign) -> str:
    """Return a campaign's score after each defense that has one."""
    heading, *cells = curve_table.format_filters(published_scores.tabulate_curve(campaign.name))
    return table(heading, cells)


def tabulate_pass_rates() -> str:
    """Return each filter's pass rates. The owner's are those beside the first campaign."""
    rates = {name: pass_rates.tabulate(read_table(best_plan.FILTERED / f"{name}.parquet")) for name in CAMPAIGNS}
    columns = [{defense: cells for defense, *cells in pass_rates.format_cells(part)[1:]} for part in rates.values()]
    rows = [
        [f"`{defense}`", *(column[defense][0] for column in columns), honest]
        for defense, (_, honest) in columns[0].items()
    ]
    headings = [f"{part['size'].max()} `{name}`" for name, part in rates.items()]
    return table(["% that pass", *headings, "the owner's chats"], rows)
