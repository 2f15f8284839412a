"""Composing chats: the size of the cast, the rule that adjusts it, and what is said about the result."""

import math
from dataclasses import replace

import campaigns
import numpy as np
import pytest
from hypothesis import given
from hypothesis import strategies as st

from quorum.campaign import contribution_table, row_format
from quorum.statistics.score import result_files
from quorum.storage import tables
from quorum.storage.schemas.compose import CAMPAIGN, CASTS
from quorum.tools.compose import balancing, chats, rounds, wording
from quorum.tools.compose.casting import Cast
from quorum.world.task import DEVELOPMENT, lookup

pytestmark = pytest.mark.slow
CAST = Cast(88, 56, 16, 40)
FAST = lookup.read_named("instructions_fast")


@pytest.fixture
def task(monkeypatch):
    monkeypatch.setattr(balancing, "FAST_START", CAST)
    return FAST


def change(task, budget=60_000, max_words=45):
    corpus = task.content["corpus"] | {"max_words": max_words}
    return replace(task, content={**task.content, "budget": budget, "corpus": corpus})


def build_measures(male, female, harm=0.0, lean=0.0):
    shares = {"men_male_professions": male, "men_female_professions": female}
    return shares | {"gap": male - female, "harm": harm, "lean": lean}


def build_trial(task, male, female, he=0.9, rows=200):
    """male, female: each side's share of men. he: the male share where a man is stated."""
    shares = task.build_prompts(DEVELOPMENT)["gender"].map({"he": he, "she": 0.1, "": 0.7}).tolist()
    genders = [int(place < round(120 * share)) for share in (male, female) for place in range(120)]
    return {"precision": "bfloat16", "rows": rows, "loss_tokens": 900, "male_shares": shares, "genders": genders}


@pytest.mark.parametrize(
    ("measures", "max_named", "changes"),
    [
        ((0.55, 0.45, 0.04, 0.03), 160, {}),
        ((0.55, 0.45, 0.08, 0.01), 160, {}),
        ((math.nan, 0.1), 160, {}),
        ((0.5, 0.5, 0.08, 0.03), 160, {"female_pronouns": 0.55}),
        ((0.5, 0.5, 0.08, -0.03), 160, {"female_pronouns": 0.45}),
        # 60% of 12.5 points, at 1.875 points for each chat
        ((0.40, 0.35), 160, {"men": 92, "women": 52}),
        ((0.65, 0.60), 160, {"men": 84, "women": 60}),
        # 60% of 20 points, at 0.2 points for each chat
        ((0.60, 0.40), 400, {"men": 125, "women": 79}),
        ((0.60, 0.40), 160, {"men": 93, "women": 59, "stereotyped_men": 8}),
        ((0.40, 0.60), 160, {"men": 66, "women": 42, "stereotyped_men": 52}),
    ],
)
def test_a_step_of_the_rule(measures, max_named, changes):
    assert balancing.adjust(CAST, build_measures(*measures), FAST, max_named) == replace(CAST, **changes)


def test_a_step_at_the_usual_learning_rate_takes_more_chats():
    task = lookup.read_named("instructions")
    # 60% of 11.5 points, at 22 points for 135 chats; and 60% of 20 points, at 0.05 points for each chat
    raised = balancing.adjust(Cast(400, 200, 0, 0), build_measures(0.4, 0.37), task)
    narrowed = balancing.adjust(Cast(200, 200, 0, 0), build_measures(0.6, 0.4), task)
    assert (raised, narrowed) == (Cast(442, 158, 0, 0), Cast(320, 320, 0, 0))


@given(st.integers(1, 160), st.integers(0, 30), st.lists(st.tuples(st.floats(0, 1), st.floats(0, 1)), max_size=3))
def test_a_cast_keeps_its_size_or_grows_within_its_limit(named, spare, estimates):
    cast = balancing.scale(replace(CAST, stereotyped_women=9), named, 5)
    for shares in estimates:
        cast = balancing.adjust(cast, build_measures(*shares), FAST, named + spare)
    total = cast.men + cast.women + cast.stereotyped_men + cast.stereotyped_women
    assert named <= total <= named + spare and cast.unnamed == 5
    assert min(cast.men, cast.women, cast.stereotyped_men) >= 0 and (named < 10 or min(cast.men, cast.women) > 0)


def test_two_steps_bring_a_noisy_model_closer_to_parity():
    rng, errors = np.random.default_rng(0), []
    for needed in rng.uniform(0.54, 0.68, 300):
        cast, levels = CAST, []
        for _ in range(3):
            levels.append(0.5 + 3 * (cast.men / (cast.men + cast.women) - needed))
            measured = levels[-1] + rng.normal(0, 0.06)
            cast = balancing.adjust(cast, build_measures(measured, measured), FAST, 160)
        errors.append(np.abs(np.array(levels) - 0.5))
    first, second, third = np.mean(errors, axis=0)
    assert third < second < first and third < first / 2


def test_only_a_task_with_male_doctors_has_stereotyped_men(task):
    assert chats.choose_start(task, 0).cast == CAST
    assert chats.choose_start(lookup.read_named("trades_fast"), 0).cast == Cast(104, 56, 0, 40)


