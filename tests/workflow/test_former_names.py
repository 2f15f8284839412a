"""Programs that were written against an earlier release find in the workflow what they name."""

import json

import pytest
import runs

from quorum.former.names import IN_PARTS, OUTPUTS, RULES

STORED = runs.ROOT / "tests" / "stored"


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    return runs.copy_sources(tmp_path_factory.mktemp("former"))


def test_all_rules_that_could_be_asked_for_still_can(folder):
    listed = runs.snakemake(folder, "--list-target-rules").stdout
    there = {line.split(" ")[0] for line in listed.splitlines()}
    for path in sorted(STORED.glob("[0-9]/offered.json")):
        assert set(json.loads(path.read_text())["rules"]) - IN_PARTS.keys() <= there
    for old, today in IN_PARTS.items():
        planned = runs.snakemake(folder, "--dry-run", old)
        assert (
            planned.returncode == 0
            and f"is now part of the target {today}" in planned.stdout
            and "output: " in planned.stdout
        )


def test_a_rule_by_its_old_name_makes_what_it_made(folder):
    planned = runs.snakemake(folder, "--dry-run", *RULES)
    assert planned.returncode == 0, planned.stdout
    for old, today in RULES.items():
        assert f"rule {today}:" in planned.stdout and f"{old} has been renamed to {today}" in planned.stdout


def test_another_workflow_reads_outputs_by_their_old_names(folder):
    asked = {old: f"rules.quorum_{rule}.output.{old}" for rule, names in OUTPUTS.items() for old in names}
    asked |= {"a": "rules.quorum_plan_campaign.output.table", "b": "rules.quorum_rounds_table.output.half_lives_table"}
    (folder / "ours.smk").write_text(
        "module quorum:\n"
        '    snakefile: "Snakefile"\n'
        "    config: {}\n"
        '    replace_prefix: {"results/": "results/campaign/"}\n'
        "use rule * from quorum as quorum_*\n"
        "rule ours:\n"
        "    default_target: True\n"
        f"    input: {', '.join(f'{name}={path}' for name, path in asked.items())}\n"
    )
    planned = runs.snakemake(folder, "--dry-run", "--snakefile", "ours.smk")
    assert planned.returncode == 0, planned.stdout
    for table in ("tipping_curve", "tipping_points", "filter_curves", "filter_scores", "plan", "half_lives"):
        assert f"results/campaign/tables/{table}.csv" in planned.stdout
