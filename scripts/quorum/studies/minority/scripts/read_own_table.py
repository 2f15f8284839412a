"""Reads a table of the user's own, with its time series if it has one, and writes its people as a population."""

from quorum.inputs.readers import understood
from quorum.inputs.readers.own_tables import read_entry
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.studies.minority import own_tables
from quorum.studies.minority.schemas.population import POPULATION, POPULATION_WARNINGS

logbook.start(snakemake.log[0])
with logbook.warnings_of(snakemake.wildcards.dataset) as warnings:
    table, series = read_entry(snakemake.params.entry, snakemake.input.table, snakemake.input.series)
    people = own_tables.own_population(table, snakemake.params.entry, series)
lines = understood.describe_table(table, people, snakemake.params.entry)
lines += [] if series is None else understood.describe_series(series, snakemake.params.entry)
print(*lines, sep="\n", flush=True)
tables.write_table(people, snakemake.output.people, POPULATION)
tables.write_table(
    tables.as_table([{"warning": w} for w in warnings], POPULATION_WARNINGS),
    snakemake.output.warnings,
    POPULATION_WARNINGS,
)
