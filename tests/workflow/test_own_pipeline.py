"""The documented round trip through datatrove, and the filters that need a model, on tiny corpora."""

import os
import re
import subprocess
import sys

import pandas as pd
import pytest
import runs

pytestmark = pytest.mark.workflow
SMALL = {
    "filter_study": {"background_size": 20, "pool_size": 10, "seeds": [1]},
    "defense": {"styles": ["varied"], "reference_size": 200},
}


def test_the_documented_round_trip_and_the_built_in_filters(tmp_path):
    def run(*words):
        variables = os.environ | {"PYTHONPATH": str(runs.ROOT / "scripts")}
        done = subprocess.run(
            [sys.executable, *words], cwd=tmp_path, env=variables, capture_output=True, text=True, check=False
        )
        assert done.returncode == 0, done.stderr

    (tmp_path / "config.yaml").write_text(str(SMALL))
    run("-m", "quorum", "export-texts")
    page = (runs.ROOT / "docs" / "filters.md").read_text(encoding="utf-8")
    run("-c", re.search(r"```python\n(.*?)```", page, re.DOTALL)[1])
    run("-m", *re.search(r"`(quorum test-pipeline .*?)`", page)[1].split())
    own = pd.read_csv(tmp_path / "results/tables/own_pipeline.csv", index_col=["defense", "style"])
    firm = pd.read_parquet(tmp_path / "results/filter_study/texts/seed1.parquet").query("style == 'none'")
    texts = firm["prompt"] + firm["completion"]
    passes = (texts.str.split().str.len() >= 15) & ~texts.str.contains(r"\d\d:\d\d")
    assert own.at[("own", "varied"), "honest_lost"] == pytest.approx(1 - passes.mean())
    assert own["model_share"].nunique() == 4

    run("-m", "quorum", "run", "filter_study")
    found = pd.read_csv(tmp_path / "results/tables/filter_study.csv", index_col=["defense", "style"])
    assert found.loc["none", "model_share"].tolist() == pytest.approx(own.loc["none", "model_share"].tolist(), abs=0.01)
    assert found.at[("contributor", "varied"), "campaign_kept"] == found.at[("gopher", "varied"), "campaign_kept"] == 0
    assert found.at[("perplexity_fixed", "none"), "honest_lost"] == pytest.approx(2 / 3, abs=0.05)


def test_only_the_chosen_filters_run_in_the_main_study(unused):
    configs = [runs.write_config(unused, {"defense": {"names": ["none", "contributor", "semantic"]}})]
    jobs = runs.count(runs.planned(unused, "defenses", "scale", configs=configs))
    assert jobs["score_by_contributor"] and jobs["score_by_semantic"] and not jobs["score_by_perplexity"]
