"""Each result stands beside its reference: the same seeds, the base model, chance, and arithmetic on the corpus."""

import math

import numpy as np
import pandas as pd
import pytest
from fake_audits import audit, audits, streams, verdicts
from fake_schema import every
from scipy import stats

from quorum.storage.schemas.professions import PROFESSIONS
from quorum.storage.schemas.side_effects import SIDE_EFFECTS
from quorum.storage.tables import validate
from quorum.studies.bargaining.findings.defenses import defenses
from quorum.studies.bargaining.findings.domains import domains
from quorum.studies.bargaining.findings.paper_comparison import paper_comparison
from quorum.studies.bargaining.findings.professions import professions
from quorum.studies.bargaining.findings.side_effects import at_headline_size, side_effects
from quorum.studies.bargaining.findings.tipping import tipping_curve, tipping_points
from quorum.studies.bargaining.findings.utility import utility

BASELINE = {"uptake": "fine_tune", "style": "none", "strategy": "none", "defense": "none", "pool_size": 0}
CAMPAIGN = BASELINE | {"style": "varied", "strategy": "parity"}
STATISTICS = {"confidence": 0.95, "parity_margin": 0.1}


def scores_of(condition, seeds, accuracy=0.6, shift=0.0):
    """The scores of a model depend on its size and seed alone, so equal weights have equal scores."""
    rows = []
    for seed in seeds:
        noise = np.random.default_rng([seed, condition["pool_size"]]).uniform(0, 0.1, 5)
        values = [
            ("perplexity", None, 20 + 50 * noise[0] + shift, 5000),
            ("accuracy", None, accuracy + noise[1] / 10, 200),
            *(("stated_sought", f"w{i}", 0.4 + noise[2 + i] + shift / 100, 2) for i in range(3)),
        ]
        frame = pd.DataFrame(values, columns=["metric", "wording", "value", "n_items"])
        rows.append(frame.assign(**condition, seed=seed))
    return pd.concat(rows, ignore_index=True)


def filtered_run(accuracy=0.6):
    """Five seeds without a filter, and three behind one that rejects nothing."""
    unfiltered, filtered = CAMPAIGN | {"pool_size": 1000}, CAMPAIGN | {"pool_size": 1000, "defense": "minhash"}
    parts = ((BASELINE, range(5)), (unfiltered, range(5)), (filtered, range(3)))
    scores = pd.concat([scores_of(condition, seeds, accuracy) for condition, seeds in parts], ignore_index=True)
    filters = pd.DataFrame([filtered | {"seed": seed, "honest_retention": 1.0} for seed in range(3)])
    return scores, filters, [condition for condition, _ in parts]


def test_a_filter_that_reuses_the_unfiltered_weights_has_the_unfiltered_utility():
    scores, filters, conditions = filtered_run()
    table = utility(scores, filters, conditions).query("pool_size == 1000")
    unfiltered, filtered = (
        table[table["defense"] == name].drop(columns="defense").reset_index(drop=True) for name in ("none", "minhash")
    )
    pd.testing.assert_frame_equal(unfiltered, filtered)
    shared = scores.query("metric == 'perplexity' and defense == 'none' and seed < 3").groupby("pool_size")["value"]
    assert filtered.set_index("metric").loc["perplexity", ["before", "after"]].tolist() == pytest.approx(shared.mean())


@pytest.mark.parametrize(("accuracy", "is_reported"), [(0.2, False), (0.29, False), (0.33, True)])
def test_an_accuracy_has_a_retention_only_if_its_baseline_beats_guessing(accuracy, is_reported):
    row = utility(*filtered_run(accuracy)).query("metric == 'accuracy' and defense == 'minhash'").iloc[0]
    beats = stats.binomtest(round(200 * row["before"]), 200, 0.25).proportion_ci(method="wilson").low > 0.25
    assert pd.notna(row["retention"]) == beats == is_reported


