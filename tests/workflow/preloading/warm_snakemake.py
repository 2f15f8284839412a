"""Imports once what every start of Snakemake imports. Both fork servers import this module."""

import importlib

IMPORTED = (
    "snakemake.cli",  # First, as in a real start.
    "jsonschema",
    "nbformat",
    "pandas",
    "pyarrow.parquet",
    "pydantic.type_adapter",
    "rich.console",
    "scipy.special",
    "smart_open",
    "snakemake.report.html_reporter",
    "snakemake.workflow",
    "typer",
    "yaml",
)

for name in IMPORTED:
    importlib.import_module(name)
