"""The ICU study on synthetic records: its oracles, its metrics against fairlearn, and its paired intervals."""

from dataclasses import replace
from pathlib import Path

import numpy as np
import pandas as pd
import pytest
from icu_records import make_records, write_set
from scipy import stats

from quorum.storage import tables
from quorum.studies.icu import clipping, cohort, run, sequence, summary
from quorum.studies.icu import settings as study
from quorum.studies.icu.run_tables import ICU_RUNS
from quorum.studies.icu.tables import ICU
from quorum.studies.minority import persons
from quorum.workflow import settings

ROOT = Path(__file__).parents[3]
SCHEMA = settings.read(ROOT / "config" / "schema.yaml")
DESIGN = run.Design(0.5, 0.3, 0.3, ["rb_prob", "random"], [0.5, 1.0], 5, 8)


@pytest.fixture(scope="module")
def patients(tmp_path_factory):
    paths = write_set(tmp_path_factory.mktemp("icu"), *make_records(2000))
    found = cohort.read_challenge({"a": paths}, "a test", 14, "women")
    return persons.from_table(found.people), found.steps


def by_metric(runs, learner):
    return runs[runs["learner"] == learner].pivot_table("value", ["method", "alpha"], "metric")


@pytest.mark.slow
@pytest.mark.parametrize("learner", ["logistic_regression", "boosted_trees", "convolution"])
def test_the_injected_bias_opens_a_gap_and_relabelling_narrows_it(patients, learner):
    runs = run.run_split(*patients, [learner, "static_only"], replace(DESIGN, missing_share=0.7, alphas=[1.0]), 1)
    tables.validate(runs, ICU_RUNS)
    found = by_metric(runs, learner)
    true, biased, relabelled = found.loc["true_labels", 0], found.loc["no_action", 0], found.loc["rb_prob", 1]
    assert true["auc"] > 0.8 > 0.6 > by_metric(runs, "static_only").loc[("true_labels", 0), "auc"]
    assert biased["eqod"] > biased["eqod_chance"] and biased["missed_affected"] > biased["missed_others"]
    assert relabelled["eqod"] < biased["eqod"] / 2
    assert 0 < relabelled["labels_false"] < found.loc[("random", 1), "labels_false"]


@pytest.mark.slow
def test_without_injected_bias_the_gap_is_within_its_chance_level(patients):
    design = replace(DESIGN, missing_share=0, methods=[])
    runs = pd.concat(run.run_split(*patients, [run.LOGISTIC], design, seed) for seed in range(1, 6))
    found = by_metric(runs, run.LOGISTIC).loc["no_action", 0]
    assert found["eqod"] < found["eqod_chance"]


@pytest.mark.slow
@pytest.mark.parametrize("learner", ["logistic_regression", "convolution"])
def test_when_everybody_corrects_truthfully_the_model_is_the_one_on_true_labels(patients, learner):
    people, steps = patients
    train, test = persons.split(people, 1)
    recorded = run.inject_bias(people, train, 0.5, 1)
    labels = {key[:2]: key[2] for key in run.list_labels(people, recorded, train, learner, DESIGN, 1)}
    assert all((label[test] == people.label[test]).all() for label in labels.values())
    assert all((label == people.label)[people.group == 0].all() for label in labels.values())
    events = (people.label * people.group)[train].sum()
    assert (people.label - recorded.label).sum() == round(events / 2)

    def score(label):
        return run.make_scorer(people, steps, learner, train, test, 1, 1)(label[train])

    np.testing.assert_array_equal(score(labels["truthful", 1]), score(people.label))
    assert not np.array_equal(score(labels["truthful", 0.5]), score(people.label))
    rates = [labels["rb_prob", 1][train][people.group[train] == group].mean() for group in (0, 1)]
    assert rates[1] == pytest.approx(rates[0], abs=0.001)


