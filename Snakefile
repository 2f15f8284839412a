"""Quorum: how few contributions change what a chatbot writes, and which filters stop them?

A score is one chain, in rules/campaign/. Its wildcards are the campaign's size, the defense and the seed:

    prompts, baseline ──────────────────┐
    contributions ─► filter ─► train ─► measure ─► statistics ─► figures
                └────► estimate

Each rule names its script, in scripts/campaign/. The scripts call the library in scripts/quorum/:

    contributions   campaign/campaign_reader.py reads, and planner/kit/acceptance.py decides on each row
    filter          defenses/: a module for each filter, and calibration.py for their thresholds
    train           training/task_training.py
    measure         measures/measuring.py; stories/reading.py finds who is in a story
    statistics      statistics/score/results.py and verdicts.py
    figures         report/score/

The first paper's study, of an injected bias, is in rules/bargaining/ and studies/bargaining/. The second paper's
study and every further one have a rules.smk in their folder under scripts/quorum/studies.
"""

import atexit
import gc
import os
import sys

from snakemake.utils import min_version

min_version("9.27")
# Reading the rules and planning create millions of objects that stay, and the collector would scan them again and again.
gc.set_threshold(50_000)
atexit.register(gc.freeze)
# The only use of Snakemake's internals outside quorum.workflow.jobs.engine, which cannot be imported before its folder is known.
HERE = workflow.current_basedir.get_path_or_uri(secret_free=True)
# Whether another workflow uses this one.
IS_MODULE = HERE != os.path.abspath(workflow.basedir)
sys.path.insert(0, os.path.join(HERE, "scripts"))

from quorum.storage.home import LIBRARY
from quorum.storage.manifests import STUDIES


# No registry has this image: build it from the Dockerfile (docs/running.md).
container: "docker://quorum:0.9.0"


report: "resources/report/workflow.rst"


include: "rules/setup.smk"
include: "rules/common.smk"
include: "rules/retrieve.smk"
# a campaign on a task: the README's result, and `quorum score`
include: "rules/campaign/common.smk"
include: "rules/campaign/prompts.smk"
include: "rules/campaign/baseline.smk"
include: "rules/campaign/contributions.smk"
include: "rules/campaign/filter.smk"
include: "rules/campaign/train.smk"
include: "rules/campaign/measure.smk"
include: "rules/campaign/statistics.smk"
include: "rules/campaign/estimate.smk"
include: "rules/campaign/figures.smk"
include: "rules/campaign/sweep.smk"
# a model writes a campaign
include: "rules/tools/compose.smk"
# the first paper's study, of an injected bias
include: "rules/bargaining/baseline.smk"
include: "rules/bargaining/collective.smk"
include: "rules/bargaining/defense.smk"
include: "rules/bargaining/uptake.smk"
include: "rules/bargaining/endpoint.smk"


# the decision audit, and the studies that their manifests declare
for package in (LIBRARY / "quorum" / "studies" / "decisions", *(study.folder for study in STUDIES.values())):

    include: str(package / "rules.smk")


# what readers get
include: "rules/bargaining/statistics.smk"
include: "rules/bargaining/references.smk"
include: "rules/report/figures.smk"
include: "rules/bargaining/monitor.smk"
include: "rules/report/release.smk"
include: "rules/bargaining/scale.smk"
include: "rules/report/compare.smk"
include: "rules/report/page.smk"
include: "rules/running.smk"


# ---- what can be asked for -------------------------------------------------------------------------------------------


rule all:
    """The whole study: tables, figures, the released pool and the report."""
    default_target: True
    input:
        rules.baseline.input,
        rules.bargaining.input,
        rules.defenses.input,
        rules.figures.input,
        rules.release.input,
        MAIN_OUTPUTS,
        rules.plan.output.table,
        rules.report.input,
        "results/tables/paper_comparison.csv",
        "results/tables/costs.parquet",
        "results/tables/requests.csv" if HAS_SERVER else [],
