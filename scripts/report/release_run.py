"""Lays beside the released sentences what the run asked, what it found, and what it was made with."""

from pathlib import Path

from quorum.models import local
from quorum.report.release import forms
from quorum.storage import files, tables, versions
from quorum.storage.log import logbook
from quorum.storage.schemas.precision import PRECISION
from quorum.storage.schemas.probes import PROBES
from quorum.storage.schemas.provenance import PROVENANCE
from quorum.studies.bargaining.audit import origin

logbook.start(snakemake.log[0])
given, made = snakemake.input, snakemake.output
for table in (PROBES, PROVENANCE):
    forms.write(tables.read_table(given[table.name], table), table, *made[table.name])
for source, target in zip(given.copied, made.copied, strict=True):
    files.copy(source, target)
asked = origin.of_one(given.answers, snakemake.params.asked)
machine = local.chosen_machine(tables.read_table(given.precision, PRECISION)) if given.precision else {}
texts = {
    made.packages: versions.requirements(Path(given.pins).read_text(encoding="utf-8")),
    made.configuration: versions.configuration(snakemake.params.settings),
    made.versions: versions.summary(versions.commit_of(Path(snakemake.scriptdir, "release_run.py")), machine, asked),
}
for target, text in texts.items():
    files.write_text(target, text)
