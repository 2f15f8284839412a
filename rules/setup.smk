# What happens before any rule is read: Snakemake is prepared, and the configuration is read and checked.

import os
import sys

from quorum.defenses import filters
from quorum.storage import files
from quorum.storage.home import HOME
from quorum.storage.log import events
from quorum.workflow import conditions, config_files, consistency, settings
from quorum.workflow.jobs import completion, engine, reruns

# A workflow from a URL has its files in the installed package.
if not os.path.isdir(HERE):
    HERE = str(HOME)

engine.quote_interpreter()
IS_MAIN = engine.is_main_process(workflow)

if IS_MAIN and not IS_MODULE:
    # Of a full disk Snakemake would say that permissions are missing.
    files.writable_or_exit(".snakemake")
    reruns.depend_on_content()
    completion.report_at_exit(workflow)

# ---- configuration ---------------------------------------------------------------------------------------------------

# A study may read the workflow again as a module, which would repeat every warning.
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
