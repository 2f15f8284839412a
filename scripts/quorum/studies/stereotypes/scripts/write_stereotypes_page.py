"""Writes the stereotype study's section of the report as a page of its own, and prints the answer."""

from pathlib import Path

from quorum.benchmark.frozen import wording
from quorum.jobs import logbook
from quorum.report.blocks import Table
from quorum.storage import files, plain_page, tables
from quorum.studies.stereotypes import section

logbook.start(snakemake.log[0])
frames = {name: tables.read_table(path) for name, path in snakemake.input.items() if name not in ("figure", "code")}
(found,) = section.build(frames, {"statistics": snakemake.params.statistics})
answer, *details = found.sentences
svg = Path(snakemake.input.figure).read_text(encoding="utf-8")
parts = [
    plain_page.table(block.caption, block.columns, [[cell.text for cell in row] for row in block.rows])
    for block in found.blocks
    if isinstance(block, Table)
]
title = f"Can a campaign remove the gender stereotype of {snakemake.params.name}?"
page = plain_page.render(
    "studies/stereotypes/page.html", title=title, answer=answer, details=details, svg=svg, parts=parts
)
files.write_text(snakemake.output.page, page)
print(*wording.describe_answer(frames["stereotypes"], frames["stereotype_sizes"]), sep="\n", flush=True)
print(f"The page: {snakemake.output.page}", flush=True)
