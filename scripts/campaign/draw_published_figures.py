"""Draws a shipped campaign's figures from its published results."""

from quorum import figures
from quorum.storage import files
from quorum.storage.log import logbook
from quorum.workflow.chain import published_scores

logbook.start(snakemake.log[0])
charts = published_scores.draw(snakemake.wildcards.campaign).values()
for chart, figure, spec in zip(charts, snakemake.output.figures, snakemake.output.specs, strict=True):
    files.write_text(figure, figures.as_svg(chart))
    files.write_text(spec, chart.to_json(validate=False))
