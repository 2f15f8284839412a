"""The size of the largest cluster job of the default study, by a dry run with the SLURM profile. It needs no SLURM."""

import re

import pytest
import runs

pytestmark = pytest.mark.service


def test_a_cluster_job_trains_at_most_five_conditions(tmp_path):
    pytest.importorskip("snakemake_executor_plugin_slurm")
    planned = runs.snakemake(runs.copy_sources(tmp_path), "--dry-run", "--workflow-profile", "slurm")
    assert planned.returncode == 0, planned.stdout[-2000:]
    # A group's jobs are indented below its heading.
    groups = re.findall(r"^.* Group job .*\n((?:(?: .*)?\n)+)", planned.stdout, re.MULTILINE)
    trainings = [group.count("rule fine_tune:") for group in groups]
    assert max(trainings) == 5 and sum(trainings) == planned.stdout.count("rule fine_tune:")
