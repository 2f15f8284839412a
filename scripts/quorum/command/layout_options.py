"""The options that say how an exported file is laid out."""

from __future__ import annotations

from typing import Annotated, Any

import typer

from quorum.command.arguments import select_given
from quorum.command.errors import fail

Names = list[str] | None
Unit = Annotated[str | None, typer.Option(metavar="NAME", help="The unit of --threshold, such as minutes.")]
Rows = Annotated[str | None, typer.Option(metavar="PATH", help="A JSON file's list of rows, such as data.items.")]
Split = Annotated[Names, typer.Option(metavar="NAME=PATTERN", help="Split an id, as in 'id={case}-{group}'.")]


def select_layout(answers: Names, rows: str | None, split: Names) -> dict[str, Any]:
    keys = select_given(rows=rows, split=split)
    if keys and not answers:
        fail(f"--{next(iter(keys))} describes a table; add --answers FILE")
    if wrong := [each for each in split or () if "=" not in each[1:]]:
        fail(f"--split {wrong[0]}: write a column and a pattern, as in --split 'custom_id={{case}}-{{group}}'")
    return keys
