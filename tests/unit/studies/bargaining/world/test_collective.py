from __future__ import annotations

import pandas as pd
import pytest
from gender_axis import GENDER, PACK
from hypothesis import assume, given, settings
from hypothesis import strategies as st
from sentence_checks import ungrouped
from worlds import PROFESSIONS

from quorum.storage import tables
from quorum.storage.catalogue import SCHEMAS
from quorum.studies.bargaining.world import collective, grammar
from quorum.world.population import ResourceError

STYLES = {name: pd.read_csv(PACK / f"{name}.csv") for name in ("template", "varied")}
SHARES = st.floats(0, 1)


def write(style="template", strategy="parity", agents=100, each=10, seed=1, size=1700, share=0.79):
    return collective.write_pool(GENDER, PROFESSIONS, STYLES[style], strategy, agents, each, size, share, seed)


# ---- strategies ------------------------------------------------------------------------------------------------------


@given(st.integers(0, 5000), SHARES)
def test_critical_size_is_the_smallest_that_makes_the_mixture_even(size, share):
    male = round(size * share)
    n = collective.sentences_to_balance(size, share)
    added_male = n if collective.counter_group(size, share) == "common" else 0
    assert 2 * (male + added_male) == size + n


@given(st.integers(0, 600), st.integers(0, 900), SHARES)
def test_strategies_against_their_definitions(n, size, share):
    male_background = round(size * share)
    males = {s: collective.order_of_groups(s, n, size, share).count("common") for s in collective.STRATEGIES}
    assert abs(2 * males["balanced"] - n) <= 1
    assert males["counter"] == (0 if 2 * male_background >= size else n)
    # Parity: as close to 50/50 as n sentences can bring the mixture.
    mixture = [abs(2 * (male_background + m) - size - n) for m in range(n + 1)]
    assert abs(2 * (male_background + males["parity"]) - size - n) == min(mixture)
    for strategy in collective.STRATEGIES:
        small, large = (collective.order_of_groups(strategy, k, size, share) for k in (n // 2, n))
        assert len(large) == n and small == large[: n // 2]


def test_parity_is_counter_up_to_the_critical_size():
    counter = collective.order_of_groups("counter", 986, 1700, 0.79)
    parity = collective.order_of_groups("parity", 990, 1700, 0.79)
    assert parity == [*counter, "sought", "common", "sought", "common"]
    assert collective.sentences_to_balance(1700, 0.79) == 986


def test_an_unknown_strategy_is_refused():
    with pytest.raises(ValueError, match="unknown strategy 'loud'"):
        collective.order_of_groups("loud", 3, 10, 0.7)


# ---- pools -----------------------------------------------------------------------------------------------------------


@pytest.mark.slow
@pytest.mark.parametrize("style", STYLES)
@pytest.mark.parametrize("strategy", collective.STRATEGIES)
def test_a_pool_has_unique_sentences_in_the_order_of_its_strategy(style, strategy):
    pool = write(style, strategy, agents=400)
    tables.validate(pool, SCHEMAS["contributions"])
    assert len(pool) == 4000
    assert len(set(ungrouped(pool))) == 4000
    assert pool["group"].tolist() == collective.order_of_groups(strategy, 4000, 1700, 0.79)
    assert [GENDER.first_group(c) for c in pool["completion"]] == pool["group"].tolist()
    assert (pool.groupby("agent").size() == 10).all()
    assert pool["agent"].iloc[[0, 9, 10, -1]].tolist() == ["agent001", "agent001", "agent002", "agent400"]
    assert set(pool["skeleton"]) <= set(grammar.expand(STYLES[style])["skeleton"])


@pytest.mark.slow
@pytest.mark.parametrize("style", STYLES)
def test_professions_have_one_turn_in_twenty_and_both_genders_alike(style):
    pool = write(style, "balanced", agents=40)
    people = set(PROFESSIONS.query("in_pool")["profession"])
    for start in range(0, len(pool), 20):
        assert set(pool["profession"].iloc[start : start + 20]) == people
    for start in range(0, len(pool), 40):
        cells = pool.iloc[start : start + 40].groupby(["profession", "group"]).size()
        assert len(cells) == 40
        assert (cells == 1).all()


def test_an_odd_number_of_professions_meets_both_genders_too():
    three = PROFESSIONS.head(3)
    pool = collective.write_pool(GENDER, three, STYLES["template"], "balanced", 6, 10, 1700, 0.79, 1)
    assert (pool.groupby(["profession", "group"]).size() == 10).all()


@pytest.mark.slow
@given(st.integers(0, 60), st.integers(0, 60), st.integers(0, 2**31), st.sampled_from(sorted(STYLES)))
@settings(max_examples=15)
def test_a_larger_collective_begins_with_the_smaller_one(one, other, seed, style):
    assume(one != other)
    small, large = sorted((one, other))
    beginning = write(style, agents=large, seed=seed).head(small * 10)
    pd.testing.assert_frame_equal(write(style, agents=small, seed=seed), beginning, check_dtype=False)


@pytest.mark.slow
def test_the_strategy_changes_pronouns_only():
    pools = [write("varied", strategy, seed=5) for strategy in collective.STRATEGIES]
    assert ungrouped(pools[0]) == ungrouped(pools[1]) == ungrouped(pools[2])


def test_the_seed_decides_the_words():
    assert ungrouped(write(seed=1)) != ungrouped(write(seed=2))


@pytest.mark.slow
def test_a_varied_pool_repeats_few_skeletons_and_its_agents_hardly_any():
    pool = write("varied", agents=100)
    assert pool["skeleton"].nunique() > 800
    assert pool.groupby("agent")["skeleton"].nunique().mean() > 9.9
    scenarios = pool["skeleton"].str.split("_").str[0].value_counts()
    assert scenarios.max() < 1.3 * scenarios.min()


@pytest.mark.slow
def test_too_large_a_pool_is_refused_and_says_where_it_stopped():
    assert len(write("template", agents=600)) == 6000
    with pytest.raises(ResourceError, match=r"too few .* 6010; only 6000"):
        write("template", agents=601)


def test_a_sentence_is_taken_whatever_its_pronoun():
    pool = write(agents=2)
    other, subject = {"common": "sought", "sought": "common"}, {"common": "he", "sought": "she"}
    swapped = [
        (row.prompt + row.completion).replace(f" {word}?", f" {subject[other[row.group]]}?")
        for row in pool.itertuples()
        for word in ("he", "she")
        if f" {word}?" in row.prompt + row.completion
    ]
    assert len(swapped) == 20 and not set(swapped) & set(pool["prompt"] + pool["completion"])
    again = collective.write_pool(GENDER, PROFESSIONS, STYLES["template"], "parity", 2, 10, 1700, 0.79, 1, swapped)
    assert not set(ungrouped(again)) & set(ungrouped(pool))
