"""Draws a campaign's curve, and writes its page."""

from quorum import figures
from quorum.report.score import curve_page
from quorum.storage import files, tables
from quorum.storage.log import logbook
from quorum.storage.schemas.chain_published import BEST_CAMPAIGN_CURVE

logbook.start(snakemake.log[0])
table = tables.read_table(snakemake.input.curve, BEST_CAMPAIGN_CURVE)
chart = curve_page.draw(table)
files.write_text(snakemake.output.figure, figures.embed(chart))
files.write_text(snakemake.output.spec, chart.to_json(validate=False))
files.write_text(snakemake.output.page, curve_page.render(table))
