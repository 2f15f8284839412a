"""Finished runs of earlier releases, under plain Snakemake."""

import shutil

import pytest
import runs
import yaml

pytestmark = [pytest.mark.workflow, pytest.mark.usefixtures("preloaded")]
STORED = runs.ROOT / "tests" / "stored"


def test_plain_snakemake_announces_a_change_before_its_first_job(unused):
    shutil.copytree(STORED / "2" / "run" / "release", unused / "results" / "release")
    done = runs.run(unused, "results/probes.parquet")
    assert done.returncode == 0, done.stdout
    assert done.stdout.index("fine_tune.loss: was completion, now all") < done.stdout.index("rule write_probes")


def test_a_comparison_names_the_recipes_and_announces_no_replacement(unused):
    shutil.copytree(STORED / "2" / "run" / "release", unused / "results" / "release")
    both = [{"name": f"run{release}", "folder": str(STORED / release / "run")} for release in "12"]
    done = runs.run(unused, "compare", configs=[runs.write_config(unused, {"compare": {"runs": both}})])
    assert done.returncode == 0 and "will be replaced" not in done.stdout, done.stdout
    assert "fine_tune.matrices: queries_values in run1; all in run2" in done.stdout
    assert "<td>queries_values</td>" in (unused / "results" / "compare" / "index.html").read_text(encoding="utf-8")


def test_runs_with_keys_that_no_longer_exist_are_compared_by_them(unused):
    for name, size in (("small", 160), ("large", 768)):
        stored = shutil.copytree(STORED / "2" / "run", unused / name) / "release/versions/configuration.yaml"
        section = {"best_campaign": "published", "task": "version-1", "unrelated": size}
        stored.write_text(yaml.safe_dump(yaml.safe_load(stored.read_bytes()) | {"stereotypes": section}))
    both = [{"name": name, "folder": name} for name in ("small", "large")]
    done = runs.run(unused, "compare", configs=[runs.write_config(unused, {"compare": {"runs": both}})])
    assert done.returncode == 0 and "stereotypes.unrelated: 160 in small; 768 in large" in done.stdout, done.stdout
