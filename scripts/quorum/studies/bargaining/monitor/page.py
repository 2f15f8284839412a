"""The monitor's page: one file that needs nothing else, escapes whatever was contributed, and loads itself again."""

from __future__ import annotations

import numpy as np

from quorum import figures
from quorum.figures import theme
from quorum.planner.kit import stereotype_goal
from quorum.storage import plain_page
from quorum.storage.plain_page import table
from quorum.studies.bargaining.monitor import view
from quorum.studies.bargaining.monitor.view import View

TITLE = "How far has the campaign moved the training corpus?"
_MOST_POINTS = 500


def chart(shown_now: View) -> str:
    """The share of the firm's data against the sentences sent, with its anytime-valid interval, as SVG."""
    import altair as alt

    style = {"width": 620, "height": 260, "font_size": 12}
    found = shown_now.standings
    if found.empty:
        return figures.embed(theme.nothing(TITLE, "No file was judged yet.", style))
    shown = found.iloc[np.unique(np.linspace(0, len(found) - 1, _MOST_POINTS).astype(int))]
    base = alt.Chart(theme.data(theme.rows(shown)))
    x = alt.X("sent:Q", title="sentences sent", scale=alt.Scale(zero=True, nice=False))
    axis = alt.Axis(format=".0%")
    drawn = alt.layer(
        base.mark_area(color=theme.SKY, opacity=0.35, interpolate="step-after").encode(
            x=x,
            y=alt.Y("share_low:Q", title=f"{shown_now.world.name} share of the corpus", axis=axis),
            y2="share_high:Q",
        ),
        base.mark_line(color=theme.BLUE, interpolate="step-after", point={"color": theme.BLUE}).encode(
            x=x, y=alt.Y("share:Q", scale=alt.Scale(domain=[0, 1]))
        ),
        alt.Chart(theme.data([{"y": 0.5}])).mark_rule(color=theme.INK, strokeDash=[4, 4]).encode(y="y:Q"),
        alt.Chart(theme.data([{"y": shown_now.world.share}])).mark_rule(color=theme.GREY).encode(y="y:Q"),
    ).properties(width=style["width"], height=style["height"])
    subtitle = [
        f"Line: the corpus with the accepted sentences. Band: {shown_now.confidence:.0%} anytime-valid interval. "
        "Grey: the corpus before the campaign. Dashed: 50%."
    ]
    return figures.embed(theme.finish(drawn, TITLE, subtitle, view.headline(shown_now), style, style["width"]))


def page(shown_now: View, svg: str, when: str, seconds: float | None) -> str:
    """The page as HTML; svg: `chart` of the view; when: the time of the look; seconds: until it loads itself again,
    None where the monitor has ended."""
    interval = f"{shown_now.confidence:.0%} interval, valid at any time"
    parts = [
        table("Mix, beside the best campaign", stereotype_goal.HEADINGS, view.compare_mix(shown_now)),
        table("Current state", ["", "number", interval], view.figures(shown_now)),
        table("Projected tipping size", ["judged by", "sentences", interval], view.outlooks(shown_now)),
        table(
            "Wording" if shown_now.mix is None else "Corrections",
            ["of the accepted sentences"],
            [[line] for line in shown_now.advised],
        ),
        table("Why sentences were not accepted", ["reason", "sentences"], view.reasons(shown_now)),
        table("Files set aside", ["file", "reason"], view.set_aside(shown_now)),
        table("Latest files", ["file", "accepted", "invalid", "filtered"], view.judged(shown_now)),
    ]
    return plain_page.render(
        "studies/bargaining/monitor/page.html",
        title="Campaign monitor",
        view=shown_now,
        answer=view.headline(shown_now),
        when=when,
        refresh=None if seconds is None else max(1, round(seconds)),
        svg=svg,
        parts=parts,
    )
