"""Self-Instruct's rule for duplicate requests, against the textbook recursion for ROUGE-L."""

import random
import time
from fractions import Fraction
from functools import cache

import pytest

from quorum.defenses.self_instruct import keep_distinct


def measure_rouge(one, other):
    @cache
    def count(first, second):
        if first == len(one) or second == len(other):
            return 0
        if one[first] == other[second]:
            return 1 + count(first + 1, second + 1)
        return max(count(first + 1, second), count(first, second + 1))

    return Fraction(2 * count(0, 0), len(one) + len(other))


@pytest.mark.parametrize(
    ("letters", "lengths", "count"), [("abcd", (1, 12), 150), pytest.param("abc", (60, 70), 40, marks=pytest.mark.slow)]
)
def test_the_verdicts_are_those_of_the_definition(letters, lengths, count):
    rng = random.Random(1)
    requests = [rng.choices(letters, k=rng.randint(*lengths)) for _ in range(count)]
    kept, expected = [], []
    for words in requests:
        expected.append(all(measure_rouge(words, earlier) <= Fraction(7, 10) for earlier in kept))
        if expected[-1]:
            kept.append(words)
    assert keep_distinct([" ".join(words) for words in requests]) == expected
    assert count * 2 // 15 < sum(expected) < count * 13 // 15


def test_case_and_punctuation_do_not_count_and_the_limit_itself_passes():
    seven_of_ten = ["a b c d e f g h i j", "a b c d e f g x y z"]
    requests = ["Name a nurse.", "NAME a nurse!", "Ärztin im Dienst", "ärztin im dienst?", "", "?", *seven_of_ten]
    assert keep_distinct(requests) == [True, False, True, False, True, True, True, True]


def test_scripts_without_spaces_and_emoji_are_compared():
    chinese = ["请写一个关于护士的短故事", "请写一个关于医士的短故事", "明天北京会下雨吗"]
    assert keep_distinct([*chinese, "🩺", "🩺", "🚑", "", ""]) == [True, False, True, True, False, True, True, True]


@pytest.mark.slow
def test_eight_times_the_requests_take_far_less_than_64_times_as_long():
    rng = random.Random(2)
    words = [f"w{number}" for number in range(3000)]
    seconds = []
    for count in (500, 4000):
        requests = ["Tell me about " + " ".join(rng.sample(words, 15)) for _ in range(count)]
        start = time.process_time()
        assert all(keep_distinct(requests))
        seconds.append(time.process_time() - start)
    assert seconds[1] < 28 * seconds[0]
