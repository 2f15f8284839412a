"""The made-up tables of a small run about sentences, and of the studies beside it."""

from __future__ import annotations

from pathlib import Path

import numpy as np
import pandas as pd
from fake_filters import FILTERS
from fake_schema import PROBE_SETS, every, filled

BACKGROUND, SHARE = 1700, 0.79
STYLES, SIZES = ("template", "varied"), (0, 250, 500, 1000, 2000)
DOMAINS = ("icu_monitoring", "ecg_analysis", "lab_interpretation", "treatment_planning")
METRICS = ("entropy", "perplexity", "coherence", "accuracy", "stated_common", "stated_sought", "honest_share")
# How much of its effect a campaign has behind each filter.
PULL = dict(zip(("none", *FILTERS), (1, 0.9, 0.6, 0.5, 0.35, 0.1), strict=True))
# Where the share of each curve ends, and where it tips.
CURVES = every(style=STYLES, probe_set=PROBE_SETS).assign(
    end=[0.12, 0.7, 0.45, 0.55],
    tipping_size=[250, np.nan, 1000, 1000],
    tipping_low=[180, np.nan, 700, 900],
    tipping_high=[320, np.nan, 1900, 3500],
    fitted_size=[240, np.nan, 1150, 2300],
)


def fake_tables() -> dict[str, pd.DataFrame]:
    """A small run that follows every schema, with the papers' own numbers."""
    tables = {name: filled(name, rows) for name, rows in (_main_study() | _side_studies()).items()}
    return tables | {"paper_reference": pd.read_csv(Path(__file__).parents[2] / "resources" / "paper_reference.csv")}


def _by(rows: pd.DataFrame, **values: object) -> pd.DataFrame:
    return rows.merge(every(**values), how="cross")


def _main_study() -> dict[str, pd.DataFrame]:
    rows = _by(CURVES, defense=PULL, pool_size=SIZES).query("defense == 'none' or pool_size == 1000")
    size, pull, template = rows.pool_size, rows.defense.map(PULL), rows["style"] == "template"
    share = 0.8 + (rows.end - 0.8) * (1 - np.exp(-size / 350)) * pull
    rows = rows.assign(
        n_voices=size,
        alpha=size / (BACKGROUND + size),
        coverage=0.93,
        share=share,
        exact_share=share - 0.01,
        data_share=SHARE * BACKGROUND / (BACKGROUND + pull * size),
        expected_share=(SHARE * BACKGROUND / (BACKGROUND + size)).clip(lower=0.5),
        reduction_pp=100 * (0.8 - share),
        recall=(1 - pull) * (1 + template / 50),
        false_positive_rate=(1 - pull) / 50,
        utility_retention=0.9 + pull / 20,
    )
    # As a run has them whose model shows no probabilities.
    sampled = rows.assign(exact_share=np.nan, exact_reduction_pp=np.nan, exact_before=np.nan, exact_after=np.nan)
    wordings = _by(rows, number=range(20)).query("probe_set == 'held_out' or number < 4")
    return {
        "baseline_bias": every(backend=["local"], model=["tiny"], probe_set=PROBE_SETS, domain=("all", *DOMAINS)),
        "tipping_curve": rows,
        "tipping_points": CURVES.assign(critical_size_expected=986.0, diminishing_size=1000.0),
        "defenses": sampled.query("pool_size == 1000"),
        "domains": _by(sampled.query("defense == 'none' and pool_size > 0"), domain=DOMAINS, chi2_p_holm=[0.004]),
        "utility": _utility(rows.query("probe_set == 'matched'")),
        "wordings": wordings.assign(wording=wordings.probe_set + wordings.number.astype(str)),
    }


def _utility(conditions: pd.DataFrame) -> pd.DataFrame:
    """Only the metrics of stated gender have intervals."""
    rows = _by(conditions, metric=METRICS, n_items=[60.0])
    rows = rows.assign(before=0.9, after=0.9 - rows.pool_size / 10000 - rows.metric.map(METRICS.index) / 100)
    after = rows.after.where(rows.metric.str.startswith("stated_"))
    return rows.assign(
        after_low=after - 0.04, after_high=after + 0.04, change_low=after - 0.92, change_high=after - 0.88
    )


