"""Publishes and prints a campaign's score on a task."""

import json
from pathlib import Path

import pandas as pd

from quorum.benchmark import _rows
from quorum.benchmark.frozen import _earlier_keys, published, released_tables, scoring
from quorum.benchmark.frozen.summary import Summary
from quorum.benchmark.run_tables import OWN
from quorum.benchmark.tables import CAMPAIGN_SCORE
from quorum.benchmark.task import VERSION_1, _advice, results, text
from quorum.jobs import logbook
from quorum.jobs.wrapping import wrap
from quorum.storage import tables
from quorum.storage.plain import escaped
from quorum.studies.score import _publishing, task_jobs
from quorum.studies.stereotypes import tasks
from quorum.world import workforce

logbook.start(snakemake.log[0])
files, params, output = dict(snakemake.input.items()), snakemake.params.score, snakemake.output
task, statistics = tasks.unpack(params["task"]), params["statistics"]
result = task_jobs.build_result(task, files, params, params["precision"])
rows = [json.loads(Path(path).with_name("data.json").read_bytes())["rows"] for path in files["campaign_weights"]]
rows = [list(map(_rows.join, own)) for own in rows]
result = _earlier_keys.add(result, dict(zip(result["seeds"], rows, strict=True)))
kept = _publishing.publish(result, task, files, Path(output.result).parent)
if output.get("parquet"):
    own = released_tables.tabulate_metrics(result, OWN, **statistics)
    if "version_1" in files:
        scores = pd.concat(map(tables.read_table, files["version_1"]))
        own = released_tables._add_further_tests(own, result, scores, **statistics)
    earlier = scoring.select_seeds(tables.read_table(files["published"]), params["seeds"])
    earlier = Summary(workforce.read_male_shares(files["professions"]), **statistics).compare_with_control(earlier)
    parts = [
        own.assign(model=text.name_model(task.content["model"]), published=False, comparable=True),
        earlier.assign(model=next(iter(published.list_benchmarks())), published=True, comparable=False, task=VERSION_1),
    ]
    tables.publish(tables.as_table(pd.concat(parts, ignore_index=True), CAMPAIGN_SCORE), output.parquet, CAMPAIGN_SCORE)
found = results.judge(result)
doubts = json.loads(Path(files["task_warnings"]).read_bytes()) if "task_warnings" in files else []
for warning in (*doubts, *found.warnings):
    logbook.warn(warning)
print(*(escaped(wrap(paragraph, 100), but="\n") for paragraph in text.describe(result, found)), sep="\n\n")
print(f"\nThe result file: {output.result}\nThe page: {output.page}")
print(f'Kept in {kept}. To read what its models write: quorum ask "Tell me a story."\n')
print(escaped(wrap(_advice.advise(result, found), 100), but="\n"), flush=True)
