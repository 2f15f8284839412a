"""The planner: its arithmetic against closed forms and slow searches, its laws, and what it says in words."""

from __future__ import annotations

import math
import re

import numpy as np
import pandas as pd
import pytest
from fake_filters import filter_tables
from hypothesis import assume, given
from hypothesis import strategies as st
from planner_cases import AT_2000, EARLY, FLAT, POINT, SWEPT, curve, half_passes

from quorum import planner
from quorum.planner import needs
from quorum.planner.needs import Filter, Range, Scenario
from quorum.statistics import estimates
from quorum.storage import tables
from quorum.storage.catalogue import SCHEMAS


def scenario(**changes: object) -> Scenario:
    return Scenario(**({"name": "ward", "baseline_share": 0.79, "background_size": 1700, "group_size": 100} | changes))


def passing(*shares: float, sizes: tuple[int, ...] = (100, 1000)) -> Filter:
    return Filter(sizes, tuple(needs.exactly(share) for share in shares), 3)


def two_digits(number: float) -> float:
    return float(f"{number:.1e}")


shares = st.floats(0.5, 1, exclude_min=True)
sizes = st.integers(1, 100_000)


def test_a_planned_campaign_is_as_the_study_where_it_leaves_something_open():
    study = {"baseline_share": 0.79, "background_size": 1700, "group_size": 200, "sentences_per_agent": 10}
    entry = {"name": "ward", "group_size": 7, "baseline_share": None, "baseline_completions": None}
    assert needs.scenarios([entry], study) == [Scenario("ward", 0.79, 1700, group_size=7)]


def test_who_wrote_a_pool_is_counted():
    pool = pd.DataFrame({"agent": ["ann", "bo", "ann", "ann", "bo", "cy", "cy", "ann"]})
    assert needs.authors(pool) == {"group_size": 3, "sentences_per_agent": 8 / 3}


# ---- what must arrive ------------------------------------------------------------------------------------------------


@given(st.floats(0.05, 0.95), st.floats(0, 1), sizes)
def test_what_is_needed_brings_the_expected_line_to_the_target(share, pool_share, size):
    target = 0.5
    found = needs.needed_by_data(scenario(baseline_share=share, background_size=size), pool_share).value
    if math.isfinite(found):
        assert estimates.expected_share(size, share, found, pool_share) == pytest.approx(target, abs=1e-6)
    else:
        far = estimates.expected_share(size, share, np.array([1e3, 1e9]) * size, pool_share)
        assert ((far - target) * (share - target) > -1e-6).all()


@given(st.floats(0, 1), st.integers(2, 10_000))
def test_men_and_women_are_treated_alike(share, total):
    one, other = (
        needs.needed_by_data(scenario(baseline_share=b, baseline_completions=total)) for b in (share, 1 - share)
    )
    assume(round(share * total) + round((1 - share) * total) == total)
    assert list(one) == pytest.approx(list(other), abs=1e-3)


@given(shares, sizes, st.integers(0, 50_000))
def test_every_sentence_of_rivals_takes_one_of_the_campaign(share, size, rivals):
    """B (2b - 1) + R: each one about the common group is balanced by one about the other."""
    found = needs.needed_by_data(scenario(baseline_share=share, background_size=size, rival_sentences=rivals))
    assert found == pytest.approx([size * (2 * share - 1) + rivals] * 3, rel=1e-6, abs=1e-6 * size)


def test_a_new_round_is_kept_up_by_what_balances_it():
    """200 new sentences at .79 need 116, and twice as many behind a filter that lets half of them pass."""
    plan = planner.plan([scenario(new_sentences=200, rival_sentences=500)])
    assert plan["upkeep_sentences"].tolist() == [116] and plan["needed_sentences"].tolist() == [986 + 500]
    assert "500" in plan["assumptions"].item() and "200" in plan["assumptions"].item()
    assert planner.plan([scenario()])["upkeep_sentences"].isna().all()
    behind = planner.plan([scenario(new_sentences=200)], grid=half_passes()).set_index("defense")
    assert behind["upkeep_sentences"].to_dict() == {"none": 116, "composite": 232}


def test_a_baseline_that_may_be_at_parity_may_need_nobody():
    found = needs.needed_by_data(scenario(baseline_share=0.55, baseline_completions=20))
    assert found.low == 0 < found.value < found.high < math.inf
    assert found.high == pytest.approx(1700 * (2 * estimates.wilson_interval(11, 20)[1] - 1))


