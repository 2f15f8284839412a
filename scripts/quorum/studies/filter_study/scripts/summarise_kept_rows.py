"""Writes the result file of the rows that pass a filter."""

from quorum.benchmark.task import _files
from quorum.jobs import logbook
from quorum.studies.score import _plan, task_jobs

logbook.start(snakemake.log[0])
defense, score = snakemake.wildcards.defense, snakemake.params.score
files = dict(snakemake.input.items()) | {"rows": f"{snakemake.input.kept}/{defense}.csv"}
name = {"none": "without a filter", "own": "after your filter"}.get(defense, f"after the filter {defense}")
result = task_jobs.build_result(_plan.unpack(score["task"]), files, score | {"name": name}, score["precision"])
_files.write(result, snakemake.output.result)
