"""Sets finished runs side by side."""

import json
import textwrap
from datetime import datetime
from pathlib import Path

from quorum.figures import theme
from quorum.statistics.evidence import Needed
from quorum.storage import files, tables
from quorum.storage.log import logbook
from quorum.storage.plain import escaped
from quorum.storage.schemas.audits import AUDITS
from quorum.storage.schemas.compare import COMPARE
from quorum.storage.schemas.defenses import DEFENSES
from quorum.storage.schemas.tipping import TIPPING_CURVE
from quorum.studies.bargaining.findings.compare import compare, find_counterpart, require_axis
from quorum.studies.bargaining.report import setting_differences, side_by_side
from quorum.workflow.replaced import finished

# The other runs may lie here as copies alone.
REMEDY = "Copy the run's folder again from its source, or remove the run from compare.runs."

logbook.start(snakemake.log[0])
given, names = snakemake.input, [escaped(name) for name in snakemake.params.names]
read = {
    table.name: [tables.read_table(path, table, remedy=REMEDY) for path in given[table.name]]
    for table in (AUDITS, TIPPING_CURVE, DEFENSES)
}
runs = {name: {table: frames[at] for table, frames in read.items()} for at, name in enumerate(names)}
released = [finished(Path(path).parents[2]) for path in given.configurations]
configs, counterpart = dict(zip(names, released, strict=True)), find_counterpart(released)
require_axis({name: settings["axis"] for name, settings in configs.items()}, snakemake.params.axis)
statistics = snakemake.params.statistics
found = compare(runs, statistics["confidence"], Needed.of(statistics), counterpart)
about = {}
for name, settings, made in zip(names, released, map(Path, given.versions), strict=True):
    commit = json.loads(made.read_text(encoding="utf-8"))["commit"]
    about[name] = side_by_side.facts(settings, commit, f"{datetime.fromtimestamp(made.stat().st_mtime):%Y-%m-%d}")
tables.publish(found, snakemake.output.parquet, COMPARE)
page = side_by_side.filled_page(found, about, snakemake.params.axis_labels, configs, counterpart)
files.write_text(snakemake.output.page, page)
sizes = found[found["measure"] == "tipping_size"]
sizes = sizes.assign(**{"to parity": [side_by_side.to_parity(row) for row in theme.rows(sizes)]})
print(setting_differences.format_text(configs), end="\n\n")
print(sizes[["run", "uptake", "style", "probe_set", "to parity"]].to_string(index=False))
if counterpart:
    print(textwrap.fill(side_by_side.describe_pairing(counterpart), 100))
print(f"All measures: {snakemake.output.page}", flush=True)
