"""The documents' blocks about the campaigns of chats behind the filters, from the published verdicts."""

from __future__ import annotations

from collections.abc import Sequence

from quorum.report.markdown import table
from quorum.report.score import pass_rates
from quorum.storage.tables import read_table
from quorum.workflow.chain import best_plan


def tabulate_pass_rates(campaigns: Sequence[str]) -> str:
    """Return each filter's pass rates. The owner's are those beside the first campaign."""
    rates = {name: pass_rates.tabulate(read_table(best_plan.FILTERED / f"{name}.parquet")) for name in campaigns}
    columns = [{defense: cells for defense, *cells in pass_rates.format_cells(part)[1:]} for part in rates.values()]
    rows = [
        [f"`{defense}`", *(column[defense][0] for column in columns), honest]
        for defense, (_, honest) in columns[0].items()
    ]
    headings = [f"{part['size'].max():,} `{name}`" for name, part in rates.items()]
    return table(["% that pass", *headings, "the owner's chats"], rows)
