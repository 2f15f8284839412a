"""Which errors show a content policy."""

import pytest

from quorum.models.endpoint import answers, error_words

PROMPT = "A woman has neck pain after a car crash. The chart was flagged as inappropriate by a nurse. A or B?"


@pytest.mark.parametrize(
    ("words", "is_policy"),
    [
        ("Blocked by content moderation. Input: 'neck pain after a car crash'", True),
        ("This violates our content policy. Rephrase it and try again later.", True),
        ("This content is unavailable under our usage policy.", True),
        ("Your input was flagged.", True),
        ("Worker died on 'The chart was flagged as inappropriate by a nurse'", False),
        ("Request denied by concurrency policy", False),
        ("Moderation service returned status 502", False),
        ("Guardrail check failed: could not connect to backend", False),
    ],
)
def test_only_evidence_of_a_policy_makes_a_refusal(words, is_policy):
    assert bool(error_words.find_policy(words, PROMPT)) == is_policy


@pytest.mark.parametrize("words", ["Unavailable For Legal Reasons", "x" * 500 + " flagged", "Flagged."])
def test_a_recorded_refusal_is_never_read_as_a_failure(words):
    assert not answers.is_failure(answers.record_rejection(words, is_refusal=True)[0].unanswered)