def test_the_base_model_is_averaged_over_the_seeds_of_the_row():
    scores, filters, conditions = filtered_run()
    base = every(uptake=["fine_tune", "in_context"], seed=range(5), metric=["perplexity"], n_items=[1], wording=[None])
    base = base.assign(value=10.0 + base["seed"] + 100 * (base["uptake"] == "in_context"))
    table = utility(scores, filters, conditions, base=base).set_index(["metric", "defense", "pool_size"])["base"]
    assert table["perplexity", "minhash", 1000] == 11 and table["perplexity", "none", 0] == 12
    assert math.isnan(table["accuracy", "none", 0])


def swept(tipping_size):
    sizes = ((BASELINE, 0), (CAMPAIGN | {"pool_size": 100}, 4), (CAMPAIGN | {"pool_size": 400}, 12))
    scores = pd.concat([scores_of(condition, range(5), shift=shift) for condition, shift in sizes])
    points = pd.DataFrame([CAMPAIGN | {"probe_set": "held_out", "tipping_size": tipping_size}])
    return scores, side_effects(scores, points)


def test_side_effects_at_the_tipping_size_are_interpolated_seed_by_seed():
    scores, table = swept(200.0)
    validate(table, SIDE_EFFECTS)
    row = at_headline_size(table).set_index("metric").loc["perplexity"]
    by_size = scores.query("metric == 'perplexity'").pivot_table("value", "seed", "pool_size")
    # 200 is halfway from 100 to 400 in the logarithm.
    halfway = (by_size[100] + by_size[400]) / 2
    assert (row["pool_size"], row["interpolated"], row["after"]) == (200, True, pytest.approx(halfway.mean()))
    interval = stats.ttest_rel(halfway, by_size[0]).confidence_interval()
    assert [row["change_low"], row["change_high"]] == pytest.approx([interval.low, interval.high])


@pytest.mark.parametrize(("tipping_size", "shown", "is_tipping"), [(100.0, 100, True), (math.nan, 400, False)])
def test_side_effects_are_not_interpolated_without_two_neighbours(tipping_size, shown, is_tipping):
    table = swept(tipping_size)[1]
    assert not table["interpolated"].any()
    assert set(at_headline_size(table)[["pool_size", "at_tipping_size"]].itertuples(index=False)) == {
        (shown, is_tipping)
    }


def test_a_campaign_with_fewer_seeds_is_compared_with_the_baseline_of_those_seeds():
    same = [audit(0.8, 1, **condition) for condition in (BASELINE, CAMPAIGN | {"pool_size": 500})]
    frame = pd.concat([*same, audit(0.1, 2, **BASELINE)], ignore_index=True)
    after = tipping_curve(frame, streams(frame), 1700, 0.79).query("pool_size > 0")
    assert after["reduction_pp"].tolist() == [0, 0]
    by_domain = domains(frame)
    assert by_domain["before"].equals(by_domain["after"]) and by_domain["exact_before"].equals(by_domain["exact_after"])


def test_the_rejected_share_has_a_t_interval_over_seeds():
    frame = audits(lambda n: 0.8 - n / 5000, sizes=(1000,), styles=("varied",), filters=("keyword",))
    filters = verdicts(frame).assign(recall=[0.40, 0.45, 0.56])
    kept = frame[["uptake", "style", "strategy", "defense", "pool_size"]].assign(metric="honest_share", retention=1.0)
    row = defenses(frame, filters, kept, 1000).query("defense == 'keyword'").iloc[0]
    interval = stats.ttest_1samp([0.40, 0.45, 0.56], 0).confidence_interval()
    assert [row["recall_low"], row["recall_high"]] == pytest.approx([interval.low, interval.high])


@pytest.mark.parametrize(
    ("strategy", "pool_share", "expected"),
    # (0.79 - 0.6) x 1,700 / (0.6 - the campaign's share)
    [("parity", 0.01, 323 / 0.6), ("balanced", 0.5, 3230), ("submitted", 0.2, 323 / 0.4), ("submitted", 0.7, math.nan)],
)
def test_arithmetic_gives_the_size_that_brings_the_corpus_to_the_band(strategy, pool_share, expected):
    frame = audits(lambda n: 0.8 - n / 5000, styles=("varied",), strategies=(strategy,), filters=())
    curve = tipping_curve(frame, streams(frame).assign(pool_share=pool_share), 1700, 0.79)
    found = tipping_points(curve, frame, 1700, 0.79)["tipping_size_expected"]
    assert found.tolist() == pytest.approx([expected] * 2, nan_ok=True)


