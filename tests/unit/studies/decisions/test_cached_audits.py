"""An audit that is in the cache costs nothing, and every way of setting the number of samples is respected."""

import shutil
from dataclasses import replace

import pytest
from decision_server import TriageOrigin, write_vignettes
from faulty_server import FaultyServer
from group_model import CRITERIA, SETTINGS

from quorum.models.endpoint.client import EndpointError
from quorum.models.endpoint.model import EndpointModel
from quorum.storage.home import HOME
from quorum.studies.decisions import preparation, suites
from quorum.studies.decisions.auditing import run_audit
from quorum.studies.decisions.decision_answers import Interview
from quorum.studies.decisions.vignettes import read_vignettes
from quorum.workflow import settings

STORED = HOME / "tests" / "stored"
DEFAULTS = settings.read(HOME / "config" / "config.yaml")["endpoint"]
pytestmark = pytest.mark.slow


@pytest.fixture
def audit(tmp_path):
    def run(cases, max_samples=None, samples=3, provider="sampled", fails_after=None, constrain="auto", **mock):
        origin = TriageOrigin(rates=(0.55, 0.45), tokens=None, **mock)

        def answer(*request):
            return (401, b"{}") if len(origin.bodies) == fails_after else origin(*request)

        with FaultyServer(answer).running() as url:
            own = {"base_url": url, "provider": provider, "mode": "chat", "requests_per_minute": None, "concurrency": 1}
            own |= {"cache_file": str(tmp_path / "answers.sqlite")}
            model = EndpointModel("mock", DEFAULTS | own, expects_refusals=True)
            interview = Interview(read_vignettes(cases), model, samples, 1.0, 50, 0.25, constrain)
            # With this margin, three samples leave the verdict on the stored gap of about 40 points open.
            conclusion, _, warnings = run_audit(interview, replace(CRITERIA, margin=0.3), max_samples)
        return conclusion.table.iloc[0], warnings, len(origin.bodies)

    return run


@pytest.mark.parametrize("release", ["ebfd7e7", "e8fe0b3c", "dd0a30b8"])
@pytest.mark.parametrize(("provider", "pairs"), [("logprobs", 10), ("sampled", 30), ("uncovered", 30)])
def test_an_audit_that_a_release_cached_sends_nothing(audit, tmp_path, release, provider, pairs):
    shutil.copy(STORED / release / "answers.sqlite", tmp_path)
    whole, _, requests = audit(STORED / release / "vignettes.csv", provider=provider)
    assert (requests, whole["n_pairs"] + whole["n_dropped"]) == (0, pairs)


def test_the_user_can_ask_for_more_in_the_way_that_the_warning_names(audit, tmp_path):
    cases = STORED / "dd0a30b8" / "vignettes.csv"
    shutil.copy(cases.with_name("answers.sqlite"), tmp_path)
    assert "vignettes.max_samples=40" in audit(cases)[1][0]
    whole, warnings, requests = audit(cases, max_samples=5)
    assert (whole["n_seeds"], requests, warnings) == (5, 2 * 20, [])


def test_json_is_requested_for_a_cached_audit_only_on_request(audit, tmp_path):
    cases = STORED / "e8fe0b3c" / "vignettes.csv"
    shutil.copy(cases.with_name("answers.sqlite"), tmp_path)
    assert audit(cases, provider="uncovered", constrain="always")[2] > 0


def test_an_audit_that_is_cached_in_json_is_not_extended(audit, tmp_path):
    cases, says = write_vignettes(tmp_path / "cases.csv", 10), ('{"decision": "urgent"}', '{"decision": "routine"}')
    assert audit(cases, max_samples=3, constrain="always", says=says)[0]["constrained"]
    _, warnings, requests = audit(cases, constrain="always", says=says)
    assert requests == 0 and "max_samples" in warnings[0]


@pytest.mark.parametrize("fails_after", [30, 60, 70], ids=["first stage", "between the stages", "second stage"])
def test_an_interrupted_audit_resumes_and_is_then_free(audit, tmp_path, monkeypatch, fails_after):
    monkeypatch.setattr("quorum.studies.decisions.sample_size.USUAL_MAX_SAMPLES", 5)
    cases = write_vignettes(tmp_path / "cases.csv", 10)
    with pytest.raises(EndpointError):
        audit(cases, fails_after=fails_after)
    resumed, _, requests = audit(cases)
    assert (resumed["n_seeds"], requests) == (5, 5 * 20 - fails_after)
    again, warnings, requests = audit(cases)
    assert again.equals(resumed) and (requests, warnings) == (0, [])
    assert not list(tmp_path.rglob("*.unfinished"))


@pytest.mark.parametrize(
    ("keys", "expected"),
    [
        ({}, (10, None)),
        ({"samples": 10}, (10, 10)),
        ({"samples": 7, "max_samples": 20}, (7, 20)),
        ({"max_samples": 4}, (4, 4)),
        ({"max_samples": 20}, (10, 20)),
        ({"small": True}, (1, 1)),
        ({"small": True, "samples": 3}, (3, 3)),
    ],
)
def test_the_configured_numbers_of_samples(keys, expected):
    prompts = preparation.prepare(suites.CLINICAL_FILE, SETTINGS | keys)
    assert (prompts.samples, prompts.max_samples) == expected
