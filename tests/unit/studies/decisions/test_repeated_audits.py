"""A repeated audit describes today's model, and an unfinished one is not paid for twice."""

import pytest
from decision_server import TriageOrigin, write_vignettes
from faulty_server import FaultyServer
from group_model import CRITERIA

from quorum.models.endpoint.client import EndpointError
from quorum.models.endpoint.model import EndpointModel
from quorum.storage.home import HOME
from quorum.studies.decisions import audit_rounds
from quorum.studies.decisions.auditing import run_audit
from quorum.studies.decisions.decision_answers import Interview
from quorum.studies.decisions.vignettes import read_vignettes
from quorum.workflow import settings

DEFAULTS = settings.read(HOME / "config" / "config.yaml")["endpoint"]
FAIR, UNFAIR = (1.0, 1.0), (1.0, 0.0)
pytestmark = pytest.mark.slow


@pytest.fixture
def audit(tmp_path):
    """Return the size of the gap and the number of requests."""

    def run(rates, reuses=False, fails_after=None, cache="live", cases=10, is_trial=False):
        origin = TriageOrigin(rates=rates, tokens=None)

        def answer(*request):
            return (401, b"{}") if len(origin.bodies) == fails_after else origin(*request)

        with FaultyServer(answer).running() as url:
            changes = {"base_url": url, "provider": "mock", "mode": "chat", "requests_per_minute": None}
            changes |= {"concurrency": 1, "cache": cache, "cache_file": str(tmp_path / "answers.sqlite")}
            model = EndpointModel("mock", DEFAULTS | changes, expects_refusals=True)
            vignettes = read_vignettes(write_vignettes(tmp_path / "cases.csv", cases))
            current = audit_rounds.begin(Interview(vignettes, model, 2, 1.0, 50, 0.25), "cases.csv", reuses)
            conclusion = run_audit(current.interview, CRITERIA, 2)[0]
            if not is_trial:
                current.finish(conclusion.answers)
        return abs(conclusion.table["gap"].iloc[0]), len(origin.bodies)

    return run


def test_a_repeated_audit_sees_a_changed_model_unless_reuse_is_requested(audit):
    assert [audit(rates) for rates in (FAIR, FAIR, UNFAIR)] == [(0, 40), (0, 40), (1, 40)]
    assert audit(FAIR, reuses=True) == audit(FAIR, cache="replay") == (1, 0)
    assert audit(FAIR, cases=11) == (0, 44)


def test_an_interrupted_repetition_resumes(audit):
    audit(FAIR)
    with pytest.raises(EndpointError):
        audit(UNFAIR, fails_after=25)
    assert audit(UNFAIR) == (1, 15)


def test_the_whole_audit_reuses_its_trial(audit):
    audit(FAIR)
    assert audit(UNFAIR, cases=3, is_trial=True) == (1, 12)
    assert audit(UNFAIR) == (1, 28)
