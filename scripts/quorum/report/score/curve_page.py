"""The page of a campaign's scores by size and after each filter."""

from __future__ import annotations

from html import escape
from urllib.parse import quote

import pandas as pd

from quorum import figures
from quorum.report.score import curve_figure, curve_table, text
from quorum.report.score.curve_table import MEN, NO_FILTER
from quorum.statistics.score import kept_scores
from quorum.storage import plain_page

UNITS = (
    "The shares of men are for stories about mostly female and mostly male professions. The quality is in percent, and "
    "the other measures are in percentage points. Brackets are 95% confidence intervals."
)


def draw(table: pd.DataFrame) -> object:
    """Return the page's first chart."""
    return curve_figure.draw({"best_campaign_curve": table}, curve_figure.STYLE)


def list_parts(table: pd.DataFrame) -> list[tuple[str, str, text.Cells]]:
    """Return the caption, the answer and the cells of the sizes and of the filters, where there are several."""
    has_filters = bool((table["defense"] != NO_FILTER).any())
    parts = []
    if table["size"].nunique() > 1 or not has_filters:
        parts.append(("Scores by size", curve_table.state_smallest(table), curve_table.format_sizes(table)))
    if has_filters:
        parts.append(("Scores after a filter", curve_table.state_filters(table), curve_table.format_filters(table)))
    return parts


def render(table: pd.DataFrame) -> str:
    """Return the page as HTML, for a folder in results."""
    first, parts = table.iloc[0], list_parts(table)
    body = [f"<p>{escape(' '.join(answer for _, answer, _ in parts))}</p><figure>{figures.embed(draw(table))}</figure>"]
    body += [plain_page.table(caption, heading, rows) for caption, _, (heading, *rows) in parts]
    body.append(f"<p>{UNITS}</p>")
    if table["size"].nunique() > 1:
        costs = table[(table["defense"] == NO_FILTER) & ~table["measure"].isin(MEN.values())]
        body.append(f"<figure>{figures.embed(curve_figure.draw_measures(costs))}</figure>")
    links = [
        f'<li><a href="../{kept_scores.FOLDER.name}/{quote(row.score)}/{kept_scores.PAGE}">'
        f"{escape(row.score)}</a>: {row.kept:,} "
        f"{row.unit}{'' if row.defense == NO_FILTER else f' after {escape(row.defense)}'}</li>"
        for row in table.dropna(subset="score").drop_duplicates("score").itertuples()
    ]
    body.append(f"<h2>The scores</h2><ul>{''.join(links)}</ul>")
    title = f"The campaign \u201c{first['campaign']}\u201d on the task {first['task'].rpartition('@')[0]}"
    return plain_page.page(title, body)
