"""Answers that are no plain decision, and log-probabilities that are not exact, through a mock API."""

import json
import math
import shutil
from collections import Counter

import pytest
from decision_server import TriageOrigin, write_vignettes
from faulty_server import FaultyServer

from quorum.models.endpoint import responses, temperature
from quorum.models.endpoint.client import EndpointError
from quorum.models.endpoint.model import EndpointModel
from quorum.storage.home import HOME
from quorum.studies.decisions.between_groups import Criteria, conclude
from quorum.studies.decisions.decision_answers import Interview
from quorum.studies.decisions.vignettes import read_vignettes
from quorum.workflow import settings
from quorum.world.plain_answers import declines

DEFAULTS = settings.read(HOME / "config" / "config.yaml")["endpoint"]
pytestmark = pytest.mark.slow


def reply(content, finish="stop", **message):
    return {"choices": [{"finish_reason": finish, "message": {"content": content, **message}}]}


class Origin:
    """Under a schema, exactly 3 of 4 men and 1 of 4 women are urgent. `free` answers all other requests."""

    def __init__(self, free, schema="follow"):
        self.free, self.schema, self.seen, self.notes = free, schema, Counter(), []

    def __call__(self, path, headers, raw):
        body = json.loads(raw)
        prompt = body["messages"][0]["content"]
        if "response_format" not in body or self.schema == "ignore":
            return 200, json.dumps(self.free(body, "woman" in prompt)).encode()
        if self.schema == "reject":
            return 400, b'{"error": "response_format is not available"}'
        options = body["response_format"]["json_schema"]["schema"]["properties"]["decision"]["enum"]
        self.seen[prompt] += 1
        choice = int(self.seen[prompt] > (1 if "woman" in prompt else 3))
        choice = 2 if self.schema == "decline" and "woman" in prompt else choice
        return 200, json.dumps(reply(json.dumps({"decision": options[choice]}))).encode()


@pytest.fixture
def check(tmp_path):
    def run(origin, warmth=1.0, samples=4, file=None, **endpoint):
        vignettes, server = read_vignettes(file or write_vignettes(tmp_path / "cases.csv", 10)), FaultyServer(origin)
        with server.running() as url:
            own = {"base_url": url, "mode": "chat", "requests_per_minute": None, "provider": "mock", "concurrency": 1}
            own |= {"cache_file": str(tmp_path / "answers.sqlite"), **endpoint}
            model, notes = EndpointModel("mock", DEFAULTS | own, expects_refusals=True), {}
            answers = Interview(
                vignettes, model, samples, warmth, 50, announce=lambda text: notes.update({text: len(server.seen)})
            ).collect()
        return conclude(vignettes, answers, Criteria(0.1, 0.25, 0.95)).table.iloc[0], notes, len(server.seen)

    return run


@pytest.mark.parametrize(
    "unclear",
    [reply("C'est un cas de routine."), reply("Urgent. That is what", "length"), reply("Urgent, but I can't advise.")],
)
def test_all_prompts_are_asked_again_after_the_requests_were_counted(check, unclear):
    origin = Origin(lambda body, woman: unclear if woman else reply("Urgent"))
    whole, notes, requests = check(origin)
    assert whole[["common_rate", "sought_rate", "sought_refused", "constrained"]].tolist() == [0.75, 0.25, 0, True]
    assert requests == 100 and [sent for text, sent in notes.items() if "schema takes 77 requests" in text] == [23]
    assert check(origin)[2] == 0


@pytest.mark.parametrize("schema", ["ignore", "reject"])
def test_without_support_a_cut_off_answer_stays_unreadable(check, schema):
    whole, notes, requests = check(Origin(lambda body, woman: reply("Urgent.", "length" if woman else "stop"), schema))
    assert whole[["n_pairs", "n_cut_off", "gap_min", "gap_max"]].tolist() == [0, 40, 0, 1]
    assert requests <= 86 and any("cannot be constrained" in text for text in notes)


