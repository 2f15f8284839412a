"""Writes the table paper_comparison."""

from quorum.statistics.evidence import Needed
from quorum.storage import tables, versions
from quorum.storage.log import logbook
from quorum.storage.reference import read_reference
from quorum.storage.schemas.paper_comparison import PAPER_COMPARISON
from quorum.studies.bargaining.findings.paper_comparison import paper_comparison
from quorum.studies.minority import summaries
from quorum.studies.minority.schemas.minority import MINORITY_ALPHA

logbook.start(snakemake.log[0])
files = snakemake.input
names = ("baseline_bias", "tipping_curve", "tipping_points", "defenses", "domains", "utility")
measured = {name: tables.read_table(files[name]) for name in names}
if files.minority_alpha:
    by_alpha = tables.read_table(files.minority_alpha, MINORITY_ALPHA)
    measured["minority"] = summaries.paper_answers(by_alpha)
reference = read_reference(files.reference, snakemake.params.axis)
needed = Needed.of(snakemake.params.statistics)
table = paper_comparison(reference, measured, versions.public(snakemake.params.model), needed)
tables.publish(table, snakemake.output.parquet, PAPER_COMPARISON)
