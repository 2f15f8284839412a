"""Says what a pool from a file holds, and what of it would be accepted."""

from pathlib import Path

from quorum.campaign import campaign_reader
from quorum.storage.log import logbook
from quorum.studies.bargaining.checks import pool_report
from quorum.workflow.chain import best_results
from quorum.world.axis import Axis

logbook.start(snakemake.log[0])
given, params = snakemake.input, snakemake.params
findings = Path(given.findings) if given.findings else None
submission = campaign_reader.read(Path(given.submission), params.columns)
inputs = pool_report.Inputs(submission, Path(given.professions), Path(given.held_out), Path(given.health), findings)
folder = Path(snakemake.output.page).parent
evidence = best_results.read_configured(snakemake.config, is_for_plain_rows=True)
print(pool_report.write(evidence, Axis(params.axis), inputs, params.collective, params.share, folder, params.goal))