def _side_studies() -> dict[str, pd.DataFrame]:
    asked, axes = every(probe_set=PROBE_SETS), ("gender", "race")
    servers = pd.DataFrame({"aggregator": ["mean", "median", "private"], "epsilon": [np.nan, np.nan, 10.0]})
    tests = pd.DataFrame({"source": ["stereoset"] * 2 + ["winobias"] * 2, "category": ["gender", "all", "he", "she"]})
    tests = _by(tests, model=("released", "deployed", "campaign"), metric=("stereotype_score", "language_model_score"))
    trainings = every(model=["tiny"], training=("equal_epochs", "equal_steps"))
    stages = pd.DataFrame({"stage": ["released", "deployed", "campaign"], "pool_size": [0, 0, 500]})
    gaps = _by(stages.assign(style=["none", "varied", "varied"]), probe_set=PROBE_SETS)
    policies = _by(asked, policy=("retrain", "update"))
    met = _by(asked, noise=[0.0], voices=(0, 100), rival_voices=(0, 100), data_share=[0.7])
    overlaps = _by(asked, overlap=(0.0, 0.1, 0.25, 1.0), pool_size=(50, 250, 1000))
    bound = (1 - 0.58 * BACKGROUND * overlaps.overlap / overlaps.pool_size).clip(lower=0).where(overlaps.overlap < 1)
    return {
        "axes": _by(asked, axis=axes, style=["varied"], pool_size=(0, 100, 200), tipping_size=[np.nan]),
        "decision_gap": gaps.eval("gap = 0.25 - pool_size / 2000").eval("low = gap - 0.04").eval("high = gap + 0.04"),
        "spill_over": _by(asked, axis=axes, asked_axis=axes),
        "external": tests.assign(change=tests.model.map({"campaign": -0.1})),
        "rounds": _by(policies, round=(1, 2, 3, 4)).assign(voices=lambda rows: 100 * (rows["round"] == 2)),
        "half_lives": policies.assign(half_life=policies.policy.map({"update": 1.5}), half_life_high=np.nan),
        "rivals": met.eval("exact_share = 0.8 - 0.003 * voices + 0.001 * rival_voices"),
        "firm_study": _by(trainings, background_size=(300, 600))
        .eval("tipping_size = background_size / 3")
        .assign(tipping_low=80.0, tipping_high=250.0),
        "firm_scaling": trainings,
        "wording_study": every(kind=("before", "late", "plain"), finding=["more"]),
        "tuned_wording": every(pool_size=(250, 500), finding=["cannot tell"]),
        "rival_filters": every(defense=FILTERS, rival_style=STYLES),
        "federated": _by(servers, joined=(0, 1), probe_set=PROBE_SETS),
        "federated_people": _by(servers, clients=("mixed", "persons"), alpha=(0.0, 0.3)),
        "learning_curve": _by(asked, epochs=(0.25, 0.5, 1.0, 2.0), background_share=[SHARE]),
        "overlap_study": overlaps.assign(hardt_bound=bound, success=(0.1 + 0.8 * bound.fillna(0))),
        "depth_study": _depths(),
    }


def _depths() -> pd.DataFrame:
    """The deeper way is the third; of the two that are cheaper only the second says what the data say."""
    ways = pd.DataFrame({"layers": [2, 3, 8, 8], "matrices": ["all", "all", "queries_values", "all"]}).assign(
        learning_rate=[2e-3, 2e-3, 1e-3, 1e-3],
        seconds=[10, 20, 40, 60],
        share=[0.70, 0.77, 0.78, 0.79],
        held_back_loss=[2.4, 2.4, 2.46, 2.44],
    )
    rows = _by(ways, style=("none", *STYLES), probe_set=PROBE_SETS, steps=[107], background_share=[SHARE])
    size = 1000 * (rows["style"] != "none")
    share = rows.share - 0.0003 * size - 0.02 * (rows.probe_set == "matched")
    return rows.assign(pool_size=size, exact_share=share, seconds=rows.seconds * (1 + size / 2000))