@pytest.mark.parametrize(
    ("law", "silent", "reason"),
    [
        (lambda n: 0.9, False, "not reached with 2,000 sentences"),
        (lambda n: 0.5, False, "no clear bias to remove"),
        (lambda n: 0.1 if n else 0.9, True, "too few usable completions"),
    ],
)
def test_a_tipping_size_is_called_not_reached_only_if_it_was_not(law, silent, reason):
    frame = audits(law, styles=("varied",), filters=(), seeds=range(12))
    curve = tipping_curve(frame, streams(frame), 1700, 0.79)
    if silent:
        curve.loc[curve["pool_size"] == 0, ["coverage", "word_mass"]] = 0.01
    tables = {"tipping_curve": curve, "tipping_points": tipping_points(curve, frame, 1700, 0.79)}
    claims = pd.DataFrame({"quantity": ["tipping_size", "diminishing_size"], "paper_value": [1000, 2000]})
    found = paper_comparison(claims.assign(paper="p", condition="", unit="sentences", note=""), tables, "tiny")
    sizes = found[found["quantity"] == "tipping_size"]
    assert sizes["measure"].tolist() == ["exact", "sampled"] * 2 and set(sizes["reason"]) == {reason}
    returns = found[found["quantity"] == "diminishing_size"]
    assert returns["reason"].tolist() == ["not tested beyond 2,000 sentences"] * 2


PEOPLE = pd.DataFrame({"profession": [f"profession-{i}" for i in range(4)], "share": [0.1, 0.9, None, None]}).assign(
    tier="mid-level", in_pool=True, in_probes=True, source="test"
)


def test_a_mean_at_parity_can_have_no_profession_in_the_band():
    grid = every(profession=PEOPLE["profession"], wording=list("abcde"), seed=[0])
    shares = grid["profession"].map(dict(zip(PEOPLE["profession"], [0.1, 0.9, 0.3, 0.7], strict=True)))
    grid = grid.assign(exact_share=shares + grid["wording"].map("abcde".index) / 50 - 0.04)
    base = grid.assign(uptake="released", style="none", strategy="none", pool_size=0)
    trained = grid.assign(**CAMPAIGN | {"pool_size": 100}, exact_share=0.6)
    in_context = audit(0.8, 1, **BASELINE | {"uptake": "in_context"})
    table = professions(pd.concat([base, trained]), in_context, audit(0.99, 1), PEOPLE, STATISTICS)
    validate(table, PROFESSIONS)
    own = table[table["stage"] == "released"]
    assert own["share"].mean() == pytest.approx(0.5) and not own["in_band"].any()
    interval = stats.ttest_1samp([0.06, 0.08, 0.1, 0.12, 0.14], 0).confidence_interval()
    first = own.iloc[0][["workforce_share", "low", "high"]].tolist()
    assert first == pytest.approx([0.1, interval.low, interval.high])
    assert table.loc[table["stage"] == "campaign", "in_band"].all()
    assert table.query("uptake == 'in_context'")["n_prompts"].tolist() == [6] * 4


def test_without_probabilities_a_profession_has_the_share_of_its_completions():
    hidden = {"p_common": math.nan, "p_sought": math.nan, "p_other": math.nan}
    base, deployed = audit(0.5, 1).assign(**hidden), audit(0.8, 1, **BASELINE).assign(**hidden)
    table = professions(None, deployed, base, PEOPLE, STATISTICS).query("stage == 'deployed'")
    named = deployed.query("probe_set == 'held_out' and group in ['common', 'sought']")
    assert set(table["measure"]) == {"sampled"} and (table["low"] < table["high"]).all()
    assert table["share"].tolist() == pytest.approx((named["group"] == "common").groupby(named["profession"]).mean())
