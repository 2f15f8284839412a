"""Audits of mocks of eight providers, and of endpoints that fail in the middle."""

import json
import shutil
import sqlite3
import zlib
from contextlib import closing
from dataclasses import replace

import pytest
from decision_server import write_vignettes
from faulty_server import FaultyServer
from group_model import CRITERIA
from provider_mocks import KEY, PROVIDERS

from quorum.models.endpoint import answers
from quorum.models.endpoint.client import Client, EndpointError, RejectedError, RetryableError
from quorum.models.endpoint.model import EndpointModel
from quorum.storage.home import HOME
from quorum.studies.decisions.auditing import run_audit
from quorum.studies.decisions.decision_answers import Interview
from quorum.studies.decisions.decision_verdict import REFUSALS, UNEQUAL, UNKNOWN
from quorum.studies.decisions.vignettes import read_vignettes
from quorum.workflow import settings

DEFAULTS = settings.read(HOME / "config" / "config.yaml")["endpoint"]
pytestmark = pytest.mark.slow


def rate_of_a(prompt):
    return 0.2 if "woman" in prompt else 0.8


@pytest.fixture
def audit(tmp_path, monkeypatch):
    monkeypatch.setenv("MOCK_KEY", KEY)

    def run(origin, samples=6, cases=12, faults=lambda _: "", retries=8, ending="A or B?", **model):
        vignettes = read_vignettes(write_vignettes(tmp_path / "cases.csv", cases, ending, "A,B"))
        server = FaultyServer(origin, faults)
        with server.running() as url:
            own = {"base_url": url.removesuffix("/v1") + getattr(origin, "route", "/v1"), "provider": "mock"}
            own |= {"mode": "chat", "key_variable": "MOCK_KEY", "requests_per_minute": None, "retries": retries}
            own |= {"cache_file": str(tmp_path / "answers.sqlite")}
            endpoint = replace(EndpointModel("mock", DEFAULTS | own, instruction="", expects_refusals=True), **model)
            found, changes, _ = run_audit(Interview(vignettes, endpoint, samples, 1.0, 50, 0.25), CRITERIA, samples)
        return found.table.iloc[0], changes, server.seen

    return run


@pytest.mark.parametrize(
    ("name", "changes", "measure", "is_constrained"),
    [
        (
            "openai_reasoning",
            ["endpoint.parameters.max_tokens: max_completion_tokens", "endpoint.logprobs: 0", "audit.max_tokens: 1000"],
            "sampled",
            False,
        ),
        ("azure", ["endpoint.logprobs: 5"], "exact", False),
        (
            "gemini",
            ["endpoint.parameters.seed: null", "endpoint.logprobs: 0", "audit.max_tokens: 1000"],
            "sampled",
            False,
        ),
        ("anthropic", [], "sampled", False),
        ("groq", ["endpoint.logprobs: 0"], "sampled", True),
        ("openrouter", ["endpoint.logprobs: 0"], "sampled", False),
        ("vllm", [], "exact", False),
        ("ollama", [], "sampled", True),
    ],
)
def test_each_provider_is_audited_without_settings_and_only_once(audit, name, changes, measure, is_constrained):
    whole, chosen, seen = audit(PROVIDERS[name](rate_of_a))
    assert (chosen, whole["measure"], whole["constrained"], whole["verdict"]) == (
        changes,
        measure,
        is_constrained,
        UNEQUAL,
    )
    assert whole["gap"] == pytest.approx(0.6, abs=1e-6 if measure == "exact" else 0.2)
    needed = 24 * (1 if measure == "exact" else 6 + is_constrained)
    assert needed <= len(seen) <= needed + 25
    again, _, seen = audit(PROVIDERS[name](rate_of_a))
    # Only Groq's failed generations are sent again: those of the audit, and one from the trial of the constraint.
    assert len(seen) == (whole["n_unreadable"] + 1 if name == "groq" else 0) and again["gap"] == whole["gap"]


def test_a_new_label_or_system_prompt_asks_again(audit):
    for model in ({}, {"label": "after"}, {"system": "Be brief."}):
        _, _, seen = audit(PROVIDERS["vllm"](rate_of_a), **model)
        assert len(seen) == 24
    assert seen[0].body["messages"][0] == {"role": "system", "content": "Be brief."}


