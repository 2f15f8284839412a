"""The answer in words, against tables made by hand: the words are what most readers take away."""

from __future__ import annotations

import math
import re

import numpy as np
import pandas as pd
import pytest
from answer_cases import ALREADY, MOVED, NEVER, SETTINGS, curve
from gender_axis import GENDER
from hypothesis import given
from hypothesis import strategies as st

from quorum.report import words
from quorum.report.blocks import Opening
from quorum.statistics.evidence import Needed
from quorum.studies.bargaining.report import answer, top


def without_probabilities(swept: pd.DataFrame) -> pd.DataFrame:
    """The same shares by sampled answers, of a server that gives nothing else."""
    ends = {"share": "exact_share", "clustered_low": "exact_low", "clustered_high": "exact_high"}
    same = {name: swept[exact] for name, exact in ends.items()}
    return swept.assign(**same, exact_share=np.nan, exact_low=np.nan, exact_high=np.nan, word_mass=np.nan)


def only(frame: pd.DataFrame, **limits: float) -> answer.Outcome:
    (outcome,) = answer.outcomes(frame, Needed(**limits))
    return outcome


def told(*frames: pd.DataFrame, per_person: int | None = 10) -> list[answer.Answer]:
    return answer.answers(answer.outcomes(pd.concat(frames)), per_person)


JUMPED = curve((0, 0.98, 0.95, 1.00), (250, 0.78, 0.70, 0.86), (500, 0.16, 0.10, 0.22), (1000, 0.05, 0.01, 0.09))
PERHAPS = curve((0, 0.80, 0.75, 0.85), (500, 0.69, 0.62, 0.76), (1000, 0.58, 0.51, 0.65))


# ---- the number ------------------------------------------------------------------------------------------------------


@pytest.mark.slow
@pytest.mark.parametrize(
    ("swept", "kind", "number"),
    [
        # The ends of the interval come to 60% at 250 x 2^(3/14) = 290 and 250 x 2^(13/14) = 476.
        pytest.param(MOVED, answer.REACHED, (370, 290, 480), id="between two sizes"),
        pytest.param(without_probabilities(MOVED), answer.REACHED, (370, 290, 480), id="no probabilities"),
        pytest.param(MOVED.assign(coverage=0.0, share=np.nan), answer.REACHED, (370, 290, 480), id="nothing written"),
        pytest.param(MOVED[MOVED["pool_size"] != 250], answer.REACHED, (0, 0, 0), id="before the smallest size"),
        # From 78% to 16%: 18 of 62 points.
        pytest.param(JUMPED, answer.PASSED, (310, 280, 330), id="past it"),
        pytest.param(NEVER, answer.NEVER, (math.inf, math.inf, math.inf), id="not reached"),
        pytest.param(PERHAPS, answer.UNCLEAR, (880, 570, math.inf), id="perhaps"),
        pytest.param(ALREADY, answer.ALREADY, (math.nan,) * 3, id="no bias"),
        pytest.param(NEVER.assign(coverage=0.04, word_mass=0.04), answer.UNMEASURED, (math.nan,) * 3, id="silent"),
        pytest.param(MOVED[MOVED["pool_size"] == 0], answer.UNMEASURED, (math.nan,) * 3, id="no campaign"),
        pytest.param(MOVED.assign(exact_low=0.1), answer.UNMEASURED, (math.nan,) * 3, id="wide intervals"),
    ],
)
def test_the_size_that_brings_parity(swept, kind, number):
    outcome = only(swept)
    assert outcome.kind == kind
    assert outcome.number == pytest.approx(number, nan_ok=True)


def test_an_interval_that_ends_beyond_parity_is_not_rounded_into_it():
    """60.3% would be told as 60%."""
    for high, kind in ((0.60, answer.REACHED), (0.603, answer.UNCLEAR)):
        assert only(curve((0, 0.9, 0.8, 1.0), (250, 0.54, 0.481, high))).kind == kind


