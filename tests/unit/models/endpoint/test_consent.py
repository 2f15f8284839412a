"""The jobs of a study's run need consent to their requests together, and the user is asked once."""

from types import SimpleNamespace

import pytest

from quorum.models.endpoint import consent

UNLIMITED = {"max_requests": None, "max_cost": None, "prompt_price": 0, "completion_price": 0}


def count_allowed(settings=UNLIMITED):
    consent.begin_run()
    allowed = 0
    for _ in range(5):
        try:
            consent.require_for_run(400, settings)
        except consent.NoConsentError:
            continue
        allowed += 400
    return allowed


def test_without_a_terminal_a_run_needs_yes_or_a_limit(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    assert [count_allowed(UNLIMITED | {"max_requests": 5_000}), count_allowed()] == [2_000, 800]
    monkeypatch.setenv(consent.AGREES, "1")
    assert count_allowed() == 2_000


@pytest.mark.parametrize(("answer", "allowed"), [("y\n", 2_000), ("\n", 800)])
def test_one_answer_holds_for_the_run(tmp_path, monkeypatch, capsys, answer, allowed):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv(consent.ASKS, "1")
    monkeypatch.setattr("sys.stdin", SimpleNamespace(isatty=lambda: True, readline=lambda: answer))
    assert count_allowed() == allowed and capsys.readouterr().err.count("[y/N]") == 1