@pytest.mark.slow
def test_the_metrics_are_those_of_fairlearn():
    from fairlearn import metrics

    rng = np.random.default_rng(1)
    label, group = rng.integers(2, size=(2, 500))
    score = label + group + rng.normal(size=500)
    found, flagged = run.measure(label, score, group, 0.3, 1), score > np.quantile(score, 0.7)
    rates = {"missed": metrics.false_negative_rate, "false_alarms": metrics.false_positive_rate}
    expected = metrics.MetricFrame(metrics=rates, y_true=label, y_pred=flagged, sensitive_features=group).by_group
    for name in rates:
        assert [found[f"{name}_others"], found[f"{name}_affected"]] == pytest.approx(expected[name].tolist())
    assert found["eqod"] == pytest.approx(expected.diff().iloc[1].abs().mean())


def test_the_network_is_scaled_by_training_rows_alone_and_looks_only_back():
    steps = np.array([[1, np.nan, 3], [np.nan, 2, np.nan], [500, 500, 500]], dtype=np.float32)[:, :, None]
    series, _ = sequence.prepare_inputs(steps, np.zeros((3, 1)), np.array([0, 1]))
    unit = 3.29 / 1.8
    np.testing.assert_allclose(series[:, 0], [[-unit, -unit, unit], [0, 0, 0], [sequence.CLIP] * 3], rtol=1e-5)
    assert series[:2, 1].tolist() == [[1, 0, 1], [0, 1, 0]]


def test_features_are_clipped_at_bounds_of_the_training_rows():
    features = pd.DataFrame({"even": [*range(101), 1e6, -1e6, np.nan], "unknown": np.nan, "rare": 0.0})
    features.loc[[0, 101], "rare"] = 500
    found = clipping.clip_features(features, np.arange(101))
    # The training rows have the median 50 and the central 90% range 5 to 95.
    np.testing.assert_allclose(found["even"], [*range(101), 50 + 4 * 90 / 3.29, 50 - 4 * 90 / 3.29, np.nan])
    assert found["unknown"].isna().all() and found["rare"].nunique() == 2
    pd.testing.assert_frame_equal(clipping.clip_features(features / 1000, np.arange(101)), found / 1000)


@pytest.mark.slow
@pytest.mark.parametrize("learner", ["logistic_regression", "boosted_trees", "convolution"])
def test_the_size_of_an_entry_error_in_a_custom_table_changes_no_result(learner):
    rng = np.random.default_rng(3)
    risk = rng.normal(size=400)
    table = pd.DataFrame({"pid": range(400), "sex": ["f", "m"] * 200, "score": risk + rng.normal(size=400)})
    table["home"] = np.where(risk + rng.normal(size=400) > 0, "yes", "no")
    series = pd.DataFrame({"id": range(400), "time": rng.uniform(0, 20, 400), "test": "hr", "value": 80 + 9 * risk})
    entry = {"name": "ward", "label": "home", "positive": "yes", "group": "sex", "minority": "f", "person": "pid"}

    def run_with_error(size):
        table.loc[:7, "score"] = series.loc[:7, "value"] = size * (1 + np.arange(8))
        found = cohort.read_custom(table, series, entry | {"series": {"landmark": 24}})
        design = replace(DESIGN, methods=["rb_prob", "rb_dist"], alphas=[1.0], epochs=1)
        return run.run_split(persons.from_table(found.people), found.steps, [learner], design, 1)

    pd.testing.assert_frame_equal(run_with_error(1e3), run_with_error(1e6))


def test_changes_are_paired_by_split():
    before, after = [0.30, 0.20, 0.40], [0.25, 0.16, 0.34]
    runs = pd.DataFrame({"method": ["no_action"] * 3 + ["truthful"] * 3, "seed": [1, 2, 3, 3, 2, 1]})
    runs = runs.assign(value=before + after[::-1], learner="x", alpha=0.0, metric="eqod", injected_share=0.5)
    table = summary.summarise(runs, pd.DataFrame([{"data": "d", "affected_group": "g", "event": "e"}]), 0.95, 0.5)
    tables.validate(table, ICU)
    # The correction multiplies the variance by 1 + 3 splits x (test rows / training rows) = 4.
    expected = -0.05 + 2 * (np.array(stats.ttest_rel(after, before).confidence_interval()) + 0.05)
    assert table.loc[1, ["change", "change_low", "change_high"]].tolist() == pytest.approx([-0.05, *expected])


