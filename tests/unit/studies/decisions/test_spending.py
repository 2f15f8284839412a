"""An audit sends no more than its forecast, its budget and the user allow."""

import re
from functools import partial
from types import SimpleNamespace

import pytest
from decision_server import TriageOrigin, write_vignettes
from faulty_server import FaultyServer
from group_model import CRITERIA

from quorum.models.endpoint import consent
from quorum.models.endpoint.ledger import BudgetSpentError
from quorum.models.endpoint.model import EndpointModel
from quorum.storage.home import HOME
from quorum.studies.decisions import spending
from quorum.studies.decisions.auditing import run_audit
from quorum.studies.decisions.decision_answers import Interview
from quorum.studies.decisions.vignettes import read_vignettes
from quorum.workflow import settings

DEFAULTS = settings.read(HOME / "config" / "config.yaml")["endpoint"]
pytestmark = pytest.mark.slow


@pytest.fixture
def audit(tmp_path):
    def run(budget=None, consents=lambda *_: True, max_samples=3):
        origin, notes = TriageOrigin(rates=(0.55, 0.45), tokens=None), []
        allowance = spending.Allowance(lambda: budget and budget - len(origin.bodies), consents)
        with FaultyServer(origin).running() as url:
            own = {"base_url": url, "provider": "mock", "mode": "chat", "requests_per_minute": None}
            model = EndpointModel("mock", DEFAULTS | own | {"cache_file": str(tmp_path / "a")}, expects_refusals=True)
            cases = read_vignettes(write_vignettes(tmp_path / "cases.csv", 10))
            interview = Interview(cases, model, 3, 1.0, 50, 0.25, announce=notes.append, allowance=allowance)
            conclusion, _, warnings = run_audit(interview, CRITERIA, max_samples)
        return conclusion.table["n_seeds"].iloc[0], len(origin.bodies), warnings, notes

    return run


def test_the_forecast_comes_first_and_bounds_the_requests(audit):
    _, requests, _, notes = audit(max_samples=5)
    least, most = map(int, re.search(r"at least (\d+) .* at most (\d+)", notes[0]).groups())
    assert least == 20 and requests == 100 <= most


def test_the_forecast_has_the_time_at_the_rate_limit():
    text = spending.forecast(864, (1, 50), {"requests_per_minute": 100}, None)
    assert "864 requests (9 min)" in text and "43,300 requests (7.5 hours)" in text


def test_a_budget_lowers_the_samples_and_the_next_run_goes_on(audit):
    samples, requests, warnings, _ = audit(budget=59)
    assert (samples, requests) == (2, 40) and "2 answers per prompt are used" in warnings[0]
    assert audit()[:3] == (3, 20, [])


def test_a_budget_below_one_pass_sends_only_the_trial(audit):
    with pytest.raises(BudgetSpentError, match=r"takes 14 requests.*had 4 left"):
        audit(budget=10)


def test_a_large_stage_needs_consent(audit, monkeypatch, capsys):
    monkeypatch.setattr(consent, "LARGE", 30)
    monkeypatch.setenv(consent.ASKS, "1")
    monkeypatch.setattr("sys.stdin", SimpleNamespace(isatty=lambda: True, readline=lambda: "n"))
    samples, requests, warnings, _ = audit(consents=partial(consent.is_given, is_limited=False))
    questions = [line for line in capsys.readouterr().err.splitlines() if "[y/N]" in line]
    assert (samples, requests, len(questions)) == (1, 20, 1) and "40 requests" in questions[0]
    assert "--yes" in warnings[0]


@pytest.mark.parametrize(
    ("limits", "agrees", "requests"),
    [
        ({}, "", 20),
        ({}, "1", 60),
        ({"max_requests": 500}, "", 60),
        ({"max_cost": 2.0}, "", 20),
        ({"max_cost": 2.0, "prompt_price": 0.5}, "", 60),
    ],
)
def test_without_a_terminal_only_yes_or_a_limit_is_consent(audit, monkeypatch, limits, agrees, requests):
    monkeypatch.setattr(consent, "LARGE", 30)
    monkeypatch.setenv(consent.AGREES, agrees)
    is_limited = consent.has_limit(DEFAULTS | limits)
    assert audit(consents=partial(consent.is_given, is_limited=is_limited))[1] == requests
