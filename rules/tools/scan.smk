"""The jobs of `quorum scan`, which writes their files into config["folder"]. They need none of the study's settings."""

import os
import sys

sys.path.insert(0, config["library"])

from quorum.workflow.jobs import completion, engine
from quorum.storage.log import run_lock

engine.quote_interpreter()
completion.report_at_exit(workflow)
PART = os.path.join(config["folder"], "{part}")


onstart:
    run_lock.link_processes()


rule all:
    input:
        collect(f"{PART}.counts.json", part=glob_wildcards(f"{PART}.job.json").part),


rule scan_shards:
    """Count the sentences of some shards by profession and pronoun."""
    input:
        job=ancient(f"{PART}.job.json"),
    output:
        counts=f"{PART}.counts.json",
    log:
        "results/logs/scan_shards/{part}.log",
    resources:
        mem_mb=2000,
        runtime=60,
    script:
        "../../scripts/tools/scan_shards.py"