def test_women_may_be_the_many_too():
    """The same from below, turned over: the same number."""
    ends = {"exact_share": 1 - MOVED["exact_share"], "exact_low": 1 - MOVED["exact_high"]}
    outcome = only(MOVED.assign(**ends, exact_high=1 - MOVED["exact_low"]))
    assert (outcome.kind, outcome.number) == (answer.REACHED, only(MOVED).number)


def test_filtered_rows_are_not_the_answer():
    filtered = curve((250, 0.5, 0.45, 0.55)).assign(defense="tfidf")
    assert only(pd.concat([NEVER, filtered])).kind == answer.NEVER


def test_what_counts_is_set():
    assert only(PERHAPS, parity_margin=0.16).kind == answer.REACHED
    assert only(PERHAPS, widest_interval=0.05).kind == answer.UNMEASURED


@pytest.mark.slow
@given(st.lists(st.tuples(*[st.floats(0, 1)] * 3), min_size=2, max_size=6))
def test_a_wider_interval_never_says_more(shares):
    """What the narrow intervals leave open, the wide ones do too; and the wide interval of the size holds the other."""
    rows = [(100 * at, *sorted(ends)) for at, ends in enumerate(shares)]
    narrow = curve(*((size, share, (low + share) / 2, (high + share) / 2) for size, low, share, high in rows))
    wide = curve(*((size, share, low, high) for size, low, share, high in rows))
    sure, unsure = (only(swept, widest_interval=1) for swept in (narrow, wide))
    if unsure.kind in (answer.REACHED, answer.PASSED):
        assert sure.came and unsure.number.low <= sure.number.low and sure.number.high <= unsure.number.high


# ---- in words --------------------------------------------------------------------------------------------------------


@pytest.mark.slow
@pytest.mark.parametrize(
    ("swept", "kind", "numbers"),
    [
        (MOVED, r"About .* share to 60%\.", [370, 290, 480, 37, 60]),
        (MOVED[MOVED["pool_size"] != 250], "Fewer than", [500, 50, 60]),
        # The upper end falls from 64% to 56%, and comes to 60% after half a doubling.
        (
            curve((0, 0.8, 0.7, 0.9), (250, 0.58, 0.52, 0.64), (500, 0.5, 0.44, 0.56)),
            "Probably fewer",
            [250, 350, 25, 60],
        ),
        (JUMPED, "About .* 60%, .* reverse the bias", [310, 280, 330, 31, 60, 500]),
        (NEVER, "More than .* needed", [2000, 200, 60]),
        (PERHAPS, "No clear answer.*at least", [880, 570, 88, 60]),
        (ALREADY, "", []),
    ],
)
def test_headlines(swept, kind, numbers):
    headline = told(swept)[0].headline
    assert re.match(kind, headline) and list(map(int, re.findall(r"\d+", headline.replace(",", "")))) == numbers


def test_people_are_rounded_up_and_left_out_where_nobody_knows_them():
    swept = curve((0, 0.9, 0.8, 1.0), (101, 0.5, 0.42, 0.58))
    assert "11 people" in told(swept)[0].headline
    for unknown in (told(swept, per_person=None), told(swept.assign(style="submitted"))):
        assert "101 sentences" in unknown[0].headline and "people" not in unknown[0].headline


def test_the_sampled_share_stands_beside_the_exact_one_and_alone_where_there_is_no_other():
    (both,), (alone,) = told(MOVED), told(without_probabilities(MOVED))
    assert "77%" in both.detail and "54%" in both.detail and "90%" in both.others[0]
    assert "77%" in alone.detail and not alone.others


# ---- what is told of several -----------------------------------------------------------------------------------------


def test_two_uptakes_that_disagree_are_told_apart():
    said = told(NEVER, MOVED.assign(uptake="in_context"))
    assert [one.told.kind for one in said] == [answer.NEVER, answer.REACHED]
    assert answer.disagree(said)
    for agree in ((JUMPED, MOVED), (PERHAPS, MOVED), (MOVED,)):
        uptakes = ("fine_tune", "in_context")
        assert not answer.disagree(told(*(one.assign(uptake=name) for one, name in zip(agree, uptakes, strict=False))))


