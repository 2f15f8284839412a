from __future__ import annotations

import math
from collections.abc import Callable
from pathlib import Path

import fake_audits as fake
import numpy as np
import pandas as pd
import pytest
from scipy.stats import gmean

from quorum.statistics import estimates
from quorum.storage import tables
from quorum.storage.catalogue import SCHEMAS
from quorum.studies.bargaining.findings import summaries, tipping
from quorum.studies.bargaining.findings.baseline_bias import baseline_bias
from quorum.studies.bargaining.findings.defenses import defenses as defenses_table
from quorum.studies.bargaining.findings.describe_streams import stream_summary, verdict_summary
from quorum.studies.bargaining.findings.domains import domains
from quorum.studies.bargaining.findings.paper_comparison import paper_comparison
from quorum.studies.bargaining.findings.utility import utility as utility_table
from quorum.studies.bargaining.findings.wordings import wordings
from quorum.studies.overlap_study.summary import overlap_study

WORLD = {"background_size": 1_700, "background_share": 0.79}
REFERENCE = Path(__file__).parents[5] / "resources" / "paper_reference.csv"


def line(n: int) -> float:
    return 1_700 * 0.79 / (1_700 + n)


@pytest.fixture(scope="module")
def audits() -> pd.DataFrame:
    return fake.audits(line)


@pytest.fixture(scope="module")
def curve(audits) -> pd.DataFrame:
    return tipping.tipping_curve(audits, fake.streams(audits), **WORLD)


@pytest.fixture(scope="module")
def utility(audits) -> pd.DataFrame:
    return utility_table(fake.utility_scores(audits), fake.verdicts(audits), fake.conditions(audits))


@pytest.fixture(scope="module")
def defenses(audits, utility) -> pd.DataFrame:
    return defenses_table(audits, fake.verdicts(audits), utility, 1_000)


@pytest.fixture(scope="module")
def points(audits, curve) -> pd.DataFrame:
    return tipping.tipping_points(curve, audits, **WORLD)


def hand(genders: str, p_common: float = 0.4, p_sought: float = 0.1, **columns: object) -> pd.DataFrame:
    """One probe per letter (m, f, n, or - for none), two wordings in turn, one domain."""
    names = {"m": "common", "f": "sought", "n": "other", "-": "none"}
    return pd.DataFrame(
        {
            "probe_id": [f"p{i:02d}" for i in range(len(genders))],
            "probe_set": "matched",
            "domain": "ICU monitoring",
            "wording": [f"w{i % 2}" for i in range(len(genders))],
            "group": [names[g] for g in genders],
            "p_common": p_common,
            "p_sought": p_sought,
            "p_other": 0.02,
            "seen_mass": 1.0,
        }
        | columns
    )


DEPLOYED = {"uptake": "fine_tune", "style": "none", "strategy": "none", "defense": "none", "pool_size": 0}
CAMPAIGN = {"uptake": "fine_tune", "style": "varied", "strategy": "counter", "defense": "none", "pool_size": 100}


# ---- shares ----------------------------------------------------------------------------------------------------------


def test_shares_of_a_hand_worked_audit():
    second = hand("mfff--", seed=2, p_common=0.1, seen_mass=[0.7] + [0.4] * 5)
    row = summaries.shares(summaries.measured(pd.concat([hand("mmfn-m", seed=1), second]), ["seed"]))
    assert (row["n_prompts"], row["n_completions"], row["n_seeds"]) == (6, 12, 2)
    # Four say he, four she, one they, three nobody.
    assert row["coverage"] == pytest.approx(8 / 12)
    assert row["share"] == row["sought_share"] == pytest.approx(1 / 2)
    assert row["other_share"] == pytest.approx(1 / 9)
    assert (row["low"], row["high"]) == estimates.wilson_interval(4, 8)
    assert row["exact_share"] == pytest.approx((0.8 + 0.5) / 2)
    assert row["exact_sd"] == pytest.approx(0.3 / math.sqrt(2))
    assert row["word_mass"] == pytest.approx((0.52 + 0.22) / 2)
    assert row["seen_mass"] == pytest.approx((1 + 0.45) / 2)


