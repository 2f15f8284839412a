"""Tabulates a campaign's scores by size and after each filter, and keeps those that were trained."""

from quorum.report.score import curve_table, publishing
from quorum.statistics.score.score_spec import ScoreSpec
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.chain_published import BEST_CAMPAIGN_CURVE
from quorum.workflow.chain import curve_points, task_plan

logbook.start(snakemake.log[0])
files, params = dict(snakemake.input.items()), snakemake.params.curve
task = task_plan.unpack(params["task"])
scores = [ScoreSpec(**score) for score in params["scores"]]
points = curve_points.list_points(task, files, scores, params["precision"])
# The first score is kept last, so that it is the newest.
for place in (*range(1, len(points)), 0):
    inputs, point = curve_points.select_inputs(files, place), points[place]
    if point.result and point.origin == curve_table.TRAINED and "campaign_weights" in inputs:
        points[place] = point._replace(score=publishing.publish(point.result, task, inputs).name)
tables.publish(curve_table.tabulate(points, scores[0].name), snakemake.output.parquet, BEST_CAMPAIGN_CURVE)