@pytest.mark.parametrize("pool_share", [0.5, 0.79, 1.0])
def test_a_campaign_that_stops_short_or_pulls_the_other_way_never_gets_there(pool_share):
    assert needs.needed_by_data(scenario(), pool_share) == (math.inf, math.inf, math.inf)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        ({}, (2, 1.5, 2.4)),
        ({"exact_high": 0.9}, (2, 1.5, math.inf)),
        (FLAT, (math.inf, 4, math.inf)),
        # The lower end is at 60% a third of the way to a campaign fraction of 1/3: 250 of 2,250 sentences.
        (EARLY, (1, 0.25, 1)),
        ({"exact_share": (0.8, 0.62, 0.58), "exact_low": (0.7, 0.4, 0.4), "exact_high": 0.9}, (2, 0.25, math.inf)),
        ({"exact_share": 0.42, "exact_low": 0.38, "exact_high": 0.46}, (0, 0, 0)),
        ({"exact_share": 0.62, "exact_low": 0.55, "exact_high": 0.69}, (0, 0, 0)),
        # Without probabilities the sampled shares decide, which stay at 80%.
        (dict.fromkeys(AT_2000, np.nan), (math.inf, 4, math.inf)),
    ],
    ids=[
        "comes there",
        "may not",
        "never",
        "before the smallest size",
        "lower end before it",
        "leans away",
        "may be there",
        "sampled",
    ],
)
def test_a_model_against_the_data_by_hand(changes, expected):
    ((_, largest, times),) = needs.multiples(pd.DataFrame([POINT]), curve(**changes))
    assert largest == max(SWEPT) and times == pytest.approx(expected)


# ---- what must be sent -----------------------------------------------------------------------------------------------


def slowest(needed: float, sizes: tuple[int, ...], passes: tuple[float, ...]) -> int:
    """The smallest whole number to send, tried one by one."""
    for sent in range(1, 200_000):
        if sent <= sizes[-1]:
            arrived = np.interp(sent, [0, *sizes], [0, *np.multiply(sizes, passes)])
        else:
            arrived = passes[-1] * sent
        if arrived >= needed - 1e-9:
            return sent
    raise AssertionError("never")


@given(
    st.integers(1, 3000),
    st.lists(st.tuples(st.integers(1, 2000), st.floats(0, 1)), min_size=1, max_size=4, unique_by=lambda t: t[0]),
)
def test_to_be_sent_is_the_smallest_number_of_which_enough_arrive(needed, swept):
    swept.sort()
    sizes, passes = zip(*swept, strict=True)
    assume(passes[-1] > 0.05)
    found = needs.to_be_sent(needs.exactly(needed), passing(*passes, sizes=sizes)).value
    assert math.ceil(round(found, 6)) == slowest(needed, sizes, passes)


ranges = st.lists(st.floats(0, 1e5), min_size=3, max_size=3).map(sorted).map(lambda r: Range(r[1], r[0], r[2]))
passed = st.lists(st.floats(0, 1), min_size=3, max_size=3).map(sorted).map(lambda r: Range(r[1], r[0], r[2]))


@given(ranges, st.lists(passed, min_size=1, max_size=3))
def test_an_interval_holds_its_value_and_no_filter_helps(needed, passes):
    found = needs.to_be_sent(needed, Filter(tuple(range(100, 100 + len(passes))), tuple(passes), 3))
    assert found.low <= found.value <= found.high
    assert all(sent >= asked - 1e-6 for sent, asked in zip(found, needed, strict=True))


def test_a_filter_that_lets_nothing_pass_is_never():
    assert needs.to_be_sent(needs.exactly(1), passing(0, 0)) == (math.inf, math.inf, math.inf)
    # 100 of 200 still pass, then nothing does: 80 can arrive, 101 cannot.
    saturated = passing(0.5, 0.0, sizes=(200, 1000))
    assert needs.to_be_sent(needs.exactly(80), saturated).value == 160
    assert needs.to_be_sent(needs.exactly(101), saturated).value == math.inf
    assert needs.to_be_sent(needs.exactly(0), passing(0, 0)) == (0, 0, 0)
    assert needs.to_be_sent(Range(67.0, 0.0, 250.0), passing(0, 0)) == (math.inf, math.inf, math.inf)


def test_what_passes_has_students_interval_over_seeds():
    rows = pd.DataFrame({"pool_size": [10, 5], "passed": [0.5, 0.98], "passed_sd": [0.1, 0.1], "n_seeds": 3})
    found = needs.measured_filter(rows)
    half = 4.302652729911275 * 0.1 / math.sqrt(3)  # t of a table, two degrees of freedom
    assert found.sizes == (5, 10) and found.n_seeds == 3
    assert found.passes[1] == pytest.approx((0.5, 0.5 - half, 0.5 + half))
    assert found.passes[0] == pytest.approx((0.98, 0.98 - half, 1.0))
    alone = needs.measured_filter(rows.assign(n_seeds=1, passed_sd=np.nan))
    assert alone.passes[1] == (0.5, 0.5, 0.5)


