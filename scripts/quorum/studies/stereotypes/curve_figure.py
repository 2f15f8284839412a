"""The figure best_campaign_curve, where the manifest looks for it."""

from quorum.report.score.curve_figure import draw as draw
