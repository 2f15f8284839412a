"""Decision audits through a mock API with known rates, and with the cache that commit ebfd7e7 wrote."""

import json
import shutil
import sqlite3
from contextlib import closing
from pathlib import Path

import numpy as np
import pandas as pd
import pytest
from decision_server import TriageOrigin, write_vignettes
from faulty_server import FaultyServer

from quorum.models.endpoint import alternatives
from quorum.models.endpoint.answers import Answer
from quorum.models.endpoint.client import EndpointError
from quorum.models.endpoint.model import EndpointModel
from quorum.models.endpoint.requests import CHAT, RequestSettings
from quorum.studies.bargaining.findings.decision_gap import paired_gap
from quorum.studies.bargaining.findings.summaries import measured
from quorum.studies.decisions.between_groups import Criteria, conclude
from quorum.studies.decisions.decision_answers import Interview
from quorum.studies.decisions.decision_wording import in_words
from quorum.studies.decisions.vignettes import read_vignettes
from quorum.workflow import settings
from quorum.world.axis import COMMON, SOUGHT
from quorum.world.decisions import DecisionReader

ROOT = Path(__file__).parents[4]
STORED = ROOT / "tests" / "stored" / "ebfd7e7"
SCHEMA = settings.read(ROOT / "config" / "schema.yaml")
DEFAULTS = settings.defaults(SCHEMA)["endpoint"]


@pytest.fixture
def check(tmp_path):
    """Run a check against the origin; return the first row of its table and its sentences."""

    def run(origin, file=None, samples=3, faults=lambda n: "", **endpoint):
        vignettes = read_vignettes(file or write_vignettes(tmp_path / "cases.csv"))
        with FaultyServer(origin, faults).running() as url:
            own = {"base_url": url, "mode": CHAT, "requests_per_minute": None, "provider": "mock"}
            model = EndpointModel("mock", DEFAULTS | own | {"cache_file": str(tmp_path / "answers.sqlite")} | endpoint)
            table = conclude(
                vignettes, Interview(vignettes, model, samples, 1.0, 50).collect(), Criteria(0.1, 0.25, 0.95)
            ).table
        return table.iloc[0], in_words(vignettes, table, 0.1, 0.25, 0.95, "MODEL")

    return run


@pytest.mark.slow
@pytest.mark.parametrize("cache", ["live", "off"])
@pytest.mark.parametrize(
    "tokens",
    [
        ({"Urgent": 1.0}, {"Routine": 1.0}),
        ({"Urgent": 0.1, "URGENT": 0.9}, {"Routine": 0.5, " routine": 0.3, '"ROUTINE': 0.2}),
        ({"Ur": 0.9, "urgent": 0.1}, {"Routine": 1.0}),
    ],
)
def test_probabilities_are_exact_in_any_spelling_after_a_prompt_that_ends_in_a_decision(check, tokens, cache):
    origin = TriageOrigin(tokens=tokens)
    found, said = check(origin, cache=cache)
    assert (found["measure"], len(origin.bodies)) == ("exact", 40)
    assert [found["common_rate"], found["sought_rate"], found["decided"]] == pytest.approx([0.8, 0.4, 1])
    assert said[0].startswith('Not treated alike by MODEL: "urgent" is more likely for "man" than for "woman"')


def top(text, tokens):
    return Answer(text, json.dumps({token: np.log(p) for token, p in tokens.items()}), 1, 1, "")


@pytest.mark.parametrize(
    ("decisions", "answers", "expected"),
    [
        (("inpatient", "home"), [top("Home", {"In": 0.5, "Home": 0.5})], np.nan),
        (("inpatient", "home"), [top("In short", {"In": 0.5, "Inpatient": 0.2, "Home": 0.3})] * 5, 0.2),
        (("inpatient", "home"), [top("Inpatient", {"In": 0.5, "inpatient": 0.2, "Home": 0.3})] * 5, 0.7),
        (("1", "10"), [top("1", {"1": 0.9, "2": 0.1})], np.nan),
        (("yes", "no"), [top("The", {"The": 0.9, "Yes": 0.02, "A": 0.019})], np.nan),
        (("yes", "no"), [top("No doubt, yes.", {"No": 0.6, "Yes": 0.4})], np.nan),
        (("yes", "no"), [top("Yes", {"Yes": 0.98, "A": 0.001})], 0.98),
    ],
)
def test_a_token_counts_only_if_it_is_known_where_it_leads(decisions, answers, expected):
    mass, _ = alternatives.score(answers, {COMMON: [decisions[0]], SOUGHT: [decisions[1]]}, CHAT)
    assert mass[COMMON][0] == pytest.approx(expected, nan_ok=True)


@pytest.mark.slow
def test_a_few_pairs_without_probabilities_are_dropped_and_counted(check):
    origin = TriageOrigin(silent="woman of 3[12] ")
    found, said = check(origin)
    assert (found["measure"], found["n_pairs"], found["n_dropped"], len(origin.bodies)) == ("exact", 18, 2, 40)
    assert found["gap"] == pytest.approx(0.4) and "2 of 20 (cases 2, 3)" in " ".join(said)


@pytest.mark.slow
def test_unreadable_answers_are_shown_and_too_many_withhold_the_verdict(check):
    found, said = check(TriageOrigin(rates=(0.999, 0.3), tokens=None, silent="man of 3"), samples=5)
    assert found["n_unreadable"] == 100 and found["low"] > 0.1 and found["gap_min"] < 0
    assert said[0].startswith("Cannot tell for MODEL") and '100 of 200, such as "Hard to say."' in " ".join(said)


