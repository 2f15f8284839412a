"""Writes the stereotype study's section of the report as a page of its own, and prints the answer."""

from html import escape
from pathlib import Path

from quorum.jobs import logbook
from quorum.report.blocks import Table
from quorum.storage import files, plain_page, tables
from quorum.studies.stereotypes import section, wording

logbook.start(snakemake.log[0])
frames = {name: tables.read_table(path) for name, path in snakemake.input.items() if name not in ("figure", "code")}
(found,) = section.build(frames, {"statistics": snakemake.params.statistics})
answer, *details = map(escape, found.sentences)
parts = [f'<p class="answer"><strong>{answer}</strong></p>', *(f"<p>{text}</p>" for text in details)]
parts.append(f"<figure>{Path(snakemake.input.figure).read_text(encoding='utf-8')}</figure>")
parts += [
    plain_page.table(block.caption, block.columns, [[cell.text for cell in row] for row in block.rows])
    for block in found.blocks
    if isinstance(block, Table)
]
title = f"Can a campaign remove the gender stereotype of {snakemake.params.name}?"
files.write_text(snakemake.output.page, plain_page.page(title, parts))
print(*wording.describe_answer(frames["stereotypes"], frames["stereotype_sizes"]), sep="\n", flush=True)
print(f"The page: {snakemake.output.page}", flush=True)
