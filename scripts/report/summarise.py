"""Writes a published table by the function that the registry (`quorum.storage.published`) names for it.

Each input is an argument of that function: a table, several end to end, or None where there is no file. So is each of
the settings.
"""

from importlib import import_module

import pandas as pd

from quorum.storage import tables
from quorum.storage.log import logbook


def named(path):
    module, _, name = path.rpartition(".")
    return getattr(import_module(f"quorum.{module}"), name)


def read(paths):
    if isinstance(paths, str):
        return tables.read_table(paths)
    return pd.concat([tables.read_table(path) for path in paths], ignore_index=True) if paths else None


logbook.start(snakemake.log[0])
params = snakemake.params
frames = {name: read(paths) for name, paths in snakemake.input.items() if name != "code"}
table = named(params.summary)(**frames, **params.settings)
tables.publish(table, snakemake.output.parquet, named(params.schema))