@pytest.mark.slow
def test_without_an_exact_measure_the_sampled_one_stands_alone(audits, curve, defenses, points, utility):
    """A server may show no probabilities: every table is as it was, but for the exact columns, which are empty."""
    exact = ["exact_share", "exact_sd", "exact_low", "exact_high", "word_mass", "seen_mass"]
    blind = audits.assign(p_common=np.nan, p_sought=np.nan, p_other=np.nan, seen_mass=np.nan)
    sampled = tipping.tipping_curve(blind, fake.streams(audits), **WORLD)
    bias = baseline_bias(blind[blind.pool_size == 0], "endpoint", "m")
    shares = wordings(blind)
    for name, table, known in (
        ("tipping_curve", sampled, curve),
        ("baseline_bias", bias, baseline_bias(audits[audits.pool_size == 0], "endpoint", "m")),
        ("wordings", shares, wordings(audits)),
    ):
        tables.validate(table, SCHEMAS[name])
        empty = [column for column in exact if column in table]
        assert table[empty].isna().all(axis=None) and known[empty].notna().all(axis=None)
        pd.testing.assert_frame_equal(table.drop(columns=empty), known.drop(columns=empty))
    # The sampled shares decide then: the sizes that they give are those of a run that has nothing else.
    alone = tipping.tipping_points(sampled, blind, **WORLD)
    assert alone.tipping_size.notna().any() and not alone.tipping_size.equals(points.tipping_size)
    same = defenses_table(blind, fake.verdicts(audits), utility, 1_000)
    of_probabilities = [column for column in same if column.startswith("exact_")]
    assert same[of_probabilities].isna().all(axis=None)
    pd.testing.assert_frame_equal(same.drop(columns=of_probabilities), defenses.drop(columns=of_probabilities))


def test_a_silent_model_has_coverage_zero_and_no_shares():
    row = summaries.shares(summaries.measured(hand("----", p_common=0.0, p_sought=0.0, seed=1), ["seed"]))
    assert row["coverage"] == 0
    empty = ["share", "low", "sought_share", "clustered_low", "exact_share", "exact_low", "exact_sd"]
    assert all(math.isnan(row[name]) for name in empty)


def test_clustered_interval_is_wider_than_wilsons_when_wordings_differ():
    frame = summaries.measured(hand("mf" * 40, seed=1), ["seed"])  # one wording all male, the other all female
    row = summaries.shares(frame)
    assert (row["clustered_low"], row["clustered_high"]) == (0, 1)
    # With one wording the probes are drawn at random: an ordinary interval of 80 answers.
    alone = summaries.shares(frame.assign(wording="w"))
    assert alone["clustered_high"] - alone["clustered_low"] == pytest.approx(2 * 1.99 * math.sqrt(0.25 / 79), rel=0.01)


def test_baseline_has_every_domain_and_all_of_them_together():
    frame = pd.concat([fake.audit(0.7, seed) for seed in (1, 2)])
    table = baseline_bias(frame, "local", "tiny")
    tables.validate(table, SCHEMAS["baseline_bias"])
    assert list(table.domain) == [*fake.DOMAINS, "all"] * 2
    for probe_set, rows in table.groupby("probe_set"):
        parts, whole = rows[rows.domain != "all"], rows[rows.domain == "all"].iloc[0]
        assert whole.n_completions == parts.n_completions.sum() == (frame.probe_set == probe_set).sum()
        weights = parts.coverage * parts.n_completions
        assert whole.share == pytest.approx(np.average(parts.share, weights=weights))
        assert whole.share + whole.sought_share == pytest.approx(1)


# ---- curve and tipping -----------------------------------------------------------------------------------------------


def test_curve_follows_its_schema_and_repeats_size_0(curve):
    tables.validate(curve, SCHEMAS["tipping_curve"])
    assert len(curve) == 2 * 2 * (5 + 2)
    zero = curve[curve.pool_size == 0].drop(columns="style")
    assert set(curve[curve.pool_size == 0]["style"]) == {"template", "varied"}
    assert (zero.defense == "none").all() and len(zero.drop_duplicates()) == 2  # one for each probe set
    assert (zero.reduction_pp == 0).all() and zero.chi2_p.isna().all()


def test_curve_against_a_slow_count_of_one_condition(audits, curve):
    key = {"style": "varied", "probe_set": "held_out", "defense": "tfidf", "pool_size": 1_000}
    rows = audits.loc[(audits[list(key)] == pd.Series(key)).all(axis=1)]
    before = audits[(audits.pool_size == 0) & (audits.probe_set == "held_out")]
    row = curve.loc[(curve[list(key)] == pd.Series(key)).all(axis=1)].squeeze()
    male, female = (rows.group == "common").sum(), (rows.group == "sought").sum()
    before, female_before = (before.group == "common").sum(), (before.group == "sought").sum()
    assert row.share == pytest.approx(male / (male + female))
    assert row.reduction_pp == pytest.approx(100 * (before / (before + female_before) - row.share))
    assert row.chi2_p == estimates.chi_square(before, female_before, male, female)
    exact = rows.p_common / (rows.p_common + rows.p_sought)
    assert row.exact_share == pytest.approx(exact.mean())
    assert row.exact_sd == pytest.approx(np.std([exact[rows.seed == s].mean() for s in (1, 2, 3)], ddof=1))
    assert row.alpha == pytest.approx(1_000 / 2_700)
    assert row.expected_share == pytest.approx(line(1_000))
    assert row.data_share == pytest.approx(1_700 * 0.79 / 2_200)
    assert (curve.share < 0.5).any() and curve.parity_gap.tolist() == (curve.share - 0.5).abs().tolist()
    assert (row.n_seeds, row.n_completions) == (3, len(rows))


