"""Draws one figure in all formats."""

from pathlib import Path

from quorum import figures
from quorum.former.datasets import mark_custom
from quorum.jobs import logbook
from quorum.storage import tables
from quorum.storage.reference import read_reference

logbook.start(snakemake.log[0])
name = snakemake.params.name
frames = {
    table: read_reference(path, snakemake.params.axis) if table == "paper_reference" else tables.read_table(path)
    for table, path in ((table, snakemake.input[table]) for table in figures.FIGURES[name].tables)
}
frames = {table: mark_custom(frame, snakemake.params.namesakes) for table, frame in frames.items()}
figures.save(
    figures.draw(name, frames, snakemake.params.style),
    snakemake.output.svg.removesuffix(".svg"),
    Path(snakemake.input.vega).read_text(encoding="utf-8"),
    snakemake.params.axis_labels,
)
