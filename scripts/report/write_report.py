"""Writes the report of the run: one page."""

from datetime import datetime
from pathlib import Path

from quorum.inputs.readers import foreign
from quorum.storage import files, reference, tables, versions
from quorum.storage.log import logbook
from quorum.studies.bargaining import report
from quorum.studies.bargaining.audit import origin

logbook.start(snakemake.log[0])
settings = snakemake.params.settings
shown = report.tables_with(settings["report"]["studies"])
paths = {name: path for name, path in snakemake.input.items() if name in shown}
origin.of_one(snakemake.input.answers, snakemake.params.asked)
frames = {name: tables.read_table(path) for name, path in paths.items()}
frames["paper_reference"] = reference.read_reference(snakemake.input.paper_reference, settings["axis"])
frames["scaling"] = foreign.read_frame(snakemake.input.scaling)
assets = {Path(path).name: Path(path).read_text(encoding="utf-8") for path in snakemake.input.assets}
vega = Path(snakemake.input.vega).read_text(encoding="utf-8")
made_at, commit = datetime.now().astimezone(), versions.commit_of(Path(snakemake.scriptdir, "write_report.py"))
page = report.html(frames, settings, assets, vega, made_at, paths, snakemake.params.axis_labels, commit)
files.write_text(snakemake.output.page, page)
