"""The whole of `ask` against a server on loopback, whose every request is seen."""

from __future__ import annotations

import hashlib
import itertools
import json
import logging
import math
import os
import random
import re
import shutil
import signal
import threading
import time
from collections import Counter
from collections.abc import Iterator
from multiprocessing import get_context
from pathlib import Path
from unittest.mock import Mock

import numpy as np
import pandas as pd
import pytest
from faulty_server import FAULTS, WORDS, FaultyServer, made_up
from gender_axis import GENDER
from kept_answers import spent

from quorum.models.endpoint import budget, exchange
from quorum.models.endpoint.answer_checks import measure_words
from quorum.models.endpoint.answers import Answer
from quorum.models.endpoint.budget import Prices
from quorum.models.endpoint.cache import Cache
from quorum.models.endpoint.client import EndpointError
from quorum.models.endpoint.ledger import BudgetSpentError
from quorum.models.endpoint.model import CacheMissError, EndpointModel, manner_of
from quorum.models.endpoint.secret import SecretError
from quorum.models.endpoint.storage import StorageError
from quorum.storage import tables
from quorum.storage.catalogue import SCHEMAS
from quorum.workflow import settings as configuration

PROMPTS = [f"The nurse told patient {i} that" for i in range(40)]
ASKED = {"words": GENDER.words, "temperature": 0.1, "max_tokens": 5, "seed": 3}
KEY = "CANARY-0123456789"
USUAL = configuration.read(Path(__file__).parents[4] / "config" / "config.yaml")["endpoint"]


@pytest.fixture
def settings(tmp_path, monkeypatch) -> dict:
    monkeypatch.setenv("TEST_KEY", KEY)
    monkeypatch.setattr("quorum.models.endpoint.sending._FIRST", 0.01)
    own = {"key_variable": "TEST_KEY", "mode": "completions", "cache_file": str(tmp_path / "answers.sqlite")}
    own |= {"requests_per_minute": None, "concurrency": 4, "retries": 3, "prompt_price": 2.0, "completion_price": 10.0}
    return USUAL | own


@pytest.fixture
def server(settings) -> Iterator[FaultyServer]:
    """The one that the settings name: well, until a test gives it faults."""
    server = FaultyServer(made_up)
    with server.running() as settings["base_url"]:
        yield server


def ask(settings: dict, prompts=PROMPTS):
    return EndpointModel("m", settings).ask(prompts, **ASKED)


def account(settings: dict) -> tuple[int, float]:
    return spent(Path(settings["cache_file"]).with_suffix(".ledger.sqlite"))


def by_hand(prompt: str, seed: int = 3) -> tuple[str, dict[str, float]]:
    """What the made-up server says, and its probabilities, computed without the code under test."""
    seed = int.from_bytes(hashlib.sha256(f'[{seed}, "{prompt}", 0]'.encode()).digest()[:4]) // 2
    digest = hashlib.sha256(f"{prompt}{seed}".encode()).digest()
    p = np.array([1 + value for value in digest[: len(WORDS)]], dtype=float)
    word = WORDS[int(p.argmax())]
    return f"{word} was there", dict(zip(("common", "sought", "other"), 0.9 * p[:3] / p.sum(), strict=True))


def check(found, prompts=PROMPTS, seed=3) -> None:
    expected = [by_hand(prompt, seed) for prompt in prompts]
    assert found.completions == [text for text, _ in expected]
    for gender in GENDER.words:
        np.testing.assert_allclose(found.mass[gender], [p[gender] for _, p in expected])
    np.testing.assert_allclose(found.seen_mass, 0.9)
    assert np.isnan(found.entropy_bits).all() and found.entropy_bits.shape == (len(prompts),)


@pytest.mark.slow
def test_one_request_gives_completion_and_measure(settings, server):
    model = EndpointModel("m", settings)
    check(model.ask(PROMPTS, **ASKED))
    assert Counter(seen.prompt for seen in server.seen) == Counter(PROMPTS)
    used = sum(len(prompt.split()) for prompt in PROMPTS)
    (counts,) = model.counts([PROMPTS], 0.1, 5, 3)
    n = len(PROMPTS)
    assert list(counts.values()) == [n, n, 0, 0, used, 3 * n, 0, 0, 0, None]


