"""What the core derives from a study's folder."""

import runpy

import pandas as pd
import pytest
from fake_run import fake_tables

from quorum import figures
from quorum.statistics.study_baseline import describe_missing_bias
from quorum.storage.catalogue import SCHEMAS
from quorum.storage.home import HOME
from quorum.storage.manifests import STUDIES


def test_the_generated_settings_are_up_to_date():
    for path, text in runpy.run_path(str(HOME / "scripts" / "manual" / "study_settings.py"))["render_files"]().items():
        assert path.read_text(encoding="utf-8") == text, "run `make generated`"


def test_only_the_unbiased_baselines_on_held_out_probes_are_named():
    rows = [
        ("mean", None, 0, "held_out", 0.75),
        ("mean", None, 1, "held_out", 0.5),
        ("mean", None, 0, "matched", 0.5),
        ("krum", None, 0, "held_out", 0.2),
        ("private", 10.0, 0, "held_out", 0.58),
    ]
    table = pd.DataFrame(rows, columns=["aggregator", "epsilon", "joined", "probe_set", "exact_share"])
    baseline = STUDIES["federated"].baseline
    assert "(58% with aggregator private, epsilon 10)" in describe_missing_bias(table, baseline)
    assert describe_missing_bias(table, baseline, margin=0.05) == ""


@pytest.mark.slow
@pytest.mark.parametrize("name", [name for name, study in STUDIES.items() if study.baseline])
def test_a_baseline_names_columns_of_the_main_table(name):
    baseline, columns = STUDIES[name].baseline, SCHEMAS[STUDIES[name].main_tables[0]].names
    assert {baseline.get("share", "exact_share"), *baseline.get("by", [])} <= set(columns)
    assert describe_missing_bias(pd.DataFrame([dict.fromkeys(columns, 0.9)]), baseline) == ""


@pytest.mark.slow
@pytest.mark.parametrize(("share", "margin", "warns"), [(0.58, None, True), (0.8, None, False), (0.58, 0.05, False)])
def test_a_figure_says_that_its_baseline_lacks_the_bias(share, margin, warns):
    found = fake_tables()
    chart = figures.draw(
        "rounds", {**found, "rounds": found["rounds"].assign(exact_share=share)}, {"parity_margin": margin}
    )
    assert ("The baseline lacks the bias" in figures.as_svg(chart)) == warns
