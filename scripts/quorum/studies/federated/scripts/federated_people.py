"""Lets a minority relabel its rows where no firm sees them: the table federated_people."""

import pandas as pd

from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.studies.federated import people as federated
from quorum.studies.federated.summary import federated_people
from quorum.studies.federated.tables import FEDERATED_PEOPLE
from quorum.studies.minority.structural import World

logbook.start(snakemake.log[0])
params = snakemake.params
world = World(**{name: value for name, value in params.world.items() if name != "isolations"})
runs = [
    federated.run(
        world, seed, [0.0, *params.minority["alphas"]], params.minority["audit_share"], params.hospitals, params.servers
    )
    for seed in params.minority["seeds"]
]
tables.publish(federated_people(pd.concat(runs, ignore_index=True)), snakemake.output.parquet, FEDERATED_PEOPLE)
