"""Follows a campaign as its files arrive."""

from pathlib import Path

from rich.console import Console

from quorum.campaign.limits import STEREOTYPE
from quorum.statistics.evidence import Needed
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.contributions import CONTRIBUTIONS
from quorum.storage.schemas.tipping import TIPPING_CURVE, TIPPING_POINTS
from quorum.studies.bargaining.monitor import run, simulation
from quorum.studies.bargaining.monitor.judging import equipped
from quorum.studies.bargaining.monitor.watch import Watch, stopped_by_signals
from quorum.studies.bargaining.world import advice
from quorum.workflow.chain import best_results
from quorum.world.axis import Axis

logbook.start(snakemake.log[0])
files, params = snakemake.input, snakemake.params
config, records = params.watch, Path(snakemake.output.page).parent
folder = records / "arrivals" if config["simulate"] else Path(config["folder"])
firm = equipped(Axis(params.axis), files, config["defense"], **params.firm, threads=snakemake.threads)
most_bytes = 1_000_000 * config["max_megabytes"]
watch = Watch(folder, records, firm, config["seconds"], config["until_idle"], most_bytes, params.columns)
how = {"confidence": params.statistics["confidence"], "needed": Needed.of(params.statistics)}
if files.pool:
    how["before_look"] = simulation.arrivals(folder, tables.read_table(files.pool, CONTRIBUTIONS), config["simulate"])
# Read if a run has left them; the monitor trains nothing.
of_run = Path(params.results, "tables")
points = tables.read_if_there(of_run / "tipping_points.parquet", TIPPING_POINTS)
curve = tables.read_if_there(of_run / "tipping_curve.parquet", TIPPING_CURVE)
study = advice.read(files.findings, firm.axis, firm.professions) if files.findings else None
evidence = best_results.read_configured(snakemake.config, is_for_plain_rows=True) if params.goal == STEREOTYPE else None
run.run(watch, stopped_by_signals(), Console(), points=points, curve=curve, advice=study, evidence=evidence, **how)
