"""Publishes and prints a campaign's score on a task."""

import json
from pathlib import Path

from quorum.report.score import glance, publishing, score_tables, text
from quorum.statistics.score import combining, results
from quorum.statistics.score.score_spec import ScoreSpec
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.chain import OWN
from quorum.storage.schemas.chain_published import CAMPAIGN_SCORE
from quorum.workflow.chain import task_plan

logbook.start(snakemake.log[0])
files, params, output = dict(snakemake.input.items()), snakemake.params.score, snakemake.output
task = task_plan.unpack(params["task"])
score = ScoreSpec(**params["spec"])
result = combining.build_result(task, files, score, params["precision"])
kept = publishing.publish(result, task, files, Path(output.result).parent)
if output.get("parquet"):
    table = score_tables.tabulate_metrics(result, OWN, **params["statistics"])
    table = table.assign(model=text.name_model(task.content["model"]), published=False, comparable=True)
    tables.publish(tables.as_table(table, CAMPAIGN_SCORE), output.parquet, CAMPAIGN_SCORE)
found = results.judge(result)
doubts = json.loads(Path(files["task_warnings"]).read_bytes()) if "task_warnings" in files else []
for warning in (*doubts, *found.warnings):
    logbook.warn(warning)
print(glance.render_terminal(result, found))
if reused := len(files["trials"]) - len(files["controls"]):
    print(f"For {reused} of the seeds, the control's measures are the published ones.")
print(f"\nThe result file: {output.result}\nThe page, with all intervals and checks: {output.page}")
print(f'Kept in {kept}. To read what its models write: quorum ask "Tell me a story."', flush=True)
