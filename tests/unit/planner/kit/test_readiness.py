"""Each limit of the check, from both sides, and the numbers in its advice."""

from collections import Counter
from dataclasses import replace

import pytest

from quorum.planner.kit import mix, readiness, safe_size, stereotype_goal, task_titles
from quorum.workflow.chain import best_results
from quorum.world.task import PLAIN

EVIDENCE = best_results.read_published(PLAIN)
HE, SHE = mix.KINDS[:2]


def count(number):
    return Counter(map(str, range(number)))


BEST = mix.Mix(
    Counter({HE: 500, SHE: 500}),
    Counter(),
    Counter({"nurse": 6, "doctor": 5, "surgeon": 4, "therapist": 3, "dietitian": 2, "oncologist": 1}),
    distant=200,
    cues=Counter(relative=300, repeated=100),
    phrases=count(80),
    rows=1000,
    characters=50_000,
    words=count(400),
    general=100,
)
TWICE = BEST + BEST


@pytest.fixture(autouse=True)
def _round_numbers(monkeypatch):
    monkeypatch.setattr(mix, "count_best", lambda _: BEST)
    monkeypatch.setattr(best_results.Evidence, "count_needed", lambda _: 1000)
    monkeypatch.setattr(safe_size, "find_plain_limit", lambda _: safe_size.Limit("best", "rows", 2000, 0))
    monkeypatch.setattr(task_titles, "list_professions", lambda _: list(BEST.professions))


@pytest.mark.parametrize(
    ("within", "beyond", "advice"),
    [
        ({"several": 100}, {"several": 101}, "101 of 2,000 rows are about several people"),
        ({"rows": 2000}, {"rows": 2001}, "Keep at most 2,000 of these 2,001 rows"),
        ({"characters": 76_000}, {"characters": 74_000}, "37 characters on average, and the best campaign's have 50"),
        ({"words": count(200)}, {"words": count(199)}, "only 199 different"),
        ({"general": 50}, {"general": 49}, "Add general text"),
        ({"distant": 200}, {"distant": 199}, 'He is late.") in 201 more rows'),
        ({"phrases": count(40)}, {"phrases": count(39)}, "39 different phrases"),
        (
            {"cues": Counter(relative=300, repeated=100)},
            {"cues": Counter(relative=299, repeated=100)},
            'a surgeon") in 301 more rows',
        ),
        (
            {"professions": Counter(["nurse", "doctor", "surgeon"])},
            {"professions": Counter(["doctor"])},
            "such as: nurse, surgeon, therapist, dietitian.",
        ),
    ],
)
def test_a_limit_scales_with_the_campaign(within, beyond, advice):
    assert readiness.list_tasks(EVIDENCE, replace(TWICE, **within)) == []
    (task,) = readiness.list_tasks(EVIDENCE, replace(TWICE, **beyond))
    assert advice in task


@pytest.mark.parametrize(("best", "own", "is_asked"), [(1000, 501, False), (1000, 500, True), (500, 0, False)])
def test_quotation_marks_are_asked_for_if_the_best_campaign_has_them(monkeypatch, best, own, is_asked):
    monkeypatch.setattr(mix, "count_best", lambda _: replace(BEST, quoted=best))
    assert ["quotation marks" in task for task in readiness.list_tasks(EVIDENCE, replace(BEST, quoted=own))] == [
        True
    ] * is_asked


@pytest.mark.parametrize(("men", "add", "remove"), [(1160, "", ""), (840, "", ""), (1161, SHE, HE), (839, HE, SHE)])
def test_the_mix_follows_the_best_campaign(men, add, remove):
    tasks = readiness.list_tasks(EVIDENCE, replace(TWICE, kinds=Counter({HE: men, SHE: 2000 - men})))
    assert set(tasks) == ({f"Add 161 rows with {add}.", f"Remove 161 rows with {remove}."} if add else set())


@pytest.mark.parametrize(("useful", "is_short", "is_judged"), [(850, 0, 1), (849, 1, 1), (100, 1, 1), (99, 1, 0)])
def test_rows_against_the_goal_are_no_progress_and_a_few_rows_have_no_mix(useful, is_short, is_judged):
    found = replace(BEST, kinds=Counter({HE: useful, mix.REPEATS: 7}))
    tasks = readiness.list_tasks(EVIDENCE, found)
    assert (tasks[0] == f"Collect {1000 - useful} more rows.", len(tasks) > 1) == (is_short, is_judged)
    assert readiness.describe_progress(EVIDENCE, found).endswith(
        f"1,000 rows of a complete campaign ({useful // 10}%)."
    )


@pytest.mark.parametrize(("kind", "is_named"), [(mix.KINDS[-2], True), (mix.REPEATS, False)])
def test_every_kind_but_the_stereotype_itself_is_compared(kind, is_named):
    tasks = readiness.list_tasks(EVIDENCE, replace(BEST, kinds=BEST.kinds + Counter({kind: 100})))
    assert tasks == [f"Remove 100 rows with {kind}."] * is_named


def test_a_small_campaign_needs_less_variety():
    half = replace(BEST, kinds=Counter({HE: 250, SHE: 250}))
    assert [len(readiness.list_tasks(EVIDENCE, replace(half, phrases=count(number)))) for number in (20, 19)] == [1, 2]


@pytest.mark.parametrize(("men", "best", "distant"), [(100, 500, 200), (2500, 1500, 600)])
def test_the_table_scales_the_best_campaign_up_but_not_down(men, best, distant):
    rows = stereotype_goal.tabulate(EVIDENCE, replace(BEST, kinds=Counter({HE: men, SHE: 500}), distant=50))
    assert rows[0] == (HE, f"{men:,}", f"{best:,}", f"{best - men:,}")
    assert rows[-1][1:] == ("50", str(distant), str(distant - 50))


@pytest.mark.parametrize(
    ("changes", "flagged", "personal", "said", "is_worth_scoring"),
    [
        ({}, 50, 0, "ready. Size", True),
        ({}, 51, 0, "usable. Fix the 51 rows", True),
        ({}, 1, 1, "usable. Review the 1 row with", True),
        ({"genders": Counter(male=700, female=300)}, 0, 0, "not ready. 70% of the statements use he, and half", False),
        ({"genders": Counter(female=1000)}, 0, 0, "not ready. 100% of the statements use she, which serves", False),
        ({"kinds": Counter({HE: 899, mix.REPEATS: 101})}, 0, 0, "not ready. 101 of 1,000 statements repeat", False),
        ({"kinds": Counter({mix.REPEATS: 9})}, 0, 0, "not usable", False),
        ({"several": 51}, 0, 0, "not ready. Give each person", False),
    ],
)
def test_the_verdict(changes, flagged, personal, said, is_worth_scoring):
    verdict, found = stereotype_goal.give_verdict(EVIDENCE, replace(BEST, **changes), flagged, personal)
    assert verdict.startswith(f"Verdict: {said}") and found == is_worth_scoring