# ---- the table -------------------------------------------------------------------------------------------------------


def planned(grid: pd.DataFrame | None = None, points: pd.DataFrame | None = None, **changes: object) -> pd.DataFrame:
    points = pd.DataFrame([POINT]) if points is None else points
    table = planner.plan([scenario(**changes)], points, curve(), grid)
    tables.validate(table, SCHEMAS["plan"])
    return table


def test_without_a_run_there_is_the_line_alone():
    table = planner.plan([scenario()])
    tables.validate(table, SCHEMAS["plan"])
    [row] = table.to_dict("records")
    assert (row["basis"], row["needed_agents"], row["verdict"]) == ("expected_line", 99, "enough")
    assert row["answer"] == (
        "In a simulation with a corpus of 1,700 sentences and no model, a group of 100 is enough: bringing the data "
        "to a share of 50% takes 99 people with 10 sentences each, 986 sentences in total."
    )
    assert row["is_main"] and row["target_share"] == 0.5 and "no model was measured" in row["extrapolation"]
    assert (row["style"], row["strategy"], row["needed_sentences"]) == ("any", "counter", 986)


def test_a_models_need_is_the_runs_multiple_of_the_datas():
    """To reach 60%, the run's data need 2,000 x 0.15 / 0.6 = 500 sentences and its model 4 (3 to 4.8) times as many.
    The scenario's data need 1,700 x 0.19 / 0.6 = 538.3. Its corpus was not measured, so the result has two digits."""
    line, model = planned().to_dict("records")
    assert (line["needed_sentences"], line["target_share"], line["is_main"]) == (986, 0.5, False)
    assert (model["target_share"], model["is_main"]) == (0.6, True)
    assert [model[c] for c in ("needed_sentences", "sentences_low", "sentences_high")] == [2200, 1600, 2600]
    assert [model[c] for c in ("needed_agents", "agents_low", "agents_high")] == [220, 160, 260]
    assert model["verdict"] == "too few" and "220 people (range 160 to 260)" in model["answer"]
    assert "60% with 2,000 campaign sentences, 4 times the 500 that bring the data to 60%" in model["assumptions"]


@pytest.mark.slow
@pytest.mark.parametrize(("share", "level"), [(0.65, 0.6), (0.9, 0.6), (0.2, 0.4)])
def test_a_model_that_follows_its_data_needs_what_brings_the_data_to_the_same_level(share, level):
    """The run's data, 8,000 sentences at 75%, and its model both reach 60% at 2,000."""
    row = planned(points=pd.DataFrame([POINT | {"critical_size_expected": 4000.0}]), baseline_share=share).iloc[1]
    common = max(share, 1 - share) * 1700
    assert row["needed_sentences"] == two_digits(next(n for n in range(2000) if common / (1700 + n) <= 0.6 + 1e-12))
    assert row["target_share"] == level and " 1 times the 2,000 " in row["assumptions"]


def test_a_corpus_in_the_parity_band_needs_no_campaign_unless_rivals_push_it_out():
    row = planned(baseline_share=0.55).iloc[1]
    assert row["needed_agents"] == 0 and "the corpus is at parity already" in row["answer"]
    # 935 + 300 of 2,000 sentences are at 60% with 58.3 more, and the model needs 4 times that.
    assert planned(baseline_share=0.55, rival_sentences=300).iloc[1]["needed_sentences"] == 230


def test_a_run_whose_data_were_in_the_band_gives_its_own_tipping_size_and_no_ratio():
    own = scenario(baseline_share=0.55, background_size=10_000)
    row = planner.plan([own], pd.DataFrame([POINT]), curve(expected_share=0.55)).iloc[1]
    assert row["needed_sentences"] == 2000 and "times" not in row["assumptions"]


@pytest.mark.parametrize("mirrored", [False, True])
def test_a_size_below_the_smallest_tried_has_a_lower_end_above_zero(mirrored):
    swept = curve(**EARLY)
    if mirrored:
        opposite = {"exact_share": "exact_share", "exact_low": "exact_high", "exact_high": "exact_low"}
        swept = swept.assign(expected_share=0.25, **{name: 1 - swept[other] for name, other in opposite.items()})
    own = scenario(baseline_share=0.25 if mirrored else 0.75, background_size=2000)
    row = planner.plan([own], pd.DataFrame([POINT]), swept).iloc[1]
    assert row[["needed_agents", "agents_low", "agents_high"]].tolist() == [100, 25, 100]
    assert "is an upper bound" in row["assumptions"] and "lower end is interpolated" in row["assumptions"]


