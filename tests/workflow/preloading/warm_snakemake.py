"""Does once what every start of Snakemake does. Both fork servers import this module."""

import importlib
import sys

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

# Each of these searches all installed packages. That of the loggers is left out, because a run adds Quorum's own.
for kind in ("Executor", "Report", "Scheduler", "Storage"):
    getattr(sys.modules["snakemake.cli"], f"{kind}PluginRegistry")()

parsed_once = importlib.import_module("parsed_once")
parsed_once.keep_rules()
parsed_once.keep_yaml()
parsed_once.keep_patterns()