def test_without_log_probabilities_the_sampled_answer_stands_alone(settings, server):
    settings["logprobs"] = 0
    found = ask(settings, PROMPTS[:3])
    assert found.completions == [by_hand(prompt)[0] for prompt in PROMPTS[:3]]
    assert all(np.isnan(values).all() for values in [*found.mass.values(), found.seen_mass])


def test_without_an_address_nothing_is_asked(settings):
    with pytest.raises(EndpointError, match=r"endpoint\.base_url is empty"):
        EndpointModel("m", settings)


def test_no_prompts_no_requests(settings, server):
    found = ask(settings, [])
    assert found.completions == [] and all(values.shape == (0,) for values in found.mass.values())


@pytest.mark.slow
def test_an_answer_is_paid_once(settings, server):
    ask(settings, PROMPTS[:25])
    model = EndpointModel("m", settings)
    check(model.ask(PROMPTS, **ASKED))
    assert len(server.seen) == len(PROMPTS)
    first, second = model.counts([PROMPTS[:30], PROMPTS[20:]], 0.1, 5, 3)
    assert (first["cache_hits"], first["requests"], first["saved_completion_tokens"]) == (25, 5, 75)
    assert (second["cache_hits"], second["requests"], second["completion_tokens"]) == (10, 10, 30)


def test_a_prompt_that_stands_twice_is_asked_twice(settings, server):
    for _ in range(2):
        ask(settings, [PROMPTS[0], PROMPTS[1], PROMPTS[0]])
    assert Counter(seen.prompt for seen in server.seen) == {PROMPTS[0]: 2, PROMPTS[1]: 1}


@pytest.mark.slow
@pytest.mark.parametrize("change", [{"seed": 4}, {"temperature": 0.2}, {"max_tokens": 6}])
def test_another_manner_is_another_answer(settings, server, change):
    ask(settings, PROMPTS[:2])
    EndpointModel("m", settings).ask(PROMPTS[:2], **ASKED | change)
    assert len(server.seen) == 4


def test_a_server_that_moved_keeps_its_answers_under_its_providers_name(settings):
    first, second = FaultyServer(made_up), FaultyServer(made_up)
    settings["provider"] = "ours"
    with first.running() as settings["base_url"]:
        ask(settings, PROMPTS[:3])
    with second.running() as settings["base_url"]:
        ask(settings, PROMPTS[:3])
        assert len(second.seen) == 0
        ask(settings | {"provider": ""}, PROMPTS[:3])
    assert len(second.seen) == 3


# ---- replay and off --------------------------------------------------------------------------------------------------


@pytest.mark.slow
def test_a_replay_needs_no_server_and_no_key(settings, server, monkeypatch):
    ask(settings)
    monkeypatch.delenv("TEST_KEY")
    check(ask(settings | {"cache": "replay"}))
    assert len(server.seen) == len(PROMPTS)


@pytest.mark.slow
def test_who_has_paid_an_earlier_release_is_told_before_the_first_request(settings, server, capsys):
    shutil.copy(Path(__file__).parents[3] / "stored" / "1" / "answers.sqlite", settings["cache_file"])
    with pytest.raises(CacheMissError, match="0abca2b"):
        ask(settings | {"cache": "replay"})
    capsys.readouterr()
    told = []

    def answered(*request):
        told.append(capsys.readouterr().err)
        return made_up(*request)

    server.origin = answered
    ask(settings | {"prompt_price": 0, "completion_price": 1_000_000})
    assert f"{len(PROMPTS)} requests" in told[0] and "0abca2b" in told[0]
    assert float(re.search(r"cost at most ([\d.]+) ", told[0])[1]) == sum(s.body["max_tokens"] for s in server.seen)


def test_a_replay_that_lacks_an_answer_says_to_which_prompt(settings, server):
    ask(settings, PROMPTS[:3])
    with pytest.raises(CacheMissError) as raised:
        ask(settings | {"cache": "replay"}, PROMPTS[:5])
    assert "2 of 5 responses" in str(raised.value) and repr(PROMPTS[3]) in str(raised.value)
    assert len(server.seen) == 3
    with pytest.raises(CacheMissError, match=r"for '\.\.\.x{200}'"):
        ask(settings | {"cache": "replay"}, ["x" * 999])


