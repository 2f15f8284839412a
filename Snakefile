"""Quorum: how few contributions change what a chatbot writes, and which filters stop them?

The main job is one chain, in rules/campaign/. Its wildcards are the campaign's size, the defense and the seed:

    prompts, baseline ──────────────────┐
    contributions ─► filter ─► train ─► measure ─► statistics ─► figures
                └────► estimate

The first paper's study, of an injected bias, is in rules/bargaining/. The second paper's study and every
further one have a rules.smk in their folder under scripts/quorum/studies.
"""

import atexit
import gc
import os
import sys
import time
from functools import cache
from pathlib import Path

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

from quorum.storage.home import HOME, LIBRARY

# What comes from elsewhere has its files in the installed package.
if not os.path.isdir(HERE):
    HERE = str(HOME)

from quorum.studies.bargaining.audit import origin
from quorum.defenses import filters
from quorum.figures import FIGURES, module_of
from quorum import planner
from quorum.statistics.study_baseline import describe_missing_bias
from quorum.workflow.jobs import memory_limits, engine, input_times, reruns, termination
from quorum.storage.log import events, run_lock
from quorum.models import memory_errors
from quorum.models.model_files import files_of
from quorum.storage import versions
from quorum.studies.bargaining.report import FIGURES as REPORTED_FIGURES, list_study_modules, tables_with
from quorum.workflow.forecast import task_times, durations, forecast
from quorum.studies.bargaining.report.page import ASSETS
from quorum.studies.bargaining.report.top import in_brief
from quorum.inputs.downloads.packages import read_pins
from quorum.storage import files, tables
from quorum.storage.manifests import MANIFEST, STUDIES, call_hooks, caption_of, find_provided, list_model_folders
from quorum.storage.published import RELEASED, TABLES as PUBLISHED, TableRule
from quorum.workflow import (
    hardware,
    conditions,
    config_files,
    consistency,
    long_streams,
    paths,
    remembered,
    replaced,
    required,
    settings,
    shown,
    trainings,
    worlds,
)
from quorum.workflow.paths import (
    BACKGROUND,
    ENCODED_BACKGROUND,
    ENCODED_POOL,
    ENCODED_PROBES,
    POOL,
    REFERENCE,
    REFERENCE_SCORES,
    SCORES,
    SWEPT,
    TRAINED,
    VERDICTS,
)
from quorum.workflow.sources import modules_of
from quorum.studies.bargaining.world import background
from quorum.world.axis import read_axis

engine.quote_interpreter()
IS_MAIN = engine.is_main_process(workflow)

if IS_MAIN and not IS_MODULE:
    # Of a full disk Snakemake would say that permissions are missing.
    files.writable_or_exit(".snakemake")
    reruns.depend_on_content()

# ---- configuration ---------------------------------------------------------------------------------------------------

# A study may read this file again as a module, which would repeat every warning.
warn = events.once(logger.warning) if IS_MAIN else lambda line: None
DEFAULTS = config_files.defaults_file(HERE, warn)
if IS_MAIN and not IS_MODULE:
    # Snakemake's own message about a broken file names neither the file nor the line.
    config_files.check_or_exit([DEFAULTS])


configfile: DEFAULTS


if IS_MAIN and not IS_MODULE:
    config_files.check_or_exit(engine.list_config_files(workflow))

written = dict(config)  # as the user gave it, for such a module
config = settings.checked_or_exit(
    config,
    os.path.join(HERE, "config/schema.yaml"),
    filters.own(),
    os.path.join(HERE, "resources"),
    # The files of a module can be made by the workflow that imports it, and lie under a prefix.
    files_are_here=not IS_MODULE,
    tell=warn,
    writes_campaign=IS_MAIN and consistency.WITHOUT_CAMPAIGN.isdisjoint(sys.argv),
)


# No registry has this image: build it from the Dockerfile (docs/running.md).
container: "docker://quorum:0.8.0"


report: "resources/report/workflow.rst"


wildcard_constraints:
    seed=r"\d+",
    size=r"\d+|all",
    layers=r"\d+",
    rows=r"\d+",
    part=r"\d+",
    overlap=r"\d\.\d+",
    dataset=r"[a-z][a-z0-9_]*",
    axis=r"[a-z][a-z0-9_]*",
    stream="(defense|scale)/.+",
    study="|".join(["undefended", "defended", "trained_grid", *conditions.OF_STUDIES]),


# ---- the steps, one file each ----------------------------------------------------------------------------------------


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
