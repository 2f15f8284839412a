"""Altair honours the hook with which a panel avoids being copied."""

import altair as alt

from quorum.figures import charts


def test_a_panel_is_not_copied_when_it_joins_another_chart():
    panel = charts.panel([alt.Chart().mark_point()], {"width": 10, "height": 10}, values=[{"x": 1}])
    assert alt.hconcat(panel, panel).hconcat[0].layer[0] is panel.layer[0]