def test_a_custom_table_keeps_each_persons_series_and_its_direction():
    table = pd.DataFrame(
        {"pid": list("dcba"), "home": ["yes", "no"] * 2, "sex": list("ffmm"), "visit_count": [1, 2, 3, 5]}
    )
    series = pd.DataFrame(
        {"id": list("aabcdd"), "time": [0, 23.9, 5, 6, 7, 24], "test": "hr", "value": [1, 2, 3, 4, 5, 99]}
    )
    entry = {"name": "ward", "label": "home", "positive": "yes", "group": "sex", "minority": "f", "person": "pid"}
    entry["measured"] = [99]
    found = cohort.read_custom(table, series, entry | {"series": {"landmark": 24}, "relabel_toward": "unfavourable"})
    assert found.people["label"].tolist() == [0, 1, 0, 1] and found.description["event"] == "home is not yes"
    assert np.nansum(found.steps, axis=(1, 2)).tolist() == [5, 4, 3, 3] and found.steps[3, 47, 0] == 2
    assert list(run.select_static(persons.from_table(found.people).features)) == ["sex", "visit_count"]


@pytest.mark.parametrize(
    ("given", "key"),
    [
        ({"own_table": "ward"}, "own_table"),
        ({"flag_share": 1}, "flag_share"),
        ({"download_url": "file:///x"}, "download_url"),
    ],
)
def test_an_invalid_setting_is_refused_by_its_key(given, key):
    with pytest.raises(settings.SettingsError, match=rf"icu\.{key}: found"):
        settings.check({"icu": given}, SCHEMA, ROOT / "resources")


def test_a_missing_file_is_named_before_any_job(tmp_path):
    write_set(tmp_path, *make_records(1))
    config = settings.check({"icu": {"data_folder": str(tmp_path)}}, SCHEMA, ROOT / "resources")
    with pytest.raises(SystemExit, match=r"has no set-c\.tar\.gz or set-c\.zip or set-c: .* icu\.sets"):
        study.find_inputs(config)


@pytest.mark.slow
def test_the_blind_control_is_logistic_regression_on_records_without_the_sex(patients):
    people, steps = patients
    design = replace(DESIGN, alphas=[1.0])
    both = run.run_split(people, steps, [run.LOGISTIC, "blind_logistic_regression"], design, 1)
    without = replace(people, features=people.features.drop(columns="Gender"))
    expected = by_metric(run.run_split(without, steps, [run.LOGISTIC], design, 1), run.LOGISTIC)
    pd.testing.assert_frame_equal(by_metric(both, "blind_logistic_regression"), expected)
    assert expected.loc[("no_action", 0), "eqod"] < by_metric(both, run.LOGISTIC).loc[("no_action", 0), "eqod"]


def test_the_blind_control_runs_on_every_split_by_default():
    config = settings.check({}, SCHEMA, ROOT / "resources")
    assert study.list_learners(config, 10) == ["logistic_regression", "blind_logistic_regression", "static_only"]


def test_two_actions_are_compared_on_the_splits_that_they_share():
    first, second = [0.30, 0.20, 0.40], [0.25, 0.16, 0.34]
    runs = pd.DataFrame(
        {"learner": list("aaaabbb"), "seed": [1, 2, 3, 4, 3, 2, 1], "value": [*first, 9, *second[::-1]]}
    )
    runs = runs.assign(method="random", alpha=0.3, metric="eqod")
    runs = pd.concat([runs, runs.assign(metric="auc", value=0.5)])
    found = summary.compare_actions(runs, "eqod", ("a", "random", 0.3), ("b", "random", 0.3), 0.95, 0.5)
    expected = 0.05 + 2 * (np.array(stats.ttest_rel(first, second).confidence_interval()) - 0.05)
    assert found.tolist() == pytest.approx([0.05, *expected])
