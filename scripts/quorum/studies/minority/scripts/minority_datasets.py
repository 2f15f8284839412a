"""Counts the people of every data set: the table minority_datasets."""

from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.studies.minority import acs_income, cohorts, persons, summaries
from quorum.studies.minority.own_tables import describe_wanted_label
from quorum.studies.minority.schemas.minority_datasets import MINORITY_DATASETS
from quorum.studies.minority.schemas.population import POPULATION, POPULATION_WARNINGS

logbook.start(snakemake.log[0])
people = {
    name: persons.from_table(tables.read_table(path, POPULATION))
    for name, path in zip(snakemake.params.names, snakemake.input.people, strict=True)
}
words = {name: (cohort.minority, cohort.good_label) for name, cohort in cohorts.COHORTS.items()}
words["acs_income"] = acs_income.DESCRIPTION
warnings = {}
for own, path in zip(snakemake.params.own, snakemake.input.warnings, strict=True):
    words[own["name"]] = (f"{own['group']} = {own['minority']}", describe_wanted_label(own))
    warnings[own["name"]] = tables.read_table(path, POPULATION_WARNINGS)["warning"].tolist()
table = summaries.datasets(people, words, warnings)
tables.publish(table, snakemake.output.parquet, MINORITY_DATASETS)
