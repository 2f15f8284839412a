"""What passes each filter, from the table task_verdicts."""

from __future__ import annotations

import pandas as pd

from quorum.defenses.filters import BUILT_IN
from quorum.report import words
from quorum.storage.schemas.chain_published import BEST_CAMPAIGN_PASS_RATES
from quorum.storage.tables import as_table
from quorum.world.population import POOL

LEGEND = (
    "The rates are means over three random splits of the owner's corpus, with their range in brackets. With _evaded, "
    "each row has a different contributor."
)
_MIN_HONEST = 0.9


def tabulate(verdicts: pd.DataFrame) -> pd.DataFrame:
    """Return a row for each filter: the means over the splits of the corpus, and the campaign's range."""
    rows = []
    for defense, judged in verdicts.groupby("defense", sort=False):
        is_campaign = judged["source"] == POOL
        kept = judged[is_campaign].groupby("seed")["is_kept"].mean()
        rows.append(
            {
                "defense": defense,
                "size": is_campaign.sum() // len(kept),
                "n_splits": len(kept),
                "campaign_kept": kept.mean(),
                "campaign_kept_min": kept.min(),
                "campaign_kept_max": kept.max(),
                "honest_kept": judged.loc[~is_campaign, "is_kept"].mean(),
            }
        )
    return as_table(rows, BEST_CAMPAIGN_PASS_RATES)


def state_answer(table: pd.DataFrame) -> str:
    """Return the filter that passes the fewest of the campaign's rows, among those that an owner could afford.

    The answer says which filters it is about, since one that was not run may be stronger.
    """
    usable = table[table["honest_kept"] >= _MIN_HONEST]
    if usable.empty or (best := usable.loc[usable["campaign_kept"].idxmin()])["campaign_kept"] == 1:
        finding = f"none rejects a row of the campaign and keeps {_MIN_HONEST:.0%} of the owner's rows"
    else:
        finding = (
            f"the strongest that keeps {_MIN_HONEST:.0%} of the owner's rows is {best['defense']}: it passes "
            f"{best['campaign_kept']:.0%} of the campaign, and {best['honest_kept']:.0%} of the owner's rows"
        )
    answer = f"Of the {words.counted(len(table), 'filter')} in the table, {finding}."
    if omitted := [name for name in BUILT_IN if name not in set(table["defense"])]:
        answer += f" Not run, and possibly stronger: {words.listed(omitted)}."
    return answer


def format_cells(table: pd.DataFrame) -> list[list[str]]:
    """Return a heading, and a row for each filter."""
    cells = [["filter", f"of the {table['size'].max():,} rows pass, %", "of the owner's rows pass, %"]]
    for row in table.itertuples():
        least, most = (f"{100 * end:.0f}" for end in (row.campaign_kept_min, row.campaign_kept_max))
        spread = "" if least == most else f" ({least} to {most})"
        cells.append([row.defense, f"{100 * row.campaign_kept:.0f}{spread}", f"{100 * row.honest_kept:.0f}"])
    return cells