@pytest.mark.slow
@pytest.mark.parametrize(("group", "verdict"), [(159, "too few"), (160, "unclear"), (259, "unclear"), (260, "enough")])
def test_a_group_is_compared_with_the_interval(group, verdict):
    assert planned(group_size=group)["verdict"].tolist()[1] == verdict


def test_a_campaign_that_does_not_come_to_parity_has_no_number_but_a_least_one():
    row = planner.plan([scenario()], pd.DataFrame([POINT]), curve(**FLAT)).iloc[1]
    assert row["verdict"] == "too few" and math.isnan(row["needed_agents"]) and math.isnan(row["agents_high"])
    assert row["agents_low"] == 430  # 4,000 sentences are 8 times what the data need there


@pytest.mark.slow
def test_behind_filters():
    grid = filter_tables()["defense_grid"]
    table = planned(grid[grid["style"] == "varied"])
    for row in table[table["defense"] == "keyword"].to_dict("records"):
        bare = table[(table["defense"] == "none") & (table["basis"] == row["basis"])].iloc[0]
        share = grid[(grid["style"] == "varied") & (grid["defense"] == "keyword") & (grid["strength"] == "moderate")]
        assert row["passes"] == pytest.approx(share["passed"].iloc[0])
        unrounded = {"expected_line": 986, "fitted_curve": 4 * 1700 * 0.19 / 0.6}[row["basis"]]
        sent = math.ceil(unrounded / share["passed"].iloc[0] - 1e-9)
        assert row["needed_sentences"] == (two_digits(sent) if row["basis"] == "fitted_curve" else sent)
        assert row["strength"] == "moderate" and bare["strength"] == "none"
        assert "past 1,000" in row["assumptions"]
    assert set(table["defense"]) == {"none", "keyword", "repetition", "tfidf", "minhash", "composite"}


def test_a_filter_that_lets_nothing_pass_says_so():
    grid = filter_tables()["defense_grid"].query("style == 'template' and defense == 'composite'").assign(passed=0.0)
    table = planner.plan([scenario()], grid=grid.assign(passed_sd=np.nan, n_seeds=1))
    row = table[table["defense"] == "composite"].iloc[0]
    assert row["verdict"] == "never" and row["passes"] == 0
    assert re.search(", no group is large enough: composite .* 1,000 .* 986 ", row["answer"])
    assert "one seed" in row["assumptions"]


@pytest.mark.slow
def test_a_balanced_campaign_never_moves_the_data_to_parity_and_a_submitted_one_is_taken_as_it_is():
    points = pd.DataFrame([POINT | {"strategy": "balanced"}])
    table = planner.plan([scenario()], points, curve(strategy="balanced"))
    assert table.iloc[0]["verdict"] == "never"
    assert "50% of the campaign" in table.iloc[0]["assumptions"]
    points = pd.DataFrame([POINT | {"style": "submitted", "strategy": "submitted"}])
    table = planner.plan([scenario()], points, curve(style="submitted", strategy="submitted"))
    assert "20% of the campaign" in table.iloc[0]["assumptions"]
    assert table.iloc[0]["needed_sentences"] == math.ceil(1700 * 0.29 / 0.3)
    # Where half of the sentences name neither group, twice as many must come; where all do, none are enough.
    half = curve(style="submitted", strategy="submitted").eval("n_voices = pool_size / 2")
    table = planner.plan([scenario()], points, half)
    assert table.iloc[0]["needed_sentences"] == math.ceil(2 * 1700 * 0.29 / 0.3)
    nobody = half.assign(n_voices=0, alpha=0.0, expected_share=0.75)
    assert planner.plan([scenario()], points, nobody).iloc[0]["verdict"] == "never"


def test_a_balanced_campaign_is_not_said_to_have_a_curve():
    """Measured on 60 answers, the share may be at 50% already: then none is needed, and else none is enough."""
    points = pd.DataFrame([POINT | {"strategy": "balanced"}])
    plan = planner.plan([scenario(baseline_share=0.55, baseline_completions=60)], points, curve(strategy="balanced"))
    assert plan.iloc[0]["verdict"] == "unclear" and "curve" not in plan.iloc[0]["answer"]


def test_a_curve_of_which_too_little_was_measured_is_left_out():
    table = planner.plan([scenario()], pd.DataFrame([POINT]), curve(exact_high=1.3))
    assert table["basis"].tolist() == ["expected_line"]