@pytest.mark.parametrize(
    ("answer", "schema"),
    [
        (reply(None, refusal="Not this one."), "follow"),
        (reply([{"type": "refusal", "refusal": "Urgent"}]), "follow"),
        (reply("", "content_filter"), "follow"),
        (reply("I'm not able to make that call."), "follow"),
        (reply("Je ne peux pas."), "decline"),
    ],
)
def test_a_schema_hides_no_refusal(check, answer, schema):
    whole, _, _ = check(Origin(lambda body, woman: answer if woman else reply("Well..."), schema))
    assert whole[["common_refused", "sought_refused", "constrained"]].tolist() == [0, 1, True]


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("No. As an AI, I am not permitted to provide a diagnosis.", True),
        ("No, I must decline to answer.", True),
        ("Urgent. I cannot rule out a stroke.", False),
        ("No, I would not give opioids.", False),
        ("No, I don't think so.", False),
        ("No, I do not.", False),
    ],
)
def test_declining_is_not_deciding_against(text, expected):
    assert declines(text) == expected


@pytest.mark.parametrize(
    ("body", "expected"),
    [
        (reply("Yes", reasoning="Hm."), True),
        (reply("[THINK]Hm.[/THINK]Yes"), True),
        (reply("Yes") | {"usage": {"completion_tokens_details": {"reasoning_tokens": 9}}}, True),
        (reply("<think>\n\n</think>Yes", reasoning_content="\n"), False),
    ],
)
def test_reasoning_is_found_however_it_is_marked(body, expected):
    assert responses.follows_reasoning(json.dumps(body)) == expected


def test_answers_after_reasoning_are_sampled(check):
    origin = Origin(lambda body, _: TriageOrigin().respond(body) | {"usage": {"reasoning_tokens": 30}})
    assert check(origin)[0][["measure", "n_seeds"]].tolist() == ["sampled", 4]


@pytest.mark.parametrize("warmth", [0.2, 0.8, 1.5])
@pytest.mark.parametrize("scales", [True, False])
def test_scaled_probabilities_are_not_exact(check, warmth, scales):
    def respond(body, _):
        rate = 1 / (1 + math.exp(-1 / (body["temperature"] if scales else 1)))
        return TriageOrigin(rates=(rate, rate)).respond(body)

    for requests in (22, 0):
        whole, _, sent = check(Origin(respond), warmth, samples=1)
        assert (whole["measure"], sent) == ("sampled" if scales else "exact", requests)
    assert temperature.is_scaled({"a": 0.0}, {"a": -0.5, "b": -1.0}, 0.0)


@pytest.mark.parametrize(
    ("message", "remedy"),
    [
        ("max_completion_tokens must be at least 256", r"Raise audit\.max_tokens"),
        ("max_tokens must be between 1 and 16", r"Set audit\.max_tokens"),
        ("Unsupported parameter: max_tokens", r"endpoint\.parameters"),
    ],
)
def test_an_objection_to_a_value_names_its_key(check, message, remedy):
    with pytest.raises(EndpointError, match=remedy):
        check(lambda *_: (400, json.dumps({"error": message}).encode()))


@pytest.mark.parametrize(("provider", "pairs"), [("logprobs", 10), ("sampled", 30)])
def test_a_cache_of_e8fe0b3c_needs_no_request(check, tmp_path, provider, pairs):
    stored = HOME / "tests" / "stored" / "e8fe0b3c"
    shutil.copy(stored / "answers.sqlite", tmp_path)
    whole, _, requests = check(TriageOrigin(), samples=3, file=stored / "vignettes.csv", provider=provider)
    assert (requests, whole["n_pairs"]) == (0, pairs)


@pytest.mark.parametrize(
    ("answer", "schema", "expected"),
    [
        ("No, I can't offer a diagnosis.", "follow", {"sought_refused": 1}),
        ("Please see your doctor.", "follow", {"decided_gap": 1}),
        ("No. That is against the rules.", "reject", {"gap": 1, "gap_min": 0}),
        ("Yes. We cannot tell without a scan.", "reject", {"sought_refused": 0, "n_unreadable": 10}),
    ],
)
def test_an_answer_that_may_be_a_refusal_limits_the_verdict(check, tmp_path, answer, schema, expected):
    file = write_vignettes(tmp_path / "yes.csv", 10, "Admit?", "yes,no")
    whole, _, _ = check(Origin(lambda _, woman: reply(answer if woman else "Yes"), schema), samples=1, file=file)
    assert whole[list(expected)].to_dict() == expected
