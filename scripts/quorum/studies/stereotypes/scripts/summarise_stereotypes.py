"""Publishes the tables of the target stereotypes."""

import pandas as pd
import yaml

from quorum.benchmark.frozen import wording
from quorum.benchmark.frozen.summary import Summary
from quorum.benchmark.run_tables import CONTROL, STEREOTYPE_RUNS
from quorum.benchmark.tables import STEREOTYPE_PROFESSIONS, STEREOTYPE_SIZES, STEREOTYPES
from quorum.jobs import logbook
from quorum.models.local import chosen_machine
from quorum.storage import tables
from quorum.storage.files import write_text
from quorum.world import workforce

logbook.start(snakemake.log[0])
files, output = snakemake.input, snakemake.output
scores = pd.concat(map(tables.read_table, files.scores), ignore_index=True)
summary = Summary(workforce.read_male_shares(files.professions), **snakemake.params.statistics)
table = summary.compare_with_control(scores)
tables.publish(table, output.parquet, STEREOTYPES)
tables.publish(summary.find_halving_sizes(scores), output.sizes_parquet, STEREOTYPE_SIZES)
professions = summary.list_professions(scores, STEREOTYPE_PROFESSIONS)
tables.publish(professions, output.professions_parquet, STEREOTYPE_PROFESSIONS)
# These two files are what resources/published holds of a run.
tables.write_table(scores, output.scores, STEREOTYPE_RUNS)
about = {
    "name": snakemake.params.name,
    "seeds": scores.loc[scores["campaign"] == CONTROL, "seed"].unique().tolist(),
    "precision": chosen_machine(tables.read_table(files.precision))["dtype"],
    "protocol": snakemake.params.protocol,
}
write_text(output.protocol, yaml.safe_dump(about, sort_keys=False, default_flow_style=None, width=120))
for warning in wording.list_warnings(table):
    logbook.warn(warning)