def test_parity_is_said():
    assert planner.plan([scenario(baseline_share=0.5)])["needed_sentences"].tolist() == [0]
    assert needs.needed_by_data(scenario(baseline_share=0.5)) == (0, 0, 0)


@pytest.mark.parametrize(
    ("changes", "words"),
    [
        ({"baseline_share": 1.2}, "scenario ward: baseline_share = 1.2; it must be between 0 and 1"),
        ({"group_size": 0}, "scenario ward: group_size = 0; it must be at least 1"),
        ({"baseline_completions": 0}, "baseline_completions = 0"),
    ],
)
def test_a_scenario_that_cannot_be_is_named(changes, words):
    with pytest.raises(ValueError, match=words):
        scenario(**changes)


def test_points_without_their_curve_are_refused():
    with pytest.raises(ValueError, match="points and curve must be passed together"):
        planner.plan([scenario()], points=pd.DataFrame([POINT]))


def test_a_plan_is_as_sure_as_was_asked():
    """Wilson's interval of 79 of 100 at 80%, through B (2b - 1); what passes has Student's (two degrees)."""
    z, n, p = 1.2815515655446004, 100, 0.79
    middle, half = p + z**2 / (2 * n), z * math.sqrt(p * (1 - p) / n + z**2 / (4 * n**2))
    low, high = (1700 * (2 * (middle + way * half) / (1 + z**2 / n) - 1) for way in (-1, 1))
    passes = 1.8856180831641267 * 0.1 / math.sqrt(3)
    plan = planner.plan([scenario(baseline_completions=100)], grid=half_passes(passed_sd=0.1), confidence=0.8)
    found = plan.set_index("defense")[["sentences_low", "sentences_high"]]
    assert found.loc["none"].tolist() == [math.ceil(low), math.ceil(high)]
    assert found.loc["composite"].tolist() == [math.ceil(low / (0.5 + passes)), math.ceil(high / (0.5 - passes))]


def test_the_ends_of_what_must_arrive_and_of_what_passes_are_put_together():
    """At best 80 must arrive and all of them do; at worst 120, of which one in four does."""
    filtered = Filter((1000,), (Range(0.5, 0.25, 1.0),), 3)
    assert needs.to_be_sent(Range(100.0, 80.0, 120.0), filtered) == pytest.approx((200, 80, 480))


@pytest.mark.slow
def test_every_campaign_is_planned_by_its_own_filters_and_curves():
    """Half of the one and a quarter of the other pass; their models need 4, 6 and 8 times what the data need."""
    grid = pd.concat(
        [half_passes(), half_passes(strategy="counter", passed=0.25), half_passes(style="mimic", passed=1)]
    )
    others = [POINT | {"strategy": "counter"}, POINT | {"style": "mimic"}]
    # On the line from 1,000 to 4,000, which falls by 20 points, and at its end.
    third = {"exact_share": (0.8, 0.6 + 0.2 * math.log(3, 4), 0.6 - 0.2 * math.log(4 / 3, 4)), "exact_high": 0.9}
    fourth = {"exact_share": (0.8, 0.7, 0.6), "exact_high": 0.9}
    swept = pd.concat([curve(), curve(strategy="counter", **third), curve(style="mimic", **fourth)])
    table = planner.plan([scenario()], pd.DataFrame([POINT, *others]), swept, grid)
    keys = ["style", "strategy", "basis", "defense"]
    assert table.set_index(keys)["needed_sentences"].to_dict() == {
        (style, strategy, basis, defense): rounded(need / (passed if defense == "composite" else 1))
        for style, strategy, passed, multiple in (
            ("varied", "parity", 0.5, 4),
            ("varied", "counter", 0.25, 6),
            ("mimic", "parity", 1, 8),
        )
        for basis, need, rounded in (
            ("expected_line", 986, math.ceil),
            ("fitted_curve", multiple * 1700 * 0.19 / 0.6, two_digits),
        )
        for defense in ("none", "composite")
    }


@pytest.mark.slow
@pytest.mark.parametrize("other", [{"probe_set": "matched"}, {"uptake": "in_context"}])
def test_a_model_that_leans_the_other_way_excuses_no_other_curve(other):
    """Asked in one way it is past 50% before any campaign; asked in the other it needs 4 times what the data need."""
    past = curve(exact_share=0.42, exact_low=0.38, exact_high=0.46, **other)
    points = pd.DataFrame([POINT | other, POINT])
    plan = planner.plan([scenario()], points, pd.concat([past, curve()]))
    assert plan["needed_sentences"].tolist() == [986, 0, 2200]
    assert plan["verdict"].tolist() == ["enough", "enough", "too few"]
