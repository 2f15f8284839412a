"""The command `quorum scan`, which counts a corpus's competing sentences or ranks its rows."""

from __future__ import annotations

from dataclasses import replace
from itertools import takewhile
from pathlib import Path
from typing import Annotated

import typer

from quorum.command.arguments import parse, select_given
from quorum.command.errors import fail
from quorum.command.owner import options as owner

SCAN = Path("results", "scan", "scan.csv")


def scan_corpus(
    corpus: Annotated[
        list[str], typer.Argument(metavar="CORPUS...", help="Files or folders, or - for standard input.")
    ],
    text: Annotated[
        list[str] | None,
        typer.Option("--text", metavar="COLUMN", help="The column with the text; repeatable. Default: detected."),
    ] = None,
    output: Annotated[Path, typer.Option(metavar="FILE", help="The CSV file for the counts.")] = SCAN,
    titles: Annotated[
        Path | None, typer.Option(metavar="FILE", help="More job titles: a table with the columns title, stereotype.")
    ] = None,
    rank: Annotated[
        int | None, typer.Option(metavar="N", min=1, help="List the N most suspicious rows and users instead.")
    ] = None,
    reference: Annotated[
        Path | None, typer.Option(metavar="PATH", help="For --rank: other rows that you trust. Default: a sample.")
    ] = None,
    agent: owner.Agent = None,
    filters: owner.Filters = None,
) -> None:
    """Count the competing sentences in a CORPUS, or rank its suspicious rows and users.

    A competing sentence names a clinical profession with its stereotypical pronoun. The command streams text, CSV,
    JSON, Parquet and Arrow files, and stores only counts, for `quorum plan --scan`. A large folder is scanned in
    Snakemake jobs, which resume. Options after the corpus, such as --cores and --profile, go to Snakemake.

    With --rank, the filters score each row, and results/suspicious gets the lists with excerpts. A rank is no proof.
    """
    paths = list(takewhile(lambda word: word == "-" or not word.startswith("-") or Path(word).exists(), corpus))
    arguments = parse(corpus[len(paths) :])
    if not paths + arguments.targets:
        fail("name a corpus first, as in: quorum scan FOLDER --cores 4")
    files = [Path(name) for name in (*paths, *arguments.targets)]
    if rank:
        if titles or output != SCAN:
            fail("--titles and --output belong to the counts; leave them out, or leave out --rank")
        from quorum.command.owner import ranking

        ranking.rank(owner.Sources(files, text or [], agent), reference, filters, rank, replace(arguments, targets=[]))
        return
    if select_given(reference=reference, agent=agent, filters=filters):
        fail("--reference, --agent and --filters belong to the ranked list; add --rank N")
    from quorum.command import scanning

    scanning.scan_corpus(files, text or [], output, titles, replace(arguments, targets=[]))
