"""Draws one or more figures in all formats."""

from pathlib import Path

from quorum import figures
from quorum.former.datasets import mark_custom
from quorum.jobs import logbook
from quorum.storage import tables
from quorum.storage.reference import read_reference

logbook.start(snakemake.log[0])
params, vega = snakemake.params, Path(snakemake.input.vega).read_text(encoding="utf-8")
for name, style in params.styles.items():
    paths = {table: snakemake.input[f"{name}__{table}"] for table in figures.FIGURES[name].tables}
    frames = {
        table: read_reference(path, params.axis) if table == "paper_reference" else tables.read_table(path)
        for table, path in paths.items()
    }
    frames = {table: mark_custom(frame, params.namesakes) for table, frame in frames.items()}
    figures.save(figures.draw(name, frames, style), Path(snakemake.output[0]).with_name(name), vega, params.axis_labels)