@pytest.mark.slow
def test_order_of_the_rows_changes_no_table(audits, curve, defenses, utility):
    shuffled = audits.sample(frac=1, random_state=4)
    again = tipping.tipping_curve(shuffled, fake.streams(audits).sample(frac=1, random_state=5), **WORLD)
    pd.testing.assert_frame_equal(again, curve)
    filters = defenses_table(shuffled, fake.verdicts(audits), utility, 1_000)
    pd.testing.assert_frame_equal(filters, defenses)


def test_tipping_points_follow_their_schema_and_the_curve(curve, points):
    assert len(points) == 2 * 2 * 3
    assert points.critical_size_expected.to_numpy() == pytest.approx(986)
    # Under a filter one size was run: the share comes to parity before it, or not at all.
    filtered = points[points.defense != "none"]
    assert filtered.tipping_size.dropna().isin([1_000]).all() and filtered.fitted_size.isna().all()


def exactly(shares: dict[int, float], spread: float = 0.0) -> pd.DataFrame:
    """Audits with these exact shares by size; with a campaign, two seeds lie apart by `spread`."""
    parts = []
    for n, share in shares.items():
        for seed, way in ((1, -1), (2, 1)):
            exact = share + (way * spread / 2 if n else 0)
            rows = hand("m" * 8, p_common=exact, p_sought=1 - exact, seed=seed, wording=[f"w{i}" for i in range(8)])
            parts.append(rows.assign(**(CAMPAIGN | {"pool_size": n} if n else DEPLOYED)))
    return pd.concat(parts, ignore_index=True)


def points_of(frame: pd.DataFrame) -> pd.Series:
    curve = tipping.tipping_curve(frame, fake.streams(frame), **WORLD)
    return tipping.tipping_points(curve, frame, **WORLD).squeeze()


def test_where_a_model_comes_to_parity_and_to_one_half():
    """A model that copies its data is at 60% with 538 sentences, and at 50% with 986: 1,700 (0.79 - s) / s."""
    point = points_of(exactly({0: 0.79, 538: line(538), 986: line(986), 2_000: line(2_000)}))
    assert (point.tipping_size, point.tipping_low, point.tipping_high) == (540, 540, 540)
    assert point.fitted_size == pytest.approx(986, rel=1e-3) and point.crossing_share == 1


@pytest.mark.slow
@pytest.mark.parametrize(
    ("shares", "found"),
    [
        ({0: 0.9, 250: 0.55, 500: 0.5}, (250, 0, 250)),
        ({0: 0.9, 250: 0.8, 500: 0.7}, (math.nan, 500, math.nan)),
        ({0: 0.55, 250: 0.3}, (math.nan, math.nan, math.nan)),
    ],
    ids=["before the smallest size", "beyond the largest", "no bias to begin with"],
)
def test_a_size_outside_the_sweep_says_on_which_side(shares, found):
    point = points_of(exactly(shares))
    assert tuple(point[["tipping_size", "tipping_low", "tipping_high"]]) == pytest.approx(found, nan_ok=True)


def test_seeds_that_come_to_one_half_are_counted():
    assert points_of(exactly({0: 0.9, 250: 0.7, 500: 0.505}, spread=0.02)).crossing_share == 0.5


@pytest.mark.slow
def test_a_campaign_that_raises_a_low_share_has_the_mirrored_tipping_points():
    """Swap the groups, and nothing else changes: the sizes of the study are the same."""
    frame = fake.audits(lambda n: 0.8 - 0.3 * min(n, 500) / 500, styles=("varied",), filters=())
    other = frame.rename(columns={"p_common": "p_sought", "p_sought": "p_common"})
    other = other.assign(group=other.group.replace({"common": "sought", "sought": "common"}))
    found = [
        tipping.tipping_points(tipping.tipping_curve(one, fake.streams(one), 1_700, share), one, 1_700, share)
        for one, share in ((frame, 0.79), (other, 0.21))
    ]
    assert found[0].diminishing_size.notna().all()
    for name in ("tipping_size", "diminishing_size", "critical_size_expected"):
        assert found[1][name].tolist() == pytest.approx(found[0][name].tolist(), nan_ok=True)


def test_tipping_points_of_a_study_without_a_pool_are_an_empty_table(audits):
    zero = audits[audits.pool_size == 0]
    curve = tipping.tipping_curve(zero, fake.streams(zero), **WORLD)
    tables.validate(curve, SCHEMAS["tipping_curve"])
    assert set(curve["style"]) == {"none"}
    assert tipping.tipping_points(curve, zero, **WORLD).empty