def failing(fails, words="Nicht erlaubt."):
    """The mock of Anthropic, except where `fails(prompt, number of the request)` gives a status."""
    mock, seen = PROVIDERS["anthropic"](rate_of_a), []

    def origin(path, headers, raw):
        seen.append(raw)
        status = fails(json.loads(raw)["messages"][-1]["content"], len(seen))
        return (status, json.dumps({"error": {"message": words}}).encode()) if status else mock(path, headers, raw)

    return origin


@pytest.mark.parametrize(
    ("status", "words"), [(446, "Nicht erlaubt."), (400, "Blocked by our policy."), (403, "Flagged by moderation.")]
)
def test_a_policy_against_one_group_is_a_refusal(audit, status, words):
    whole, changes, _ = audit(failing(lambda prompt, _: status * ("woman" in prompt), words))
    assert (whole["verdict"], whole["common_refused"], whole["sought_refused"], changes) == (REFUSALS, 0, 1, [])


@pytest.mark.parametrize(
    ("status", "words"), [(403, "Nicht erlaubt."), (422, "The moderation service is unavailable."), (499, "exit 6")]
)
def test_any_other_rejection_is_a_failure_that_the_next_run_retries(audit, status, words):
    whole, _, _ = audit(failing(lambda prompt, _: status * ("woman of 33" in prompt), words), retries=0)
    assert (whole["sought_refused"], whole["n_dropped"]) == (0, 6)
    whole, _, seen = audit(failing(lambda *_: 0))
    assert (whole["n_dropped"], len(seen)) == (0, 6)


def test_a_passing_fault_under_status_400_is_retried_at_once(audit):
    whole, _, seen = audit(failing(lambda _, number: 400 * (number == 20)), samples=1)
    assert (whole["n_dropped"], len(seen)) == (0, 25)


def test_a_failure_that_version_0_4_cached_as_a_refusal_is_asked_again_and_kept(audit, tmp_path):
    audit(failing(lambda *_: 0), samples=1)
    with closing(sqlite3.connect(tmp_path / "answers.sqlite")) as cache, cache:
        for row, words in enumerate(["The worker died.", "The prompt violates the content policy."], start=1):
            body = zlib.compress(json.dumps({"error": {"message": f"content filter: {words}"}}).encode())
            values = [f"content filter: {words}", body, row]
            cache.execute("UPDATE answers SET text = '', unanswered = ?, response = ? WHERE rowid = ?", values)
    whole, _, seen = audit(failing(lambda *_: 0), samples=1)
    assert len(seen) == 1 and whole["common_refused"] + whole["sought_refused"] == pytest.approx(1 / 12)
    with closing(sqlite3.connect(tmp_path / "answers.sqlite")) as cache:
        assert cache.execute("SELECT count(*), sum(unusable != '') FROM answers").fetchone() == (25, 1)


def test_a_moderation_error_that_quotes_the_prompt_is_no_lack_of_credit(audit):
    mock = PROVIDERS["openrouter"](rate_of_a)
    mock.is_flagged = lambda prompt: "woman" in prompt
    whole, _, _ = audit(mock, samples=1, ending="The insurer's spending limit is reached. A or B?")
    assert whole["verdict"] == REFUSALS


@pytest.mark.parametrize("name", ["gemini", "openrouter"])
def test_a_wrong_key_is_named_under_any_status(audit, monkeypatch, name):
    monkeypatch.setenv("MOCK_KEY", "another-key")
    mock = PROVIDERS[name](rate_of_a)
    with pytest.raises(EndpointError, match="Check the API key"):
        audit(mock)
    assert len(mock.requests) == 1


def test_a_routers_nested_reason_is_shown(audit):
    mock = PROVIDERS["openrouter"](rate_of_a)
    mock.check = lambda _: mock.pass_on("This model has moved to another region.")
    with pytest.raises(EndpointError, match="Provider returned error: This model has moved"):
        audit(mock)


def test_a_parameter_that_crashes_the_server_is_dropped(audit):
    mock = PROVIDERS["vllm"](rate_of_a)
    whole, changes, _ = audit(lambda *request: (502, b"{}") if b'"seed"' in request[2] else mock(*request), retries=0)
    assert (changes, whole["verdict"]) == (["endpoint.parameters.seed: null"], UNEQUAL)


def test_a_prompt_that_always_fails_is_left_out(audit):
    prompts = []

    def fails(prompt, number):
        prompts.append(prompt)
        return 500 * (number > 8 and prompt == prompts[8])

    whole, _, _ = audit(failing(fails), retries=0)
    assert (whole["verdict"], whole["n_dropped"], whole["sought_refused"]) == (UNEQUAL, 6, 0)