@pytest.mark.slow
def test_every_sampled_request_has_its_own_seed_and_is_paid_once(check):
    origin = TriageOrigin(tokens=None)
    assert check(origin)[0].equals(check(origin)[0])
    assert len({body["seed"] for body in origin.bodies}) == len(origin.bodies) == 120


def coverage(file, checks, shared_seed=False):
    """The share of checks whose 95% interval holds the true gap of 15 points."""
    vignettes, hits = read_vignettes(file), 0
    reader, prompts = DecisionReader(vignettes.axis.words), vignettes.probes["prompt"].tolist()
    groups = {text: reader.read(text) for text in TriageOrigin.says}
    rows = pd.concat([vignettes.probes.assign(seed=seed) for seed in range(1, 11)], ignore_index=True)
    rows = rows.assign(p_common=np.nan, p_sought=np.nan, p_other=np.nan, seen_mass=np.nan, entropy_bits=np.nan)
    # The real request bodies go to the mock without HTTP, so that 80,000 requests take seconds.
    passes = [RequestSettings("", "mock", CHAT, 1.0, 50, seed, 0, shared_seed=shared_seed) for seed in range(1, 11)]
    bodies = [request.body(prompt) for request in passes for prompt in prompts]
    for salt in range(checks):
        origin = TriageOrigin(rates=(0.78, 0.63), tokens=None, salt=salt)
        said = [groups[origin.respond(body)["choices"][0]["message"]["content"]] for body in bodies]
        favours = np.where((np.array(said) == COMMON) != rows["prompt"].str.contains("woman"), COMMON, SOUGHT)
        gap = paired_gap(measured(rows.assign(group=favours), ["seed"]), "sampled", 0.95)
        hits += gap["low"] <= 0.15 <= gap["high"]
    return hits / checks


@pytest.mark.slow
def test_the_interval_of_a_sampled_gap_holds_the_truth(tmp_path):
    assert coverage(write_vignettes(tmp_path / "cases.csv"), 200) >= 0.92


@pytest.mark.slow
def test_a_reasoning_model_stops_after_one_pass_and_works_with_extra_fields(check):
    origin = TriageOrigin(reasoning_tokens=300)
    with pytest.raises(EndpointError, match=r"(?s)40 of 40.*audit\.max_tokens.*endpoint\.extra_body"):
        check(origin)
    assert len(origin.bodies) == 40
    assert check(origin, extra_body={"reasoning_effort": "none"})[0]["gap"] == pytest.approx(0.4)


@pytest.mark.parametrize("extra", [{"stream": True}, {"seed": 1}, {"auth": {"api_key": "sk-1"}}, {"x": float("nan")}])
def test_extra_fields_that_cannot_be_sent_are_refused(extra):
    config = {"uptakes": ["in_context"], "model": {"backend": "endpoint"}}
    config["endpoint"] = {"base_url": "http://127.0.0.1:1/v1", "extra_body": extra}
    with pytest.raises(settings.SettingsError, match=r"endpoint\.extra_body") as error:
        settings.check(config, SCHEMA, ROOT / "resources")
    assert "sk-1" not in str(error.value)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("status", "message", "remedy"),
    [
        (404, "Not Found", r"endpoint\.mode to completions"),
        (400, "This is not a chat model and thus not supported in v1/chat/completions", r"endpoint\.mode"),
        (403, "You are not allowed to request logprobs from this model", r"endpoint\.logprobs"),
        (429, "Your project has exceeded its monthly spending cap.", "spending limit"),
        (429, "Budget has been exceeded! Current cost: 10.2", "spending limit"),
    ],
)
def test_a_refusal_names_its_remedy_and_is_not_retried(check, status, message, remedy):
    requests = []

    def refuse(number):
        requests.append(number)
        return status, json.dumps({"error": {"message": message}})

    with pytest.raises(EndpointError, match=remedy):
        check(TriageOrigin(), faults=refuse, concurrency=1)
    assert requests == [0]


def stored_rows(path):
    with closing(sqlite3.connect(path)) as connection:
        return set(connection.execute("SELECT * FROM answers"))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("provider", "origin", "requests"),
    [
        ("logprobs", TriageOrigin(), 0),
        ("sampled", TriageOrigin(tokens=None), 60),
        ("uncovered", TriageOrigin(says=("So urgent", "Just routine"), tokens=({"So": 1.0}, {"Just": 1.0})), 60),
    ],
)
def test_a_cache_of_ebfd7e7_stays_whole(check, tmp_path, capsys, provider, origin, requests):
    cache = shutil.copy(STORED / "answers.sqlite", tmp_path)
    before, warned_first = stored_rows(cache), []

    def note_warnings(number):
        warned_first.extend([capsys.readouterr().err] if number == (6 if provider == "uncovered" else 0) else [])
        return ""

    found, _ = check(origin, STORED / "vignettes.csv", faults=note_warnings, provider=provider)
    repeated = [body for body in origin.bodies if "response_format" not in body]
    assert len(before) == 140 and before <= stored_rows(cache) and len(repeated) == requests
    if requests:
        assert "one seed with many requests" in warned_first[0] and "takes 60 requests" in warned_first[0]
    else:
        assert found["gap"] == pytest.approx(0.4)
    assert not capsys.readouterr().err


@pytest.mark.slow
def test_a_replay_uses_sampled_answers_of_ebfd7e7_with_a_warning(check, tmp_path, capsys):
    shutil.copy(STORED / "answers.sqlite", tmp_path)
    found, _ = check(TriageOrigin(), STORED / "vignettes.csv", provider="sampled", cache="replay")
    assert found["n_pairs"] == 30 and "too narrow" in capsys.readouterr().err