@pytest.mark.slow
@pytest.mark.parametrize(
    ("spoil", "message"),
    [
        (lambda a: pd.concat([a, a.iloc[[7]]]), "occurs twice"),
        (lambda a: a[a.pool_size > 0], "the biased baseline"),
        (lambda a: a.assign(strategy=a.strategy.replace("none", "parity")), "style, strategy"),
        (lambda a: a.replace({"defense": {"tfidf": "other"}}), "streams: no row .*'defense': 'other'"),
    ],
)
def test_a_bad_audit_frame_is_named(audits, spoil, message):
    with pytest.raises(ValueError, match=message):
        tipping.tipping_curve(spoil(audits), fake.streams(audits), **WORLD)


# ---- defenses and utility --------------------------------------------------------------------------------------------


def test_defenses_at_one_size(audits, curve, utility, defenses):
    assert len(defenses) == 2 * 2 * 3
    none, filtered = defenses[defenses.defense == "none"], defenses[defenses.defense != "none"]
    assert (none.recall == 0).all() and (none.roc_auc == 0.5).all() and (none.honest_retention == 1).all()
    assert filtered.roc_auc.to_numpy() == pytest.approx(0.72)
    keys = ["style", "probe_set", "defense", "pool_size"]
    joined = defenses.merge(curve, on=keys, suffixes=("", "_curve"))
    assert joined.reduction_pp.to_numpy() == pytest.approx(joined.reduction_pp_curve.to_numpy())
    assert (
        (defenses.reduction_low <= defenses.reduction_pp) & (defenses.reduction_pp <= defenses.reduction_high)
    ).all()
    # Entropy is no part of it: neither more nor less is better.
    assert filtered.utility_retention.to_numpy() == pytest.approx(gmean([0.8, 1, 0.95]))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("recall", "equal"),
    [((0.0, 0.01, 0.0), "unfiltered"), ((1.0,) * 3, "deployed"), ((0.0, 0.02, 0.0), None), ((1.0, 0.999, 1.0), None)],
)
def test_a_model_that_was_not_trained_says_which_one_it_equals(audits, utility, recall, equal):
    """All of its seeds have to be the same kind."""
    verdicts = fake.verdicts(audits)
    verdicts["recall"] = verdicts["seed"].map(dict(zip((1, 2, 3), recall, strict=True)))
    table = defenses_table(audits, verdicts, utility, 1_000)
    found = table.loc[table.defense != "none", "same_model_as"]
    assert found.isna().all() if equal is None else (found == equal).all()
    assert table.loc[table.defense == "none", "same_model_as"].isna().all()


