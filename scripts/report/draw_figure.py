"""Draws one or more figures in all formats."""

from pathlib import Path

from quorum import figures
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.reference import read_reference

logbook.start(snakemake.log[0])
params, vega = snakemake.params, Path(snakemake.input.vega).read_text(encoding="utf-8")
styles = params.get("styles") or {params.name: params.style}
stems = [path.removesuffix(".svg") for path in snakemake.output if path.endswith(".svg")]
for stem, (name, style) in zip(stems, styles.items(), strict=True):
    prefix = f"{name}__" if len(styles) > 1 else ""
    paths = {table: snakemake.input[prefix + table] for table in figures.FIGURES[name].tables}
    frames = {
        table: read_reference(path, params.axis) if table == "paper_reference" else tables.read_table(path)
        for table, path in paths.items()
    }
    figures.save(figures.draw(name, frames, style), stem, vega, params.axis_labels)
