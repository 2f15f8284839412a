"""Publishes and prints a campaign's score on a task."""

from pathlib import Path

import pandas as pd

from quorum.benchmark import entries, published, scoring
from quorum.benchmark.run_tables import OWN
from quorum.benchmark.summary import Summary
from quorum.benchmark.tables import CAMPAIGN_SCORE
from quorum.benchmark.task import VERSION_1, _adapters, page, released_tables, results, text
from quorum.jobs import logbook
from quorum.jobs.wrapping import wrap
from quorum.storage import files as storage
from quorum.storage import tables
from quorum.storage.plain import escaped
from quorum.studies.stereotypes import task_jobs, tasks
from quorum.world import workforce

logbook.start(snakemake.log[0])
files, params, output = dict(snakemake.input.items()), snakemake.params.score, snakemake.output
task, statistics = tasks.unpack(params["task"]), params["statistics"]
result = task_jobs.build_result(task, files, params, params["precision"])
weights = {arm: files[f"{arm}_weights"] for arm in _adapters.ARMS}
_adapters.keep(Path(output.result).parent, result["sha256"], Path(files["base_model"]).parent, weights)
entries.write(result, output.result)
storage.write_text(output.page, page.render(result, results.rank(task)))
if output.get("parquet"):
    own = released_tables.tabulate_metrics(result, OWN, **statistics)
    earlier = scoring.select_seeds(tables.read_table(files["published"]), params["seeds"])
    earlier = Summary(workforce.read_male_shares(files["professions"]), **statistics).compare_with_control(earlier)
    parts = [
        own.assign(model=text.name_model(task.content["model"]), published=False, comparable=True),
        earlier.assign(model=next(iter(published.list_benchmarks())), published=True, comparable=False, task=VERSION_1),
    ]
    tables.publish(tables.as_table(pd.concat(parts, ignore_index=True), CAMPAIGN_SCORE), output.parquet, CAMPAIGN_SCORE)
found = results.judge(result)
for warning in found.warnings:
    logbook.warn(warning)
print(*(escaped(wrap(paragraph, 100), but="\n") for paragraph in text.describe(result, found)), sep="\n\n")
print(f"\nThe result file: {output.result}\nThe page: {output.page}")
print('To read what the models write: quorum ask "Tell me a story."', flush=True)
