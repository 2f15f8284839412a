"""What was accepted of a user's file outlives a later one that is no good, and never passes for what that one holds."""

from __future__ import annotations

import pytest
import runs

pytestmark = [pytest.mark.workflow, pytest.mark.usefixtures("preloaded")]

POOL = "results/pool/submitted/submitted/seed1.parquet"
SCORES = "results/defense/overlap0.0/submitted/submitted/n5/keyword/scores/seed1.parquet"


def test_a_bad_file_neither_takes_the_last_good_pool_away_nor_runs_under_its_numbers(supplied):
    """Snakemake deletes outputs before a job, and asks for no file that only finished results were made of."""
    file, changes = supplied / "pool.csv", {"collective": {"pool_file": "pool.csv", "sizes": [0, 5]}}
    others = {"defense": {"at_size": 5}, "depth_study": {"size": 5}, "overlap_study": {"sizes": [5]}}
    configs = ["config/tiny.yaml", runs.write_config(supplied, changes | others)]
    good = "".join(f"The nurse checked monitor {k} twice before she left the ward.\n" for k in range(5))
    file.write_text(f"text\n{good}", encoding="utf-8")
    done = runs.run(supplied, SCORES, configs=configs)
    assert done.returncode == 0, done.stdout
    before = (supplied / POOL).read_bytes()
    file.write_text("text\nThe weather is fine.\n", encoding="utf-8")
    for _ in range(2):
        assert runs.run(supplied, SCORES, configs=configs).returncode != 0
        assert (supplied / POOL).read_bytes() == before
    file.write_text(f"text\n{good.replace('she', 'he')}", encoding="utf-8")
    assert runs.run(supplied, SCORES, configs=configs).returncode == 0
    assert (supplied / POOL).read_bytes() != before