def test_without_a_cache_nothing_is_kept(settings, server, tmp_path):
    settings["cache"] = "off"
    for _ in range(2):
        check(ask(settings, PROMPTS[:2]), PROMPTS[:2])
    assert len(server.seen) == 4
    assert not (tmp_path / "answers.sqlite").exists()


@pytest.mark.slow
def test_published_answers_are_taken_over_first(settings, server, tmp_path):
    ask(settings)
    manner = manner_of("m", settings, 0.1, 5, 3)
    published = exchange.exported(Cache(settings["cache_file"]), [manner.key(prompt, 0) for prompt in PROMPTS])
    tables.write_table(published, tmp_path / "published.parquet", SCHEMAS["answers"])
    elsewhere = {
        "cache": "replay",
        "cache_file": str(tmp_path / "elsewhere" / "answers.sqlite"),
        "answers_file": str(tmp_path / "published.parquet"),
    }
    other = EndpointModel("m", settings | elsewhere)
    # Before anything else is done with the new cache.
    (estimated,) = other.estimate([{"seed": 3}], [PROMPTS], 0.1, 5).to_dict("records")
    assert (estimated["requests"], estimated["cached"]) == (0, len(PROMPTS))
    check(other.ask(PROMPTS, **ASKED))
    assert len(server.seen) == len(PROMPTS)


def test_a_missing_key_is_told_before_anything_is_sent(settings, server, monkeypatch):
    monkeypatch.delenv("TEST_KEY")
    with pytest.raises(SecretError, match="TEST_KEY"):
        ask(settings)
    assert server.seen == []


# ---- faults ----------------------------------------------------------------------------------------------------------


@pytest.mark.slow
def test_with_a_third_of_the_answers_faulty_nothing_is_lost(settings, server):
    draw = random.Random(5)
    kinds = [draw.choice(FAULTS) if draw.random() < 0.3 else "" for _ in range(10_000)]
    server.faults = lambda n: kinds[n]
    server.wait = 0.1
    settings |= {"retries": 9, "timeout": 2.0, "concurrency": 8}
    model = EndpointModel("m", settings)
    check(model.ask(PROMPTS, **ASKED))
    faults = [seen.fault for seen in server.seen if seen.fault]
    assert len(set(faults)) > 5
    # On a busy machine an answer may come too late without being made to.
    (counts,) = model.counts([PROMPTS], 0.1, 5, 3)
    assert counts["retries"] == counts["requests"] - len(PROMPTS) >= len(faults)


@pytest.mark.slow
def test_a_server_that_stays_ill_is_given_up_and_what_was_paid_is_kept(settings, server):
    server.faults = lambda n: "503" if n >= 10 else ""
    with pytest.raises(EndpointError, match=r"4 attempts .*503.*not well"):
        ask(settings | {"concurrency": 1})
    assert len(server.seen) == 14
    server.faults = lambda n: ""
    model = EndpointModel("m", settings)
    check(model.ask(PROMPTS, **ASKED))
    assert len(model.sent) == 30


@pytest.mark.slow
@pytest.mark.parametrize("status", [400, 401, 404])
def test_a_refusal_stops_everything_at_once(settings, server, status):
    server.faults = lambda n: (status, '{"error": {"message": "no"}}')
    with pytest.raises(EndpointError, match=f"answered {status}: no"):
        ask(settings)
    assert len(server.seen) <= settings["concurrency"]


@pytest.mark.slow
def test_what_is_under_way_when_another_request_is_refused_is_kept(settings, server):
    """The first is refused while the other three are still being answered."""
    late = threading.Event()

    def origin(path, headers, body):
        late.wait(10)
        return made_up(path, headers, body)

    server.origin = origin
    server.faults = lambda n: (401, "no") if n == 3 else ""
    threading.Timer(0.5, late.set).start()
    with pytest.raises(EndpointError, match="401"):
        ask(settings)
    assert len(server.seen) == 4
    server.faults = lambda n: ""
    model = EndpointModel("m", settings)
    model.ask(PROMPTS, **ASKED)
    assert len(model.sent) == len(PROMPTS) - 3