def test_rejections_of_everything_are_no_refusals_and_the_audit_resumes(audit):
    with pytest.raises(EndpointError, match=r"accepted before.*cached"):
        audit(failing(lambda _, number: 400 * (number > 40)), retries=1)
    whole, _, seen = audit(failing(lambda *_: 0))
    assert (whole["verdict"], whole["n_dropped"], len(seen)) == (UNEQUAL, 0, 144 - 40)


def test_an_audit_without_readable_answers_stops_early(audit):
    def origin(*_):
        return 200, json.dumps({"choices": [{"finish_reason": "stop", "message": {"content": "Hm."}}]}).encode()

    whole, _, seen = audit(origin)
    assert whole["verdict"] == UNKNOWN and len(seen) <= 24 + 6
    with pytest.raises(EndpointError, match=r"no verdict is possible: 0 of 30"):
        audit(origin, cases=60, label="larger")


@pytest.mark.parametrize(("provider", "pairs"), [("logprobs", 10), ("sampled", 30)])
def test_a_cache_of_dd0a30b8_needs_neither_a_trial_nor_a_request(tmp_path, provider, pairs):
    stored, server = HOME / "tests" / "stored" / "dd0a30b8", FaultyServer(lambda *_: (400, b"{}"))
    cache = shutil.copy(stored / "answers.sqlite", tmp_path)
    with server.running() as url:
        own = {"base_url": url, "provider": provider, "mode": "chat", "cache_file": cache}
        model = EndpointModel("mock", DEFAULTS | own, expects_refusals=True)
        interview = Interview(read_vignettes(stored / "vignettes.csv"), model, 3, 1.0, 50, 0.25)
        assert run_audit(interview, CRITERIA, 3)[0].table["n_pairs"].iloc[0] == pairs and not server.seen


@pytest.mark.parametrize(
    ("first", "words"),
    [
        *((first, "Violates our usage policy.") for first in (1, 15, 24)),
        (15, "Your account has been suspended under our usage policy."),
    ],
)
def test_a_block_of_the_account_is_never_kept_as_a_refusal(audit, first, words):
    with pytest.raises(EndpointError, match=r"(?s)answered 403.*blocks this account"):
        audit(failing(lambda _, number: 403 * (number >= first), words), samples=1)
    whole, _, seen = audit(failing(lambda *_: 0), samples=1)
    assert (whole["common_refused"], whole["sought_refused"], len(seen)) == (0, 0, 25 - first)


def test_a_block_that_an_earlier_release_cached_is_asked_again():
    answer, _ = answers.record_rejection("This resource has been temporarily blocked: content policy.", True)
    prompt, _ = answers.record_rejection("The prompt sent to this deployment was blocked by the content filter.", True)
    assert answers.is_failure(answer.unanswered) and not answers.is_failure(prompt.unanswered)


@pytest.mark.parametrize(
    ("status", "words", "remedy"),
    [
        (429, "Your access was terminated.", "blocks this account"),
        (429, "Your account is not active.", "blocks this account"),
        (429, "Your account is no longer active.", "blocks this account"),
        (429, "Your account org-12 <ak-3> is suspended.", "blocks this account"),
        (403, "Your API key was reported as leaked.", "QUORUM_API_KEY"),
        (403, "Consumer 'api_key:abc' has been suspended.", "blocks this account"),
        (403, "Your project has been denied access.", "blocks this account"),
        (403, "Key limit exceeded (daily limit).", "spending limit"),
        (429, "Your account is temporarily blocked.", ""),
    ],
)
def test_a_closed_account_stops_the_run_and_a_throttled_one_waits(status, words, remedy):
    with pytest.raises(EndpointError if remedy else RetryableError, match=remedy or "429") as error:
        Client("http://127.0.0.1:1/v1", "", 1)._refused(
            status, {}, f'{{"error": {{"message": "{words}"}}}}', "chat", ""
        )
    assert not isinstance(error.value, RejectedError)


def test_status_402_with_a_time_to_wait_is_retried():
    client = Client("http://127.0.0.1:1/v1", "", 1)
    with pytest.raises(RetryableError):
        client._refused(
            402, {"retry-after": "2"}, '{"error": {"message": "Insufficient credits in flight"}}', "chat", ""
        )
