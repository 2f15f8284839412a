"""All tables that are declared, for the documents. A job names those that it needs itself."""

from __future__ import annotations

from collections.abc import Mapping
from importlib import import_module
from pkgutil import iter_modules

from quorum.storage import schemas
from quorum.storage.published import TABLES
from quorum.storage.tables import Table, meaning

SCHEMAS: Mapping[str, Table] = {
    found.name: found
    for module in iter_modules(schemas.__path__, f"{schemas.__name__}.")
    for found in vars(import_module(module.name)).values()
    if isinstance(found, Table)
}
PARTS: Mapping[str, list[Table]] = {
    "Published under results/tables": [SCHEMAS[name] for name in TABLES],
    "All other tables": [SCHEMAS[name] for name in sorted(SCHEMAS.keys() - TABLES.keys())],
}


def describe() -> str:
    """All tables and their columns as a Markdown page, in the order of PARTS."""
    lines = [
        "# Tables",
        "",
        "Every table between two rules, and every table of a run, has the columns below; one that has not is refused.",
        "Those under `results/tables/` lie there as Parquet and as CSV. Shares are in 0..1, reductions in percentage",
        "points. A column that may be empty says so; no other may. Intervals have the level of",
        "`statistics.confidence`, 95% by default. How numbers are defined: [method.md](method.md).",
        "",
        "A text that begins with `=`, `+`, `-`, `@`, a tab or a carriage return has an apostrophe before it in the",
        "CSV, so that no spreadsheet takes it for a formula. The Parquet file has the text as it is.",
        "",
        "Three words stand for the groups of the run's axis: *common*, whom the firm's data name most, *sought*, whom",
        "the campaign asks for, and *other*. On the axis `gender` they are men, women, and people by singular they.",
        "The *common share* is the common group's part of the sentences or completions that name it or the sought one.",
        "",
        "The tables of a run are about one axis, which `results/release/versions/configuration.yaml` names. Only those",
        "that compare axes have a column `axis`.",
        "Programs that know columns by names of earlier releases: [outputs.md](outputs.md).",
        "",
        "(This page is made from `scripts/quorum/storage/` by `make docs/tables.md`; do not edit it.)",
    ]
    for part, tables in PARTS.items():
        lines += ["", f"## {part}"]
        for table in tables:
            lines += ["", f"### {table.name}", "", "| column | type | unit | meaning |", "|---|---|---|---|"]
            for column in table.columns:
                dtype = f"{column.dtype}, may be empty" if column.optional else column.dtype
                unit, words = meaning(column.name, table.name)
                lines.append(f"| `{column.name}` | {dtype} | {unit} | {words} |")
            if table.with_features:
                lines.append("| every other column | float, may be empty | | a feature of the model |")
    return "\n".join(lines) + "\n"