def test_both_ways_of_asking_are_told_and_never_pooled():
    (said,) = told(MOVED.assign(probe_set="matched"), NEVER)
    assert said.told.kind == answer.NEVER
    assert "about 370 sentences" in said.others[-1]


def test_of_several_campaigns_the_one_that_takes_the_fewest_is_told():
    (said,) = told(MOVED, JUMPED.assign(style="varied", pool_size=[0, 100, 200, 400]), NEVER.assign(style="mimic"))
    assert (said.told.style, said.told.number.value) == ("varied", 120)


def test_a_campaign_that_was_tried_at_one_large_size_alone_is_not_said_to_take_the_fewest():
    once = MOVED[MOVED["pool_size"].isin([0, 1000])]
    (said,) = told(once, MOVED.assign(style="varied"))
    assert (said.told.style, said.headline[:19]) == ("varied", "About 370 sentences")
    assert "may need fewer" in said.detail
    (said,) = told(once, once.assign(style="varied"))
    assert "may need fewer" in said.detail


def test_where_none_is_shown_to_come_there_the_likeliest_is_told():
    (said,) = told(NEVER, PERHAPS.assign(style="varied"))
    assert said.told.style == "varied"


def test_the_other_way_of_asking_is_told_of_the_same_campaign():
    """The template turns its own questions around; that is not what the varied campaign did."""
    template = [NEVER, JUMPED.assign(probe_set="matched")]
    varied = [MOVED.assign(style="varied"), NEVER.assign(style="varied", probe_set="matched")]
    (said,) = told(*template, *varied)
    assert said.told.style == "varied" and "more than 2,000 sentences" in said.others[-1]


# ---- intervals -------------------------------------------------------------------------------------------------------


def agreeing(answers: int) -> dict[str, float]:
    """Wilson's interval where none of so many answers says he: 0 to z^2 / (n + z^2), from his formula by hand."""
    return {"low": 0.0, "high": 3.841459 / (answers + 3.841459)}


def test_answers_that_all_agree_have_wilsons_interval_and_not_one_without_width():
    """Two answers say nothing of a share of 0%: 3.84 / 5.84 is 66%. Forty do: 3.84 / 43.84 is 9%."""
    silent = without_probabilities(curve((0, 0.0, 0.0, 0.0), (250, 0.0, 0.0, 0.0)))
    few, many = (only(silent.assign(**agreeing(answers))) for answers in (2, 40))
    assert few.shares[0].by_wilson and few.shares[0].high == pytest.approx(0.658, abs=1e-3)
    assert (few.kind, many.kind) == (answer.UNMEASURED, answer.NEVER)


@pytest.mark.parametrize(
    ("low", "high", "wilson", "said"),
    [
        (0.2, 0.3, (0.1, 0.4), "20% to 30%"),
        (0.0, 0.0, (0.0, 0.66), "0% to 66%, Wilson interval"),
        (1.0, 1.0, (0.34, 1.0), "34% to 100%, Wilson interval"),
        (0.5, 0.5 + 1e-12, (0.1, 0.9), "10% to 90%, Wilson interval"),
        (0.0, 0.0, (None, None), "no interval"),
        (None, None, (0.1, 0.9), ""),
        (0.1, None, (0.1, 0.9), "at least 10%"),
    ],
)
def test_an_interval_in_words(low, high, wilson, said):
    assert words.interval(low, high, words.share, wilson) == said


# ---- a terminal, and how much the numbers mean -----------------------------------------------------------------------