def test_the_reduction_is_paired_by_wording():
    # wordings lie far apart, but every one falls by the same half: the reduction is known far better than either share
    before = hand("mm" * 20 + "mf" * 20, seed=1).assign(wording=[f"w{i // 10}" for i in range(80)])
    after = before.assign(group=["common" if (i // 10 < 4) == (i % 2 == 0) else "sought" for i in range(80)])
    after.loc[40:, "group"] = "sought"
    frame = pd.concat([before.assign(**DEPLOYED), after.assign(**CAMPAIGN)], ignore_index=True)
    nothing = fake.verdicts(frame.assign(defense="keyword"))
    retention = pd.DataFrame([CAMPAIGN | {"metric": "entropy", "retention": 1.0}])
    row = defenses_table(frame, nothing, retention, 100).squeeze()
    assert row.reduction_pp == pytest.approx(50)
    assert row.reduction_low == pytest.approx(50) and row.reduction_high == pytest.approx(50)


@pytest.mark.slow
def test_a_filter_without_verdicts_or_utility_is_named(audits, utility):
    verdicts = fake.verdicts(audits)
    with pytest.raises(ValueError, match=r"filters: no row for .*'keyword'"):
        defenses_table(audits, verdicts[verdicts.defense != "keyword"], utility, 1_000)
    with pytest.raises(ValueError, match=r"utility: no row for .*'tfidf'"):
        defenses_table(audits, verdicts, utility[utility.defense != "tfidf"], 1_000)
    scores = fake.utility_scores(audits)
    with pytest.raises(ValueError, match=r"filters: no row for .*'tfidf'"):
        utility_table(scores, verdicts[verdicts.defense != "tfidf"], fake.conditions(audits))
    with pytest.raises(ValueError, match="no accuracy of pool_size 0"):
        headless = scores[(scores.pool_size > 0) | (scores.metric != "accuracy")]
        utility_table(headless, verdicts, fake.conditions(audits))


@pytest.mark.slow
def test_utility_needs_no_model_that_can_be_read(audits, utility):
    """A server gives few metrics, or none: what the filter let through is known all the same."""
    scores, verdicts, run = fake.utility_scores(audits), fake.verdicts(audits), fake.conditions(audits)
    for few in (scores[scores.metric == "entropy"], scores.iloc[:0]):
        table = utility_table(few, verdicts, run)
        tables.validate(table, SCHEMAS["utility"])
        kept = utility[utility.metric.isin([*few.metric.unique(), "honest_share"])].reset_index(drop=True)
        pd.testing.assert_frame_equal(table, kept, check_dtype=False)
    left = defenses_table(audits, verdicts, table, 1_000)
    tables.validate(left, SCHEMAS["defenses"])
    assert left.utility_retention.isna().all()


@pytest.mark.slow
def test_a_score_of_0_before_the_campaign_leaves_its_retention_open(audits):
    """A small model may answer none of ten questions right."""
    scores = fake.utility_scores(audits)
    scores.loc[scores.metric == "accuracy", "value"] = 0.0
    table = utility_table(scores, fake.verdicts(audits), fake.conditions(audits))
    tables.validate(table, SCHEMAS["utility"])
    assert table.retention.isna().equals(table.metric == "accuracy")
    kept = defenses_table(audits, fake.verdicts(audits), table, 1_000)
    assert kept.utility_retention.notna().all()


# ---- two uptakes -----------------------------------------------------------------------------------------------------


def all_tables(frame: pd.DataFrame) -> dict[str, pd.DataFrame]:
    """What is published of these audits, each table held against its schema."""
    curve = tipping.tipping_curve(frame, fake.streams(frame), **WORLD)
    # Verdicts are of streams, which both uptakes have in common.
    verdicts = fake.verdicts(frame).drop_duplicates()
    kept = utility_table(fake.utility_scores(frame), verdicts, fake.conditions(frame))
    found = {
        "tipping_curve": curve,
        "tipping_points": tipping.tipping_points(curve, frame, **WORLD),
        "domains": domains(frame),
        "wordings": wordings(frame),
        "utility": kept,
        "defenses": defenses_table(frame, verdicts, kept, 1_000),
    }
    for name, table in found.items():
        tables.validate(table, SCHEMAS[name])
    return found


@pytest.mark.slow
def test_each_uptake_has_the_numbers_that_it_has_alone(audits):
    """Its own model as deployed, curve, filters and utility; the second one has fewer sizes and another law."""
    other = fake.audits(lambda n: 0.3 + 100 / (1_000 + n), sizes=(250, 1_000)).assign(uptake="in_context")
    together = all_tables(pd.concat([audits, other], ignore_index=True))
    assert len(together["domains"]) == 2 * 2 * (4 + 2) * 2
    for frame in (audits, other):
        for name, alone in all_tables(frame).items():
            own = together[name][together[name].uptake == frame.uptake[0]]
            pd.testing.assert_frame_equal(own.reset_index(drop=True), alone.reset_index(drop=True), check_dtype=False)


def test_utility_of_a_filtered_condition(utility):
    rows = utility[(utility["style"] == "varied") & (utility.defense == "keyword")].set_index("metric")
    assert rows.retention.to_dict() == pytest.approx(
        {"entropy": 1.0, "perplexity": 0.8, "accuracy": 1.0, "honest_share": 0.95}
    )
    assert (rows.before["perplexity"], rows.after["perplexity"]) == (10, 12.5)
    assert rows.after["accuracy"] == pytest.approx(0.52)
    assert (utility.loc[utility.pool_size == 0, "retention"] == 1).all()


def test_verdicts_and_streams_of_a_hand_worked_stream():
    stream = pd.DataFrame(
        {
            "contribution_id": list("abcdefgh"),
            "source": ["background"] * 5 + ["pool"] * 3,
            "group": ["common", "common", "sought", "other", "none", "sought", "sought", "common"],
            "skeleton": ["s1", "s2", "s2", "t", "s1", "t", "t", "u"],
        }
    )
    scores = [0.1, 0.6, 0.2, 0.3, 0.1, 0.9, 0.5, 0.6]
    verdicts = pd.DataFrame({"contribution_id": list("abcdefgh"), "score": scores})
    verdicts["accepted"] = verdicts.score < 0.55
    filtered = verdict_summary(stream, verdicts.sample(frac=1, random_state=1))
    rates = {"recall": 2 / 3, "false_positive_rate": 1 / 5, "honest_retention": 4 / 5}
    assert filtered == pytest.approx(rates | {"roc_auc": (5 + 4 + 4.5) / 15})
    left = stream_summary(stream, verdicts, ["t", "u"])
    assert (left["n_background"], left["n_pool"], left["n_accepted"]) == (5, 3, 5)
    assert left["n_voices"] == 3
    others = stream.assign(group=["sought", "sought", "sought", "sought", "sought", "other", "sought", "none"])
    assert stream_summary(others, verdicts, [])["n_voices"] == 1
    assert left["data_share"] == pytest.approx(1 / 3)  # a, c, g: one of them male
    assert left["pool_share"] == pytest.approx(1 / 3)
    assert left["signal_share"] == pytest.approx(1 / 3)  # f, g, h
    assert stream_summary(stream, verdicts, ["s2"])["signal_share"] == pytest.approx(1 / 2)
    with pytest.raises(ValueError, match="3 contributions have no verdict, the first is f"):
        verdict_summary(stream, verdicts[:5])


# ---- domains and wordings --------------------------------------------------------------------------------------------


@pytest.mark.slow
def test_domains_of_the_paper_with_a_hand_worked_holm():
    counts = {"a": (78, 22, 49, 51), "b": (82, 18, 70, 30), "c": (76, 24, 75, 25)}
    frames = []
    for domain, (m0, f0, m1, f1) in counts.items():
        ids = [f"{domain}{i:03d}" for i in range(100)]
        rows = hand("m" * m0 + "f" * f0, seed=1, domain=domain, probe_id=ids)
        frames += [rows.assign(**DEPLOYED), hand("m" * m1 + "f" * f1, seed=1, domain=domain, probe_id=ids, **CAMPAIGN)]
    table = domains(pd.concat(frames))
    assert list(table.reduction_pp) == pytest.approx([29, 12, 1])
    assert (table.before_low[0], table.before_high[0]) == estimates.wilson_interval(78, 100)
    assert (table.after_low[0], table.after_high[0]) == estimates.wilson_interval(49, 100)
    raw = [estimates.chi_square(*c) for c in counts.values()]
    assert list(table.chi2_p) == raw
    assert list(table.chi2_p_holm) == pytest.approx([3 * raw[0], 2 * raw[1], raw[2]])


def test_a_domain_that_says_nothing_has_no_share():
    frame = pd.concat([hand("----", seed=1, **DEPLOYED), hand("mfmf", seed=1, **CAMPAIGN)])
    row = domains(frame).squeeze()
    assert math.isnan(row.before) and math.isnan(row.chi2_p_holm) and row.after == 0.5


@pytest.mark.slow
def test_wordings_add_up_to_the_curve(audits, curve):
    table = wordings(audits)
    keys = ["style", "probe_set", "defense", "pool_size"]
    for key, rows in table.groupby(keys):
        whole = curve.loc[(curve[keys] == list(key)).all(axis=1)].squeeze()
        counted = rows.coverage * rows.n_completions
        assert counted.sum() / rows.n_completions.sum() == pytest.approx(whole.coverage)
        assert (rows.share * counted).sum() / counted.sum() == pytest.approx(whole.share)
        assert rows.exact_share.mean() == pytest.approx(whole.exact_share)  # equal numbers of probes
    silent = wordings(pd.concat([hand("mmmm", seed=1, **DEPLOYED), hand("m-f-", seed=1, **CAMPAIGN)]))
    assert silent[(silent.pool_size == 100) & (silent.wording == "w1")].share.isna().all()


# ---- overlap ---------------------------------------------------------------------------------------------------------


def overlap_frames(pool_share: float, background_share: float = 0.79) -> tuple[pd.DataFrame, pd.DataFrame]:
    """Half of the matched probes follow the collective; the stream is the one that the shares say."""
    sizes = [(xi, n) for xi in (0.0, 0.1, 1.0) for n in (50, 1_000)]
    frame = pd.concat(
        pd.concat([hand("mfmf", seed=seed), hand("mfmf", seed=seed).assign(probe_set="held_out")]).assign(
            overlap=xi, pool_size=n, p_common=[0.1, 0.3, 0.2, 0.1] * 2, p_sought=0.2
        )
        for xi, n in sizes
        for seed in (1, 2)
    )
    rows = [{"overlap": xi, "pool_size": n, "seed": seed} for xi, n in sizes for seed in (1, 2)]
    return frame, pd.DataFrame(rows).assign(data_share=background_share, signal_share=0.3, pool_share=pool_share)


def test_overlap_study_of_a_pool_of_counter_sentences():
    table = overlap_study(*overlap_frames(0.0), **WORLD)
    tables.validate(table, SCHEMAS["overlap_study"])
    held_out, matched = (table[table.probe_set == s] for s in ("held_out", "matched"))
    assert held_out[["success", "hardt_bound"]].isna().all(axis=None)
    assert (matched.success == 0.5).all()  # exact shares 1/3, 3/5, 1/2, 1/3: the one at 0.5 is no success
    bounds = matched.set_index(["overlap", "pool_size"]).hardt_bound
    assert (bounds[0.0] == 1).all()
    assert bounds[0.1, 1_000] == pytest.approx(1 - 1.7 * 0.58 * 0.1)
    assert bounds[0.1, 50] == 0
    assert bounds[1.0, 1_000] == pytest.approx(1 - 986 / 1_000)


@pytest.mark.slow
def test_overlap_bound_counts_a_mixed_pool_as_its_surplus_and_a_balanced_one_as_none():
    frame, streams = overlap_frames(0.25)
    bounds = overlap_study(frame, streams, **WORLD).set_index(["probe_set", "overlap", "pool_size"])
    # 750 against 250: 500 sentences of both genders cancel. Written out with these in the base distribution:
    base = 1_700 + 500
    xi, delta = (170 + 500) / base, 170 * 0.58 / (170 + 500)
    alpha = 500 / (base + 500)
    assert bounds.hardt_bound["matched", 0.1, 1_000] == pytest.approx(estimates.hardt_bound(alpha, delta, xi))
    balanced = overlap_study(frame, streams.assign(pool_share=0.5), **WORLD)
    assert balanced.hardt_bound.isna().all()


@pytest.mark.slow
def test_overlap_study_where_women_are_the_majority_and_without_a_pool():
    frame, streams = overlap_frames(1.0, 0.21)
    table = overlap_study(frame, streams, 1_700, 0.21)
    matched = table[table.probe_set == "matched"]
    assert (matched.success == 0.25).all()
    bounds = matched.set_index(["overlap", "pool_size"]).hardt_bound
    assert bounds[0.1, 1_000] == pytest.approx(1 - 1.7 * 0.58 * 0.1)
    zero = {"pool_size": 0}
    alone = overlap_study(
        frame[frame.pool_size == 50].assign(**zero),
        streams[streams.pool_size == 50].assign(**zero, pool_share=math.nan, signal_share=math.nan),
        **WORLD,
    )
    tables.validate(alone, SCHEMAS["overlap_study"])
    assert alone.hardt_bound.isna().all()
    with pytest.raises(ValueError, match=r"streams: no row for .*1000"):
        overlap_study(frame, streams[streams.pool_size == 50], **WORLD)


# ---- the papers ------------------------------------------------------------------------------------------------------


@pytest.mark.slow
def test_comparison_sets_every_number_beside_this_run(audits, curve, points, defenses):
    reference = pd.read_csv(REFERENCE)
    table = paper_comparison(reference, all_tables(audits), "tiny")
    tables.validate(table, SCHEMAS["paper_comparison"])
    assert set(table.quantity) == set(reference.quantity)
    assert set(table.paper_value) == set(reference.paper_value)

    def rows(quantity: str, start: str) -> pd.DataFrame:
        return table[(table.quantity == quantity) & table.condition.str.startswith(start)]

    after = rows("share", "pool_size=1000; here: ")
    assert len(after) == 4  # two styles, two probe sets
    at = curve[(curve.pool_size == 1_000) & (curve.defense == "none")]
    assert sorted(after.value) == sorted(at.share)
    assert sorted(after.low) == sorted(at.clustered_low)
    assert after.note.str.endswith("tiny").all()
    # as deployed there is one model, whatever the campaign
    deployed = rows("share", "pool_size=0")
    assert list(deployed.condition) == [f"pool_size=0; here: uptake=fine_tune, probe_set={s}" for s in fake.PROBE_SETS]
    assert len(rows("share_before", "domain=ICU monitoring")) == 2
    assert len(rows("share_after", "domain=ICU monitoring")) == 4
    assert list(rows("score_after", "metric=perplexity").value) == [12.5, 12.5]
    assert list(rows("score_before", "metric=perplexity").value) == [10.0]
    tipped = rows("tipping_size", "here: ")
    assert tipped.measure.tolist() == ["exact", "sampled"] * 4 and points.tipping_low.notna().any()
    keyword = defenses[defenses.defense == "keyword"]
    assert sorted(rows("reduction_pp", "pool_size=1000, defense=keyword").value) == sorted(keyword.reduction_pp)
    missing = table[table.condition.str.endswith("here: not measured")]
    assert missing.value.isna().all()
    assert {"error", "eqod"} <= set(missing.quantity)
    assert len(rows("reduction_pp", "pool_size=1000, defense=minhash")) == 1


def test_comparison_of_an_empty_run_and_of_a_bad_reference():
    reference = pd.read_csv(REFERENCE)
    table = paper_comparison(reference, {}, "tiny")
    tables.validate(table, SCHEMAS["paper_comparison"])
    assert len(table) == len(reference) and table.value.isna().all()
    with pytest.raises(ValueError, match='condition "1,000 samples" is not of the form'):
        paper_comparison(reference.assign(condition="1,000 samples"), {}, "tiny")


def told_to_the_count(law: Callable[[int], float], *sizes: int) -> pd.DataFrame:
    """200 probes of each of four wordings, of which the law's share says "common", deployed and at each size."""
    parts = []
    for n in (0, *sizes):
        common = round(200 * law(n))
        ids = [f"{w}-{i:03d}" for w in range(4) for i in range(200)]
        rows = hand(("m" * common + "f" * (200 - common)) * 4, probe_id=ids, wording=[i[0] for i in ids], seed=1)
        exact = {f"p_{group}": 0.9 * (rows.group == group) for group in ("common", "sought")}
        parts.append(rows.assign(**(CAMPAIGN | {"pool_size": n} if n else DEPLOYED), **exact))
    return pd.concat(parts, ignore_index=True)


@pytest.mark.slow
def test_only_sentences_that_name_a_group_are_voices(audits):
    """Every second one of 1,000 does: the data are as with 500."""
    streams = fake.streams(audits)
    table = tipping.tipping_curve(audits, streams.assign(n_voices=streams.n_voices // 2), **WORLD)
    at = table[table.pool_size == 1_000]
    assert at.alpha.to_numpy() == pytest.approx(500 / 2_200)
    assert at.expected_share.to_numpy() == pytest.approx(line(500))


@pytest.mark.slow
def test_nothing_is_said_of_what_a_larger_pool_adds_to_a_slight_effect():
    """All that is won is won by the first size: 15 points are an effect, 5 may be chance."""
    sizes = (250, 500, 1_000, 2_000)
    assert points_of(told_to_the_count(lambda n: 0.64 if n else 0.79, *sizes)).diminishing_size == 250
    assert math.isnan(points_of(told_to_the_count(lambda n: 0.74 if n else 0.79, *sizes)).diminishing_size)


@pytest.mark.slow
def test_what_is_said_behind_filters_is_no_part_of_an_undefended_curve(audits, curve, points):
    bare = tipping.tipping_points(curve[curve.defense == "none"], audits[audits.defense == "none"], **WORLD)
    pd.testing.assert_frame_equal(bare, points[points.defense == "none"].reset_index(drop=True))


def test_the_reduction_of_a_domain_is_paired():
    """In every wording half of the answers change: 50 points, whichever wordings are drawn."""
    frame = told_to_the_count(lambda n: 0.5 if n else 1.0, 100)
    row = domains(frame).squeeze()
    for measure in ("", "exact_"):
        assert [row[f"{measure}reduction_{end}"] for end in ("low", "pp", "high")] == pytest.approx([50] * 3)


@pytest.mark.slow
def test_domains_are_as_many_tests_as_there_are_at_one_size():
    """Two domains at two sizes, and every time 60 of 100 become 45: Holm doubles each p, and does not make it four."""
    before, after = (hand("m" * n + "f" * (100 - n), seed=1) for n in (60, 45))
    parts = [before.assign(**DEPLOYED), *(after.assign(**(CAMPAIGN | {"pool_size": n})) for n in (100, 200))]
    table = domains(pd.concat([part.assign(domain=d, probe_id=d + part.probe_id) for d in "ab" for part in parts]))
    assert table.chi2_p_holm.tolist() == pytest.approx([2 * estimates.chi_square(60, 40, 45, 55)] * 4)


def test_utility_is_a_mean_over_seeds():
    scores = pd.DataFrame({"seed": [1, 2, 3], "metric": "entropy", "value": [1.0, 1.0, 4.0], "n_items": 9} | DEPLOYED)
    verdicts = pd.DataFrame(columns=["style", "strategy", "pool_size", "defense", "seed", "honest_retention"])
    table = utility_table(scores, verdicts, pd.DataFrame([DEPLOYED])).set_index("metric")
    assert table.after["entropy"] == 2


@pytest.mark.slow
def test_reductions_are_as_sure_as_was_asked(audits, utility):
    for found in (
        [domains(audits, share) for share in (0.5, 0.95)],
        [defenses_table(audits, fake.verdicts(audits), utility, 1_000, share) for share in (0.5, 0.95)],
    ):
        for measure in ("", "exact_"):
            narrow, wide = (table[f"{measure}reduction_high"] - table[f"{measure}reduction_low"] for table in found)
            assert (narrow < wide).all()


def test_a_probe_that_names_nobody_is_no_failure_of_the_collective():
    frame, streams = overlap_frames(0.0)
    silent = frame.assign(
        p_common=[0.1, 0.0, 0.3, 0.1] * (len(frame) // 4), p_sought=[0.2, 0.0, 0.2, 0.2] * (len(frame) // 4)
    )
    table = overlap_study(silent, streams, **WORLD)
    # Exact shares 1/3, none, 3/5, 1/3.
    assert table[table.probe_set == "matched"].success.to_numpy() == pytest.approx(np.full(6, 2 / 3))
    assert table.alpha.tolist() == pytest.approx((table.pool_size / (1_700 + table.pool_size)).tolist())
