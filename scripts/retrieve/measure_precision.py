"""Finds the device that the model runs on, measures the matrix rate of both precisions there and chooses one."""

import pandas as pd

from quorum.models import local, products
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.precision import PRECISION
from quorum.workflow import machine_table

logbook.start(snakemake.log[0])
device = local.find_device(snakemake.params.model["device"])
rates = local.measure_precision(device=device)
wanted = snakemake.params.fine_tune["dtype"]
chosen = local.choose_precision(rates) if wanted == "auto" else wanted
frame = pd.DataFrame(rates, columns=["dtype", "rate"]).assign(device=device, machine=machine_table.identify_machine())
library = products.choose() if device == "cpu" else products.DEFAULT
tables.write_table(frame.assign(chosen=frame["dtype"] == chosen, products=library), snakemake.output.table, PRECISION)