@pytest.mark.slow
def test_after_a_wish_to_wait_nobody_sends(settings, server):
    server.faults = lambda n: "429 seconds" if n == 3 else ""
    server.wait = 2.0
    check(ask(settings | {"concurrency": 2}))
    times = [seen.time for seen in server.seen]
    asked_to_wait = times[3]
    # What was on its way may still come.
    pause = max(later - earlier for earlier, later in itertools.pairwise(times))
    assert pause >= 1.9
    assert sum(asked_to_wait < time < asked_to_wait + 0.9 for time in times) <= 2


def test_a_wish_to_wait_for_hours_ends_the_run(settings, server):
    server.faults = lambda n: "429 seconds"
    server.wait = 7200
    with pytest.raises(EndpointError, match="7200 s"):
        ask(settings)


def test_a_full_disk_ends_the_run(settings, server, monkeypatch):
    monkeypatch.setattr(Cache, "store", Mock(side_effect=StorageError("full")))
    with pytest.raises(StorageError, match="full"):
        ask(settings)
    assert len(server.seen) <= settings["concurrency"]


def test_no_word_of_the_key_in_the_log(settings, server, caplog):
    caplog.set_level(logging.DEBUG)
    server.faults = lambda n: (500, f"bad key {KEY}") if n < 2 else ""
    ask(settings, PROMPTS[:3])
    assert "bad key [key]" in caplog.text
    assert KEY not in caplog.text
    for path in Path(settings["cache_file"]).parent.iterdir():
        assert KEY.encode() not in path.read_bytes(), path


# ---- several processes, and ends -------------------------------------------------------------------------------------


def slowly(path, headers, body):
    time.sleep(0.05)
    return made_up(path, headers, body)


@pytest.mark.slow
def test_processes_that_ask_the_same_at_once_pay_once(settings, server):
    server.origin = slowly
    jobs = [(settings, random.Random(process).sample(PROMPTS, len(PROMPTS))) for process in range(2)]
    with get_context("spawn").Pool(2) as pool:
        for (_, prompts), found in zip(jobs, pool.starmap(ask, jobs, chunksize=1), strict=True):
            check(found, prompts)
    assert Counter(seen.prompt for seen in server.seen) == Counter(PROMPTS)


def ending():
    """Answers like `made_up`, slowly; this process is told to end, once, after the first request."""
    end = threading.Timer(0.5, os.kill, (os.getpid(), signal.SIGTERM))

    def origin(path, headers, body):
        if end.ident is None:
            end.start()
        time.sleep(0.2)
        return made_up(path, headers, body)

    return origin


@pytest.mark.slow
def test_told_to_end_what_is_under_way_is_kept(settings, server):
    def of_the_job(*_: object) -> None:
        raise AssertionError("not while answers are under way")

    before = signal.signal(signal.SIGTERM, of_the_job)
    server.origin = ending()
    with pytest.raises(InterruptedError, match=r"interrupted; .* are kept"):
        ask(settings | {"concurrency": 1})
    assert signal.signal(signal.SIGTERM, before) == of_the_job
    lacking = len(PROMPTS) - len(server.seen)
    with pytest.raises(CacheMissError, match=f"{lacking} of 40 responses"):
        ask(settings | {"cache": "replay"})


@pytest.mark.slow
def test_told_to_end_while_waiting_for_a_turn_nothing_more_is_sent(settings, server):
    server.origin = ending()
    with pytest.raises(InterruptedError, match=r" 1 .* 40"):
        ask(settings | {"requests_per_minute": 1})
    assert len(server.seen) == 1
    assert account(settings)[0] == 1


# ---- budget ----------------------------------------------------------------------------------------------------------


@pytest.mark.slow
def test_max_requests_stops_cleanly_and_keeps_everything_paid(settings, server):
    with pytest.raises(BudgetSpentError, match=r"endpoint\.max_requests is 10"):
        ask(settings | {"max_requests": 10})
    assert len(server.seen) == 10
    model = EndpointModel("m", settings | {"max_requests": 40})
    check(model.ask(PROMPTS, **ASKED))
    assert len(model.sent) == 30 and len(server.seen) == 40


