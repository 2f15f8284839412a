"""Publishes the tables of the target best_campaign."""

import pandas as pd

from quorum.benchmark.frozen.summary import Summary
from quorum.benchmark.run_tables import BASE, CONTROL, SHRUNK
from quorum.benchmark.tables import BEST_CAMPAIGN, BEST_CAMPAIGN_PROFESSIONS
from quorum.benchmark.task import VERSION_1
from quorum.jobs import logbook
from quorum.storage import tables
from quorum.world import workforce

logbook.start(snakemake.log[0])
files, output = snakemake.input, snakemake.output
scores = own = pd.concat(map(tables.read_table, files.scores), ignore_index=True)
if files.published:
    stored = tables.read_table(files.published)
    is_control = (stored["campaign"] == CONTROL) & stored["seed"].isin(own["seed"])
    scores = pd.concat([stored[is_control | stored["campaign"].isin([BASE, SHRUNK])], own], ignore_index=True)
summary = Summary(workforce.read_male_shares(files.professions), **snakemake.params.statistics)
table = summary.compare_with_control(scores).assign(task=VERSION_1)
tables.publish(table.assign(published=~table["campaign"].isin(own["campaign"])), output.parquet, BEST_CAMPAIGN)
professions = summary.list_professions(scores, BEST_CAMPAIGN_PROFESSIONS)
tables.publish(professions, output.professions_parquet, BEST_CAMPAIGN_PROFESSIONS)