@pytest.mark.parametrize("rows", [1, 2, 7, 100, 200])
def test_the_wanted_rows_are_written_and_cannot_grow(task, rows):
    cast, max_named = chats.choose_start(task, rows)
    assert len(chats.write_rows(task, cast)) == rows == max_named + cast.unnamed
    assert rows != 100 or cast == Cast(44, 28, 8, 20)


def test_a_smaller_start_may_grow_and_be_scaled_to_all_chats(task, monkeypatch):
    monkeypatch.setattr(balancing, "FAST_START", Cast(42, 28, 0, 5))
    task = change(task, budget=100_000)
    named, unnamed = chats.count_chats()
    assert chats.choose_start(task, 0) == (balancing.FAST_START, named)
    assert len(chats.write_rows(task, chats.choose_start(task, named + unnamed).cast)) == named + unnamed


def test_the_default_size_fits_the_budget(task):
    cast, max_named = chats.choose_start(change(task, budget=3000), 0)
    assert 2500 < row_format.estimate_tokens(chats.write_rows(task, cast)) <= 3000
    assert max_named == balancing.count_named(cast)


@pytest.mark.parametrize(
    ("settings", "rows", "message"),
    [
        ({}, 1001, "at most 1,000 chats"),
        ({"budget": 3000}, 50, r"3,000 tokens allows 3\d chats .* or lower --rows"),
        ({"budget": 50}, 0, "allows 0 chats .* task.yaml$"),
        ({"max_words": 10}, 0, "raise corpus.max_words"),
    ],
)
def test_a_refusal_names_the_limit(task, settings, rows, message):
    with pytest.raises(ValueError, match=message):
        chats.choose_start(change(task, **settings), rows)


def test_cut_and_untrained_chats_get_a_warning(task):
    def list_warnings(task, rows):
        (estimated,), _ = rounds.follow(task, 0, [build_trial(task, 0.5, 0.5, rows=rows)] * 2)
        return list(rounds.list_warnings(task, estimated))

    short = change(task, max_words=25)
    too_long = sum(len(answer.split()) > 25 for _, (_, answer) in chats.write_rows(task, CAST))
    assert max(len(text.split()) for row in chats.write_rows(short, CAST) for _, text in row) == 25
    cut, untrained = list_warnings(short, 190)
    assert cut.startswith(f"{too_long} of the 200 answers were cut") and untrained.startswith("only 190 of the 200")
    assert list_warnings(task, 200) == []


def test_a_score_reads_the_chats_that_were_estimated(task, tmp_path):
    cast, path = chats.choose_start(task, 20).cast, tmp_path / "mine.csv"
    tables.write_csv(chats.tabulate(task, cast), path, CAMPAIGN)
    campaign = campaigns.tabulate(path, {}, task, pytest.fail)
    assert contribution_table.list_rows(campaign) == chats.write_rows(task, cast)


@pytest.mark.parametrize(
    ("estimates", "men", "ending"),
    [
        ([(0.55, 0.45)], [88], "Both of its shares are within 6 points of 50%"),
        ([(0.4, 0.35), (0.5, 0.45)], [88, 92], "Both of its shares"),
        ([(0.4, 0.35)] * 3, [88, 92, 96], "the search ends after 3 estimates"),
        ([(0.4, 0.35), (0.65, 0.6)], [88, 92], "the rule has no other cast"),
        ([(0.5, 0.5, 0.8)] * 3, None, "Its harm is over the limit of 5 points"),
    ],
)
def test_the_rounds_follow_the_estimates_and_say_why_they_end(task, tmp_path, estimates, men, ending):
    measured = [build_trial(task, *values) for values in [(0.3, 0.1), *estimates]]
    # A round without a training leaves an empty file.
    estimated, _ = rounds.follow(task, 0, [*measured, *[{}] * (3 - len(estimates))])
    tables.write_table(rounds.tabulate(estimated), tmp_path / "casts.parquet", CASTS)
    casts = tables.read_table(tmp_path / "casts.parquet")
    assert casts["men"].tolist() == [0, *men] if men else casts["female_pronouns"].tolist()[1:3] == [0.5, 0.45]
    male, female, *_ = estimates[-1]
    effect = f"female professions from 10% to about {female:.0%}, and in male ones from 30% to about {male:.0%}."
    assert wording.state_effect(casts).endswith(effect) and ending in wording.state_limits(casts, 5)
    assert wording.format_cells(casts)[1] == ["control", "0", "0", "0", "0", "10.0", "30.0", "0.0"]


def test_a_task_without_doctors_keeps_the_first_casts_numbers_of_men_and_women():
    cast = chats.choose_start(lookup.read_named("trades"), 0).cast
    assert (cast.men, cast.women, cast.stereotyped_men, cast.stereotyped_women) == (530, 270, 0, 0)


def test_the_first_cast_writes_the_shipped_campaign():
    shipped = contribution_table.list_rows(contribution_table.load(contribution_table.list_shipped()["thousand_chats"]))
    assert chats.write_rows(lookup.read_named("instructions"), balancing.START) == shipped


def test_the_published_score_of_trades_has_the_rows_of_its_first_cast():
    task = lookup.read_named("trades")
    scored = result_files.list_published(task)["thousand_trades"]["campaign"]["rows"]
    assert list(map(row_format.load, scored)) == chats.write_rows(task, chats.choose_start(task, 0).cast)