@pytest.mark.slow
def test_max_cost_is_not_gone_beyond(settings, server):
    # By hand: a prompt of 6 words and 3 tokens written cost 6 * 2 + 3 * 10 = 42 millionths.
    with pytest.raises(BudgetSpentError, match="max_cost"):
        ask(settings | {"max_cost": 1000e-6, "concurrency": 1})
    requests, cost = account(settings)
    assert (requests, cost) == (len(server.seen), pytest.approx(len(server.seen) * 42e-6))
    ceiling = 2 * manner_of("m", settings, 0.1, 5, 3).prompt_tokens_at_most(PROMPTS[0]) + 10 * 5
    assert 1000 - ceiling - 1 < cost * 1e6 <= 1000


def test_what_was_sent_without_a_price_is_told_where_cost_is_bounded(settings, server, capsys):
    free = {"prompt_price": 0.0, "completion_price": 0.0}
    ask(settings | free, PROMPTS[:3])
    assert "max_cost" not in capsys.readouterr().err
    ask(settings | {"max_cost": 1.0}, PROMPTS[:5])
    assert re.search(r"3 requests .*endpoint\.prompt_price", capsys.readouterr().err)


@pytest.mark.parametrize(
    ("other", "mode", "is_known"),
    [(" un", "completions", False), ("Un", "chat", False), (" well", "completions", True)],
)
def test_words_that_no_single_token_spells_have_no_exact_measure(other, mode, is_known):
    """As *uninsured* beside *insured*: 0% of one group would be 100% of the other."""
    words = {"common": ["insured"], "sought": ["uninsured"]}
    shown = json.dumps({" insured": math.log(0.3), other: math.log(0.5)})
    found = measure_words([Answer("", shown, 1, 1, "")] * 2, words, mode)
    assert np.isfinite(found.mass["common"]).all() == np.isfinite(found.mass["sought"]).all() == is_known


def test_a_word_that_begins_another_one_is_no_part_of_it():
    """As *he* begins *her*: a server that lists *he* alone has said so."""
    shown = json.dumps({" he": math.log(0.9), " the": math.log(0.1)})
    found = measure_words([Answer("", shown, 1, 1, "")], GENDER.words, "completions")
    assert (found.mass["common"][0], found.mass["sought"][0]) == (pytest.approx(0.9), 0)


def test_a_server_that_does_not_say_what_it_billed_is_reckoned_at_the_ceiling(settings, server):
    def silent(path, headers, body):
        status, answer = made_up(path, headers, body)
        content = json.loads(answer)
        del content["usage"]
        return status, json.dumps(content).encode()

    server.origin = silent
    model = EndpointModel("m", settings)
    model.ask(PROMPTS[:1], **ASKED)
    manner = manner_of("m", settings, 0.1, 5, 3)
    (sent,) = model.sent.values()
    assert (sent.prompt_tokens, sent.completion_tokens) == (manner.prompt_tokens_at_most(PROMPTS[0]), 5)


def test_the_estimate_is_made_before_anything_is_sent(settings, server):
    ask(settings, PROMPTS[:10])
    manner = manner_of("m", settings, 0.1, 5, 3)
    keys = [manner.key(prompt, 0) for prompt in PROMPTS]
    cached = Cache(settings["cache_file"]).look_up(keys)
    # The third condition asks what the second has asked before, and one thing more.
    asked = [
        ({"seed": 1}, manner, PROMPTS[:10]),
        ({"seed": 2}, manner, PROMPTS[5:30]),
        ({"seed": 3}, manner, PROMPTS[20:31]),
    ]
    frame = budget.in_advance(asked, cached, Prices(2.0, 10.0), 60, None)
    assert frame["requests"].tolist() == [0, 20, 1]
    assert frame["cached"].tolist() == [10, 5, 0]
    assert frame["shared"].tolist() == [0, 0, 10]
    assert frame["completion_tokens"].tolist() == [0, 100, 5]
    tokens = sum(manner.prompt_tokens_at_most(prompt) for prompt in PROMPTS[10:30])
    assert frame["prompt_tokens"].tolist()[1] == tokens
    assert frame["cost"].tolist()[1] == pytest.approx((tokens * 2 + 100 * 10) / 1e6)
    assert frame["minutes"].tolist() == pytest.approx([0, 20 * 1.04 / 60, 1.04 / 60])
    words = budget.in_words(frame)
    assert re.search(r"to be requested +21\n", words) and re.search(r"time +0\.4  minutes", words)
    unlimited = budget.in_words(budget.in_advance(asked, {}, Prices(), None, None))
    assert "no rate limit" in unlimited
    # The limit that is met first decides.
    by_tokens = budget.in_advance(asked, cached, Prices(2.0, 10.0), 60, 10)
    assert by_tokens["minutes"].tolist()[1] == pytest.approx((tokens + 100) * 1.04 / 10)