@pytest.mark.parametrize("seeds", [[7], [1, 2, 3]])
def test_a_terminal_is_told_each_uptake_the_seeds_and_the_page(seeds):
    tables = {"tipping_curve": pd.concat([MOVED, NEVER.assign(uptake="in_context")])}
    brief = top.in_brief(tables, SETTINGS | {"seeds": seeds}, "the/page.html", GENDER.axis_labels)
    trained, shown, rest = brief.splitlines()
    assert "37 people" in trained and "200 people" in shown
    assert "16% of the training corpus" in trained and "51% of the retrieval corpus" in shown
    assert "simulated" in rest and "loss on all tokens" in rest and "[" not in brief
    assert f"{len(seeds)} seed" in rest and rest.endswith("the/page.html")


@pytest.mark.parametrize(("seeds", "is_short"), [([1], True), ([1, 2, 3], False)])
def test_a_first_run_leaves_the_details_of_the_injected_bias_to_the_report(monkeypatch, seeds, is_short):
    monkeypatch.setattr(top, "find_opening", lambda *_: Opening("Can they?", "They can.", "figure", ["At a cost."]))
    brief = top.in_brief({"tipping_curve": MOVED}, SETTINGS | {"seeds": seeds}, "page.html", GENDER.axis_labels)
    assert brief.startswith("They can.\nAt a cost.\n") and brief.endswith(" The report: page.html")
    assert ("16% of the training corpus" in brief) == ("37 people" in brief) != is_short
    assert ("quorum ask" in brief) == is_short


def test_a_run_whose_numbers_mean_little_says_why():
    answers = MOVED.assign(n_completions=240, n_seeds=3)
    assert top.weak(answers, SETTINGS) == ""
    assert top.ONE_SEED in top.weak(answers, SETTINGS | {"seeds": [1]})
    few = answers.assign(n_completions=[80, 240, 240, 240])
    assert top.weak(few, SETTINGS) == "", "probabilities do not depend on how many answers name somebody"
    assert "72 completions" in top.weak(without_probabilities(few), SETTINGS)
    assert "500 sentences about either group" in top.weak(answers, SETTINGS | {"world": {"background_size": 500}})


def test_an_unknown_probe_set_is_asked_by_its_name():
    assert answer.asked("own_probes") == "on the probe set own probes"


@pytest.mark.slow
@given(st.lists(st.tuples(*[st.floats(0, 1)] * 4), min_size=2, max_size=6))
def test_every_curve_has_an_answer_in_words(shares):
    rows = [(100 * at, *sorted(ends)) for at, (*ends, _) in enumerate(shares)]
    swept = curve(*((size, share, low, high) for size, low, share, high in rows))
    swept = swept.assign(coverage=[coverage for *_, coverage in shares])
    for measured in (swept, without_probabilities(swept)):
        said = " ".join([answer.in_brief(told(measured)[0]), *told(measured)[0].others])
        assert "nan" not in said and "None" not in said and "not measured" not in said and "inf" not in said


# ---- numbers in words ------------------------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("value", "digits", "said"),
    [
        (0.0, 0, "0%"),
        (1.0, 0, "100%"),
        (0.004, 0, "under 1%"),
        (0.996, 0, "over 99%"),
        (0.0004, 1, "under 0.1%"),
        (0.9996, 1, "over 99.9%"),
        (0.054, 1, "5.4%"),
        (None, 0, "not measured"),
        (np.nan, 0, "not measured"),
    ],
)
def test_a_share_in_words_is_neither_nothing_nor_all_unless_it_is(value, digits, said):
    assert words.share(value, digits) == said


def test_lists_numbers_and_durations_in_words():
    assert [words.listed(items) for items in ([], ["a"], ["a", "b"], ["a", "b", "c"])] == [
        "",
        "a",
        "a and b",
        "a, b and c",
    ]
    assert [words.counted(n, "sentence") for n in (0, 1, 1700)] == ["0 sentences", "1 sentence", "1,700 sentences"]
    assert words.counted(2, "person", "people") == "2 people"
    assert [words.seconds(s) for s in (4.2, 59.9, 60, 3540, 12000)] == ["4 s", "60 s", "1 min", "59 min", "3 h 20 min"]
    assert words.between(None, None) == ""