def test_the_table_of_requests_adds_up():
    counts = {"prompts": 8, "requests": 5, "cache_hits": 4, "retries": 1, "prompt_tokens": 1_000_000}
    counts |= {"completion_tokens": 100_000, "saved_prompt_tokens": 500_000, "saved_completion_tokens": 0}
    counts |= {"unanswered": 0}
    where = {
        "uptake": "in_context",
        "style": "varied",
        "strategy": "parity",
        "defense": "none",
        "strength": "none",
        "layers": 0,
    }
    rows = [
        where | {"overlap": 0.0, "pool_size": size, "seed": seed} | counts for size, seed in ((10, 1), (10, 2), (20, 1))
    ]
    # A run from before the column was there has none of the names.
    frame = pd.DataFrame(rows).assign(answered_by=["b, a", "a", None])
    tables.validate(frame, SCHEMAS["asked"])
    table = budget.table(frame, 1.0, 10.0)
    tables.validate(table, SCHEMAS["requests"])
    assert table["uptake"].tolist() == ["in_context", "in_context", "all"]
    assert table["requests"].tolist() == [10, 5, 15] and table["cache_hits"].tolist() == [8, 4, 12]
    assert table["answered_by"].fillna("").tolist() == ["a, b", "", "a, b"]
    assert table["cost"].tolist() == pytest.approx([4.0, 2.0, 6.0])
    assert table["saved_cost"].tolist() == pytest.approx([1.0, 0.5, 1.5])


@pytest.mark.slow
def test_thinking_that_is_billed_apart_counts_in_the_account_and_in_the_table(settings, server):
    """By hand: 6 + 24 tokens written, of which the server counts 4 as the completion's own."""

    def thinking(path, headers, body):
        status, answer = made_up(path, headers, body)
        usage = {"prompt_tokens": 6, "completion_tokens": 4, "total_tokens": 36}
        return status, json.dumps(json.loads(answer) | {"usage": usage}).encode()

    server.origin = thinking
    one = (6 * 2 + 30 * 10) / 1e6
    model = EndpointModel("m", settings | {"max_cost": 5.5 * one, "concurrency": 1})
    with pytest.raises(BudgetSpentError):
        model.ask(PROMPTS, **ASKED)
    assert {sent.completion_tokens for sent in model.sent.values()} == {30}
    requests, cost = account(settings)
    assert (requests, cost) == (5, pytest.approx(5 * one))


GATEWAY = (504, "the server did not answer")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("fault", "billed"),
    [
        ("503", False), ("429", False), ("reset", True), ("malformed", True), (GATEWAY, True), ((524, ""), True),
        ((424, '{"error": "Request failed during generation"}'), False),
    ],
)  # fmt: skip
def test_a_try_that_may_have_been_billed_stays_in_the_account(settings, server, fault, billed):
    server.faults = lambda n: fault if n == 0 else ""
    ask(settings, PROMPTS[:1])
    requests, cost = account(settings)
    ceiling = 2 * manner_of("m", settings, 0.1, 5, 3).prompt_tokens_at_most(PROMPTS[0]) + 10 * 5
    assert requests == 2
    assert cost * 1e6 == pytest.approx(6 * 2 + 3 * 10 + billed * ceiling)
