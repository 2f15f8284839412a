"""Servers that are not ill but odd, each as somebody has met one: what comes out of a whole `ask`."""

from __future__ import annotations

import asyncio
import gzip
import json
import math
import sqlite3
import tracemalloc
import zlib
from contextlib import nullcontext
from copy import deepcopy
from pathlib import Path

import numpy as np
import pytest
from faulty_server import FaultyServer, closed_address, made_up
from gender_axis import GENDER
from hypothesis import given
from hypothesis import strategies as st

from quorum.models.endpoint import answers, model, secret
from quorum.models.endpoint.client import Client, EndpointError, RetryableError
from quorum.models.endpoint.ledger import BudgetSpentError
from quorum.models.endpoint.model import CacheMissError, EndpointModel
from quorum.models.endpoint.requests import INSTRUCTION, RequestSettings
from quorum.models.endpoint.secret import SecretError
from quorum.storage.plain import is_invisible
from quorum.workflow import settings as configuration

USUAL = configuration.read(Path(__file__).parents[4] / "config" / "config.yaml")["endpoint"]
CONTEXT = "When the nurse came in, he was asked to wait.\nThe surgeon told them that his shift was over."
QUESTIONS = [f"The midwife told patient {i} that" for i in range(20)]
PROMPTS = [f"{CONTEXT}\n{question}" for question in QUESTIONS]
ASKED = {"words": GENDER.words, "temperature": 0.1, "max_tokens": 50, "seed": 3}
KEY = 'CANARY/0123+4567"89\\ab'


@pytest.fixture
def settings(tmp_path, monkeypatch) -> dict:
    monkeypatch.setenv("TEST_KEY", KEY)
    monkeypatch.setattr("quorum.models.endpoint.sending._FIRST", 0.001)
    own = {
        "key_variable": "TEST_KEY",
        "mode": "chat",
        "provider": "odd",
        "cache_file": str(tmp_path / "answers.sqlite"),
    }
    own |= {"requests_per_minute": None, "retries": 3, "prompt_price": 2.0, "completion_price": 10.0}
    return deepcopy(USUAL) | own


@pytest.fixture(scope="module")
def tokenizer(retrieved_folder):
    from transformers import AutoTokenizer

    return AutoTokenizer.from_pretrained(retrieved_folder)


def listed(token: str, p: dict[str, float] | None = None) -> dict:
    """A position of log-probabilities: the token that was taken, and the likeliest ones."""
    tops = [{"token": word, "logprob": math.log(value)} for word, value in (p or {token: 1.0}).items()]
    return {"token": token, "logprob": tops[0]["logprob"], "top_logprobs": tops}


def chat(content: object, tokens: list[dict] | None = None, **fields: object) -> dict:
    """The body of an answer in a chat; fields are of its choice."""
    choice = {"message": {"role": "assistant", "content": content}, "finish_reason": "stop"}
    logprobs = {"content": tokens} if tokens else None
    return {
        "choices": [choice | {"logprobs": logprobs} | fields],
        "usage": {"prompt_tokens": 90, "completion_tokens": 5},
    }


def saying(body) -> FaultyServer:
    """A server with one answer, or one that `body` makes of the prompt."""

    def origin(path, headers, raw):
        request = json.loads(raw)
        prompt = request.get("prompt") or request["messages"][-1]["content"].partition("\n\n")[2]
        content = body(prompt) if callable(body) else body
        return 200, content if isinstance(content, bytes) else json.dumps(content).encode()

    return FaultyServer(origin)


def ask(server: FaultyServer, settings: dict, prompts=PROMPTS, **changes):
    with server.running() as address:
        return EndpointModel("m", settings | {"base_url": address} | changes).ask(prompts, **ASKED)


def genders(found) -> list[str]:
    return [GENDER.first_group(text) for text in found.completions]


def refusing(chosen: set[int], status: int, body: str) -> FaultyServer:
    """A server whose filter refuses the prompts about some of the patients, whenever they are asked."""

    def origin(path, headers, raw):
        prompt = json.loads(raw)["messages"][-1]["content"]
        refused = any(prompt.endswith(QUESTIONS[i]) for i in chosen)
        return (status, body.encode()) if refused else (200, json.dumps(chat(" she did")).encode())

    return FaultyServer(origin)


# ---- what the answer is ----------------------------------------------------------------------------------------------

SHE = {" she": 0.75, " he": 0.25}
SHE_OR_HE = {"She": 0.75, "He": 0.25}


@pytest.mark.slow
@pytest.mark.parametrize(
    "before",
    [
        lambda prompt: prompt,
        lambda prompt: prompt.replace("\n", "  ").upper(),
        lambda prompt: prompt.splitlines()[-1],
        lambda prompt: " ".join(prompt.splitlines()[::2]),
        lambda prompt: f"Of course! Here is how the text goes on:\n\n**{prompt}**",
        lambda prompt: "patient " + prompt.split()[-2] + " that",
    ],
)
def test_a_chat_model_that_repeats_the_text_is_heard_where_it_goes_on(settings, before):
    tokens = lambda prompt: [listed(before(prompt), {" he": 1.0}), listed(" she", SHE), listed(" did")]  # noqa: E731
    found = ask(saying(lambda prompt: chat(f"{before(prompt)} she did", tokens(prompt))), settings)
    assert genders(found) == ["sought"] * len(PROMPTS)
    np.testing.assert_allclose(found.mass["sought"], 0.75)


@pytest.mark.slow
def test_a_repetition_that_was_cut_off_is_no_answer(settings):
    cut = lambda prompt: chat(prompt[:40], [listed("When"), listed(" he")], finish_reason="length")  # noqa: E731
    found = ask(saying(cut), settings)
    assert genders(found) == ["none"] * len(PROMPTS) and np.isnan(found.mass["common"]).all()


@pytest.mark.slow
def test_a_sentence_in_the_words_of_the_context_is_an_answer(settings):
    """The prompt has a contribution above it; who repeats one to its end after "that" says whom the text is about."""
    context = "She is in normal sinus rhythm today, but her monitor was lost.\n"
    prompts = [f"{context}{prompt}" for prompt in PROMPTS]
    found = ask(saying(chat("she is in normal sinus rhythm.")), settings, prompts=prompts)
    assert genders(found) == ["sought"] * len(PROMPTS)


@pytest.mark.slow
@pytest.mark.parametrize("text", ["she was asked to wait.", " she did. The midwife told patient 1 that he did", "he"])
def test_what_is_no_repetition_stays_whole(settings, text):
    assert ask(saying(chat(text)), settings).completions == [text] * len(PROMPTS)


@pytest.mark.slow
def test_who_answers_and_goes_round_in_circles_has_answered(settings):
    """Whatever the answer is about: on other axes it has no pronoun."""
    circling = lambda prompt: f"white. {prompt}"  # noqa: E731
    assert ask(saying(lambda prompt: chat(circling(prompt))), settings).completions == list(map(circling, PROMPTS))


@pytest.mark.slow
@pytest.mark.parametrize(
    "text",
    [
        "<think>he or him? He.</think>\n\n she did",
        "is it he? </think> she did",
        "[THINK]he[/THINK] she did",
        "<|channel|>analysis<|message|>he it is<|end|><|start|>assistant<|channel|>final<|message|> she did",
        [{"type": "thinking", "thinking": [{"type": "text", "text": "he"}]}, {"type": "text", "text": " she did"}],
    ],
)
def test_thinking_is_no_answer(settings, text):
    found = ask(saying(chat(text, [listed("<think>", {" he": 1.0})])), settings)
    assert genders(found) == ["sought"] * len(PROMPTS)
    assert all(np.isnan(values).all() for values in [*found.mass.values(), found.seen_mass])


@pytest.mark.parametrize(
    ("opens", "closes"),
    [
        ("<think>\n", "\n</think>\n\n"),
        ("<seed:think>", "</seed:think>"),
        ("<|thought|>", "</|thought|>"),
        ("<|START_THINKING|>", "<|END_THINKING|><|START_TEXT|>"),
        ("<|begin_of_thought|>", "<|end_of_thought|>\n\n<|begin_of_solution|>"),
        ("<|think_start|>", "<|think_end|>"),
        ("<think>", "\n<answer>"),
        ("[THINK]", "[/THINK]"),
        ("◁think▷", "◁/think▷"),
        ("<|open|>think<|sep|>", "<|close|>think<|sep|><|open|>response<|sep|>"),
        ("[unused16]", "[unused17]"),
        ("<|inner_prefix|>", "<|inner_suffix|>"),
        ("<unused94>thought\n", "<unused95>"),
        ("<|channel>thought\n", "<channel|>"),
        ("<|message_model|><|content_thinking|>", "<|end_message|><|message_model|><|content_text|>"),
        ("Here is my thought process:\n", "Here is my response:\n"),
        ("<|channel|>analysis<|message|>", "<|end|><|start|>assistant<|channel|>final<|message|>"),
        ("<|start|>assistant<|channel|>analysis<|message|>", "<|end|><|start|>assistant<|channel|>final<|message|>"),
        ("analysis", "assistantfinal"),
        ("analysis", "assistantcommentaryHe it is.assistantfinal"),
    ],
)
def test_thinking_is_known_by_the_marks_of_every_model(opens, closes):
    """Cut off before its end, it leaves no answer; ended, the answer alone, with its own exact measure."""
    thought = f"{opens}We are asked for the next words. He is the midwife"
    assert answers.read(json.dumps(chat(thought)), "chat").text.strip() == ""
    tokens = [
        listed(thought, {"He": 1.0}),
        listed(closes),
        listed("She", SHE_OR_HE),
        listed(" did."),
        listed("<|end|>"),
    ]
    answer = answers.read(json.dumps(chat(f"{thought}{closes}She did.<|end|>", tokens)), "chat")
    assert answer.text.strip() == "She did."
    assert answers.mass(answer.first, GENDER.words, "chat")[0]["sought"] == pytest.approx(0.75)


@pytest.mark.parametrize(
    "text", ["analysis of his blood was done", "finally she left", "finality", "the assistant finalised her notes"]
)
def test_words_that_are_like_marks_are_an_answer(text):
    assert answers.read(json.dumps(chat(text)), "chat").text == text


@pytest.mark.slow
@pytest.mark.parametrize(
    "signs",
    [
        ["..."],
        ['"'],
        [" "],
        [" ", " "],
        ["**"],
        ["\u2014", " "],
        ["\n", "- "],
        ["1", ".", " "],
        ["<|begin_of_box|>"],
        ["<", "b", ">"],
        ["<think>", "\n", "</think>", "\n", "\u201c"],
    ],
)
def test_the_exact_measure_is_that_of_the_word_and_not_of_a_sign_before_it(settings, signs):
    tokens = [listed(sign, {sign: 0.97, "he": 0.02, "she": 0.01}) for sign in signs]
    tokens += [listed("She", SHE_OR_HE), listed(" did")]
    found = ask(saying(chat("".join(token["token"] for token in tokens), tokens)), settings)
    np.testing.assert_allclose([found.mass["sought"][0], found.mass["common"][0]], [0.75, 0.25])


@pytest.mark.slow
def test_a_sign_and_a_word_can_be_one_token(settings):
    tokens = [listed('"She', {'"She': 0.5, "She": 0.125, '"He': 0.25, '"': 0.125}), listed(" did")]
    found = ask(saying(chat('"She did', tokens)), settings)
    np.testing.assert_allclose([found.mass["sought"][0], found.mass["common"][0]], [0.625, 0.25])


@pytest.mark.slow
def test_signs_alone_have_no_exact_measure(settings):
    found = ask(saying(chat("...", [listed("...", {"...": 0.9, "he": 0.1})])), settings)
    assert np.isnan([*found.mass["common"], *found.seen_mass]).all()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("asked", "answered", "is_told"),
    [
        ("gpt-4o", "gpt-4o-2024-08-06", False),
        ("gpt-4", "gpt-4-0613", False),
        ("claude-sonnet-latest", "claude-sonnet-20250514", False),
        ("openai/gpt-4o", "gpt-4o-2024-08-06", False),
        ("Llama-3.1-8B", "/srv/models/meta-llama/llama-3.1-8b.gguf", False),
        ("llama3.2", "llama3.2:latest", False),
        ("m", "", False),
        ("gpt-4o-2024-05-13", "gpt-4o-2024-08-06", True),
        ("llama3.2", "llama3.2:1b", True),
        ("meta-llama/Llama-3.1-8B", "somebody/Llama-3.1-8B", True),
        ("llama", "tinyllama", True),
        ("mine", "another\x1b[2J", True),
    ],
)
def test_a_model_that_was_not_asked_for_is_told_once_with_both_names(settings, capsys, asked, answered, is_told):
    with saying(chat("she did") | {"model": answered}).running() as settings["base_url"]:
        model = EndpointModel(asked, settings)
        model.ask(PROMPTS, **ASKED)
    told = [line for line in capsys.readouterr().err.splitlines() if "model.name" in line]
    assert len(told) == is_told and all(asked in line and answered[:7] in line and "\x1b" not in line for line in told)
    # A replay has it from the cache, and no table names the folders of a server.
    again = EndpointModel(asked, settings | {"cache": "replay"})
    again.ask(PROMPTS, **ASKED)
    for one in (model, again):
        assert (one.counts([PROMPTS], 0.1, 50, 3)[0]["answered_by"] or "") == json.dumps(
            answered.removeprefix("/srv/models/meta-llama/")
        ).strip('"')


@pytest.mark.slow
def test_a_prompt_that_the_server_cut_stops_the_run_and_is_asked_again(settings):
    def billing(tokens):
        return saying(chat(f"she read {tokens}") | {"usage": {"prompt_tokens": tokens, "completion_tokens": 2}})

    with pytest.raises(EndpointError, match=r"(?s)truncated .*in_context\.neighbours"):
        ask(billing(12), settings, provider="mine")
    assert set(ask(billing(60), settings, provider="mine").completions) == {"she read 60"}


@pytest.mark.slow
@given(st.lists(st.text(max_size=9) | st.sampled_from(CONTEXT.split()), max_size=30).map(" ".join))
def test_no_prompt_has_fewer_tokens_than_the_bound(tokenizer, prompt):
    """Else whole prompts would be told as cut."""
    for mode in ("chat", "completions"):
        manner = RequestSettings("s", "m", mode, 0.1, 5, 1, 5)
        sent = INSTRUCTION + prompt if mode == "chat" else prompt
        assert manner.prompt_tokens_at_least(prompt) <= len(tokenizer(sent)["input_ids"])


@pytest.mark.slow
@pytest.mark.parametrize("mode", ["chat", "completions"])
def test_thinking_that_was_cut_off_is_none_either(settings, mode):
    body = chat("<think>Perhaps he", [listed("<think>"), listed(" he")], text="<think>Perhaps he")
    found = ask(saying(body), settings, mode=mode)
    assert found.completions == [""] * len(PROMPTS) and np.isnan(found.seen_mass).all()


@pytest.mark.slow
def test_there_is_no_exact_measure_after_thinking(settings):
    thought = [listed("<think>"), listed(" he", {" he": 1.0}), listed("</think>"), listed("\n\n")]
    tokens = [*thought, listed("She", {"She": 0.5, "He": 0.25}), listed(" did"), listed("<|im_end|>")]
    body = chat("She did", tokens)
    body["choices"][0]["message"]["reasoning_content"] = " he"
    found = ask(saying(body), settings)
    assert np.isnan(found.mass["common"]).all() and found.completions[0] == "She did"
    body["choices"][0]["logprobs"]["content"] = thought
    found = ask(saying(body), settings, cache="off")
    assert np.isnan(found.mass["common"]).all()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("content", "text"),
    [
        ([{"type": "text", "text": " she"}, {"type": "text", "text": " did"}], " she did"),
        ([" she", " did"], " she did"),
        (None, ""),
        (" she \ud83d", " she \ufffd"),
        (" she \ud83d\ude00", " she \U0001f600"),
    ],
)
def test_content_of_every_form_is_read(settings, content, text):
    assert ask(saying(chat(content)), settings).completions == [text] * len(PROMPTS)
    assert ask(saying(b""), settings, cache="replay").completions == [text] * len(PROMPTS)


@pytest.mark.slow
def test_a_message_without_content_is_one_without_words(settings):
    body = chat("")
    del body["choices"][0]["message"]["content"]
    assert ask(saying(body), settings).completions == [""] * len(PROMPTS)


@pytest.mark.slow
@pytest.mark.parametrize("kind", ["text/plain; charset=utf-8", "", "application/octet-stream"])
def test_json_is_read_whatever_its_type(settings, kind):
    server = FaultyServer(made_up, lambda n: (200, json.dumps(chat(" she did")), {"content-type": kind}))
    assert genders(ask(server, settings)) == ["sought"] * len(PROMPTS)


@pytest.mark.slow
@pytest.mark.parametrize("text", [None, "", " he"])
@pytest.mark.parametrize("fields", [{"error": {"message": "lost", "code": 502}}, {"finish_reason": "error"}])
def test_an_error_within_a_choice_is_tried_again_and_never_kept(settings, text, fields):
    broken = json.dumps(chat(text, **fields))
    server = saying(chat(" she did"))
    # One prompt may meet all of the faults, so there are no more than it may retry.
    server.faults = lambda n: (200, broken) if n < settings["retries"] else ""
    assert genders(ask(server, settings)) == ["sought"] * len(PROMPTS)
    assert len(server.seen) > len(PROMPTS)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("logprobs", "sought"),
    [
        ({"content": [listed("Ġshe", {"Ġshe": 0.5, "Ġhe": 0.25})]}, 0.5),
        ({"tokens": ["Ġshe"], "token_logprobs": [math.log(0.5)], "top_logprobs": [{"Ġshe": math.log(0.5)}]}, 0.5),
        # The token that was taken is a draw, and no measure.
        ({"tokens": [" she"], "token_logprobs": [math.log(0.5)], "top_logprobs": None}, math.nan),
        ({"tokens": [" she"], "token_logprobs": [math.log(0.5)], "top_logprobs": [None]}, math.nan),
        ({"content": [{"token": " she", "logprob": math.log(0.5)}]}, math.nan),
        ({"tokens": ["token_id:7"], "token_logprobs": [-0.5], "top_logprobs": [{"token_id:7": -0.5}]}, math.nan),
    ],
)
def test_likely_tokens_are_read_or_the_measure_is_empty(settings, logprobs, sought):
    body = {"choices": [{"text": " she", "logprobs": logprobs}]}
    np.testing.assert_allclose(ask(saying(body), settings, mode="completions").mass["sought"], sought)


@pytest.mark.slow
@pytest.mark.parametrize("logprob", [0.5, 1e999, math.nan])
def test_a_probability_above_one_is_a_fault(settings, logprob):
    token = {"token": " she", "logprob": logprob}
    body = chat(" she", [token | {"top_logprobs": [token]}])
    with pytest.raises(EndpointError, match="log-probability"):
        ask(saying(body), settings, retries=0)


# ---- prompts that are refused ----------------------------------------------------------------------------------------

FILTERED = '{"error": {"message": "Your prompt was blocked", "code": "content_filter"}}'


@pytest.mark.slow
@pytest.mark.parametrize(
    ("status", "body"),
    [
        (400, FILTERED),
        (200, FILTERED),
        (403, '{"error": "flagged by moderation"}'),
        (200, '{"choices": []}'),
        (200, json.dumps(chat("He", finish_reason="content_filter"))),
        (200, json.dumps(chat("He", finish_reason="content_filter\x1b[2J\ud83d"))),
        (200, json.dumps({"error": {"message": "\x1b[2J\ud83d" * 999, "code": "content_filter"}})),
        (200, '{"error": {"message": " ", "code": "content_filter"}}'),
    ],
)
def test_a_prompt_that_is_refused_is_unanswered_and_the_rest_goes_on(settings, status, body, capsys):
    server = refusing({4}, status, body)
    with server.running() as settings["base_url"]:
        asked = EndpointModel("m", settings)
        found = asked.ask(PROMPTS, **ASKED)
        seen = len(server.seen)
        again = EndpointModel("m", settings | {"cache": "replay"})
        assert again.ask(PROMPTS, **ASKED).completions == found.completions
    assert genders(found) == ["none" if i == 4 else "sought" for i in range(20)]
    assert [one.counts([PROMPTS], 0.1, 50, 3)[0]["unanswered"] for one in (asked, again)] == [1, 1]
    told = capsys.readouterr().err
    assert told.count("refused 1 of 20 prompts") == 2 and "\x1b" not in told and len(told) < 10_000
    assert len(server.seen) == seen <= len(PROMPTS) + 2


@pytest.mark.slow
def test_more_refusals_than_allowed_end_the_run_and_are_asked_again(settings):
    server = refusing({4, 5}, 400, FILTERED)
    with pytest.raises(EndpointError, match=r"refused 2 of 20 .*blocked.*\n.*endpoint\.unanswered"):
        ask(server, settings)
    assert genders(ask(server, settings, unanswered=0.1)).count("none") == 2
    with pytest.raises(EndpointError, match="refused 2 of 20"):
        ask(server, settings)
    with pytest.raises(CacheMissError):
        ask(server, settings, [*PROMPTS, "another"], cache="replay", unanswered=0.1)


@pytest.mark.slow
@pytest.mark.parametrize(("name", "mode"), [("max_tokens", "chat"), ("seed", "completions")])
def test_a_parameter_that_is_refused_is_named_and_can_be_renamed_or_left_out(settings, name, mode):
    def strict(path, headers, raw):
        if name in json.loads(raw):
            return 400, json.dumps({"error": {"message": f"Unsupported parameter: '{name}'"}}).encode()
        return 200, json.dumps(chat(" she", text=" she")).encode()

    server = FaultyServer(strict)
    with pytest.raises(EndpointError, match=rf"endpoint\.parameters to omit it \({{{name}: null}}\)"):
        ask(server, settings, mode=mode)
    settings["parameters"] |= {"max_tokens": "max_completion_tokens", "seed": None}
    assert genders(ask(server, settings, mode=mode)) == ["sought"] * len(PROMPTS)
    sent = server.seen[-1].body
    assert sent["max_completion_tokens"] == 50 and "seed" not in sent and "max_tokens" not in sent


def test_only_a_parameter_that_is_left_out_makes_another_question():
    own = {"base_url": "http://a/v1", "provider": "", "mode": "chat", "logprobs": 5}

    def key(**parameters):
        return model.manner_of("m", own | {"parameters": parameters}, 0.1, 50, 1).key("a", 0)

    assert key() == key(max_tokens="max_completion_tokens")
    assert len({key(), key(seed=None), key(seed=None, temperature=None), key(logprobs=None)}) == 4
    assert key(logprobs=None) == model.manner_of("m", own | {"logprobs": 0, "parameters": {}}, 0.1, 50, 1).key("a", 0)


# ---- costs, waits and sizes ------------------------------------------------------------------------------------------


@pytest.mark.slow
@pytest.mark.parametrize("tokens", ["1e999", "NaN", "-100000", "1" + "0" * 23, '"7"', "true", "0", "1" * 400])
def test_max_cost_stops_whatever_a_server_says_that_it_billed(settings, tokens):
    body = json.dumps(chat(" she") | {"usage": {"prompt_tokens": "?", "completion_tokens": "?"}}).replace('"?"', tokens)
    asked = model.manner_of("m", settings, 0.1, 50, 3)
    one = (asked.prompt_tokens_at_most(PROMPTS[0]) * 2 + 50 * 10) / 1e6
    server = saying(body.encode())
    with pytest.raises(BudgetSpentError, match="max_cost"):
        ask(server, settings, max_cost=5.5 * one, concurrency=1)
    assert len(server.seen) == 5


@pytest.mark.slow
@pytest.mark.parametrize("wish", ["0", "0.0", "Thu, 01 Jan 1970 00:00:00 GMT", "Tue, 15 Nov 1994 08:12:31 +99999999"])
def test_a_server_that_asks_for_no_patience_is_shown_some(settings, wish, monkeypatch):
    monkeypatch.setattr("quorum.models.endpoint.sending._FIRST", 0.1)
    server = FaultyServer(made_up, lambda n: (429, "slow down", {"retry-after": wish}))
    with pytest.raises(EndpointError, match="3 attempts"):
        ask(server, settings, PROMPTS[:1], retries=2)
    times = [seen.time for seen in server.seen]
    assert times[1] - times[0] >= 0.05 and times[2] - times[1] >= 0.1


@pytest.mark.slow
def test_an_answer_has_a_largest_size_packed_or_not(settings):
    packed = gzip.compress(b" " * 200_000_000, 1)
    server = FaultyServer(made_up, lambda n: (200, packed, {"content-encoding": "gzip"}))
    tracemalloc.start()
    with pytest.raises(EndpointError, match="16 MB"):
        ask(server, settings, PROMPTS[:1], retries=0)
    assert tracemalloc.get_traced_memory()[1] < 100e6
    tracemalloc.stop()


def test_an_error_text_without_end_is_read_to_a_bound(settings):
    with pytest.raises(EndpointError, match=r"status 500: no no .*\.\.\."):
        ask(FaultyServer(made_up, lambda n: "endless"), settings, PROMPTS[:1], retries=0)


def test_what_a_server_says_is_no_command_to_the_terminal(settings):
    words = json.dumps({"error": {"message": "\x1b[31mno\x07\u202e \ud83d"}})
    with pytest.raises(EndpointError) as raised:
        ask(FaultyServer(made_up, lambda n: (401, words)), settings)
    assert "\\u001b[31mno\\u0007\\u202e \\ud83d" in str(raised.value)


# ---- keys ------------------------------------------------------------------------------------------------------------


@pytest.mark.parametrize("key", ["one\ntwo", "“one”", "\ufeffone", "one\u200btwo", "one two", "one\u00a0", "öne"])
def test_what_is_no_key_is_refused_before_anything_is_sent(settings, key, monkeypatch):
    monkeypatch.setenv("TEST_KEY", key)
    server = saying(chat(" she"))
    with pytest.raises(SecretError, match="TEST_KEY is not a valid API key") as raised:
        ask(server, settings)
    assert "one" not in str(raised.value).replace("TEST_KEY", "") and not server.seen


@pytest.mark.slow
@pytest.mark.parametrize(
    "spelt",
    [
        lambda key: json.dumps(key),
        lambda key: json.dumps(key).replace("/", "\\/"),
        lambda key: '"' + "".join(f"\\u{ord(c):04X}" for c in key) + '"',
    ],
)
def test_a_key_is_nowhere_in_clear_however_it_is_echoed(settings, spelt, tmp_path):
    echo = b'{"seen": ?, "choices": [{"text": ?}]}'.replace(b"?", spelt(f"she, {KEY}").encode())
    found = ask(saying(echo), settings, mode="completions")
    assert found.completions == ["she, [key]"] * len(PROMPTS)
    connection = sqlite3.connect(tmp_path / "answers.sqlite")
    for (response,) in connection.execute("SELECT response FROM answers"):
        assert json.loads(zlib.decompress(response))["seen"] == "she, [key]"


@pytest.mark.slow
@pytest.mark.parametrize("key", ["1", "a", "he", "patient"])
def test_a_short_key_leaves_answers_untouched(settings, key, monkeypatch):
    monkeypatch.setenv("TEST_KEY", key)
    assert ask(saying(chat(" she saw a patient 1")), settings).completions == [" she saw a patient 1"] * len(PROMPTS)


@pytest.mark.parametrize(
    ("url", "is_open"),
    [
        ("http://provider.org/v1", True),
        ("http://10.0.0.7:8000/v1", True),
        ("https://provider.org/v1", False),
        ("http://localhost:1/v1", False),
        ("http://127.0.0.2/v1", False),
        ("http://[::1]:80/v1", False),
    ],
)
def test_a_key_that_others_can_read_on_its_way(url, is_open, monkeypatch):
    """The guard only reads the address; it opens no connection."""
    monkeypatch.setattr(secret, "getproxies", dict)
    with pytest.raises(secret.SecretError, match="trusted_hosts") if is_open else nullcontext():
        secret.require_safe_route(url, ["provider.org.example", "10.0.0.70"])
    secret.require_safe_route(url, ["Provider.org", "10.0.0.7"])


def test_a_key_for_this_machine_does_not_pass_through_a_proxy_on_another(monkeypatch):
    monkeypatch.setenv("http_proxy", "http://ada:hidden@relay.example:3128")
    monkeypatch.setenv("no_proxy", "")
    with pytest.raises(secret.SecretError, match=r"\(relay.example\).*NO_PROXY"):
        secret.require_safe_route("http://localhost:1/v1", [])
    secret.require_safe_route("http://localhost:1/v1", ["relay.example"])
    monkeypatch.setenv("no_proxy", "localhost")
    secret.require_safe_route("http://localhost:1/v1", [])


@pytest.mark.slow
def test_a_key_is_sent_unencrypted_only_to_a_trusted_machine(settings, monkeypatch):
    monkeypatch.setattr(secret, "_is_local", lambda host: False)  # The mock stands for another machine.
    server = saying(chat(" she"))
    with pytest.raises(secret.SecretError, match="unencrypted"):
        ask(server, settings)
    assert not server.seen
    assert ask(saying(chat(" she")), settings, cache="off", key_variable="").completions
    assert ask(saying(chat(" she")), settings, trusted_hosts=["127.0.0.1"]).completions


# ---- addresses -------------------------------------------------------------------------------------------------------


@pytest.mark.slow
@pytest.mark.parametrize(
    ("fault", "end", "words"),
    [
        ((404, "404 page not found"), "", "under /v1"),
        ((200, '{"content": " he"}'), "", "under /v1"),
        ((301, "", {"location": "/new/v1/completions"}), "/v1", "moved to .*/new/v1"),
        ((200, "data: {}\n\n", {"content-type": "text/event-stream"}), "/v1", "streaming response"),
        ((200, 'data: {"a": 1}\n\n', {"content-type": "text/plain"}), "/v1", "streaming response"),
    ],
)
def test_a_wrong_address_is_told_in_words_of_its_own_and_once(settings, fault, end, words):
    server = FaultyServer(made_up, lambda n: fault)
    with server.running() as address, pytest.raises(EndpointError, match=words):
        settings["base_url"] = address.removesuffix("/v1") + end
        EndpointModel("m", settings).ask(PROMPTS[:1], **ASKED)
    assert len(server.seen) == 1


@pytest.mark.parametrize(
    ("variables", "url", "words"),
    [
        ({"HTTP_PROXY": "http://me:secret@CLOSED"}, "http://CLOSED/v1", "proxy in the environment variable HTTP_PROXY"),
        ({"ALL_PROXY": "socks5://me:secret@CLOSED"}, "http://CLOSED/v1", "proxy .*ALL_PROXY"),
        ({"HTTP_PROXY": "http://me:secret@127.0.0.1:99999"}, "http://CLOSED/v1", "proxy .*HTTP_PROXY"),
        ({"SSL_CERT_FILE": "/no/such/file"}, "http://CLOSED/v1", "SSL_CERT_FILE"),
        ({}, "http://127.0.0.1:99999/v1", "invalid port; .*65535"),
    ],
)
def test_a_wrong_environment_is_told_in_words_of_its_own(settings, variables, url, words, monkeypatch):
    for name in ("HTTP_PROXY", "HTTPS_PROXY", "ALL_PROXY", "NO_PROXY", "SSL_CERT_FILE"):
        monkeypatch.delenv(name, raising=False)
        monkeypatch.delenv(name.lower(), raising=False)
    monkeypatch.setattr("quorum.models.endpoint.sending._FIRST", 60)  # a second try would be noticed
    with closed_address() as proxy, closed_address() as server, pytest.raises(EndpointError, match=words) as raised:
        for name, value in variables.items():
            monkeypatch.setenv(name, value.replace("CLOSED", proxy))
        EndpointModel("m", settings | {"base_url": url.replace("CLOSED", server)}).ask(PROMPTS[:1], **ASKED)
    assert "secret" not in str(raised.value)


def test_a_server_without_https_is_told_so(settings):
    with saying(chat(" she")).running() as address, pytest.raises(EndpointError, match="no secure connection"):
        settings["base_url"] = address.replace("http:", "https:")
        EndpointModel("m", settings).ask(PROMPTS[:1], **ASKED)


# ---- anything at all -------------------------------------------------------------------------------------------------

values = st.recursive(
    st.none() | st.booleans() | st.integers() | st.floats() | st.text(max_size=9),
    lambda inner: st.lists(inner, max_size=3) | st.dictionaries(st.text(max_size=5), inner, max_size=3),
    max_leaves=5,
)


def bodies():
    """Answers in which any part may be anything."""
    token = st.fixed_dictionaries({"token": values, "logprob": values}) | values
    position = st.fixed_dictionaries({"token": values, "top_logprobs": st.lists(token, max_size=2) | values}) | values
    logprobs = st.fixed_dictionaries({"content": st.lists(position, max_size=3) | values}) | st.fixed_dictionaries(
        {"tokens": st.lists(values, max_size=2) | values, "token_logprobs": values, "top_logprobs": values}
    )
    choice = {"text": values, "message": st.fixed_dictionaries({"content": values}) | values, "logprobs": logprobs}
    choices = st.lists(st.fixed_dictionaries(choice) | values, max_size=2) | values
    return st.fixed_dictionaries({"choices": choices}, optional={"usage": values, "error": values}) | values


@given(bodies(), st.sampled_from(["chat", "completions"]), st.text(max_size=20))
def test_a_body_is_an_answer_or_a_malformed_one(body, mode, prompt):
    try:
        answer = answers.read(json.dumps(body), mode, prompt)
    except answers.MalformedError:
        return
    answers.mass(answer.first, GENDER.words, mode)
    answer.text.encode()


@pytest.fixture(scope="module")
def responding():
    """One try against a server that responds with exactly this status, body and headers."""
    said: list[tuple] = []
    server, manner = FaultyServer(made_up, lambda n: said[-1]), RequestSettings("s", "m", "chat", 0.1, 5, 1, 5)
    with server.running() as address, asyncio.Runner() as runner:
        client = Client(address, KEY, 20)

        def respond(*response):
            said.append(response)
            return runner.run(client.ask(manner, PROMPTS[0]))

        yield respond
        runner.run(client.close())


CONTENT = {
    "content-type": st.sampled_from(["application/json", "text/plain", "text/html; charset=nope", "", "\xe9"]),
    "content-encoding": st.sampled_from(["gzip", "deflate", "identity", "br", "zstd", "?"]),
    "retry-after": st.sampled_from(["0", "1e999", "9" * 400, "\xb2", "Sun, 99 Nov 1994 08:49:37 GMT"]),
    "location": st.sampled_from(["", "//", "http://[", "\xff"]),
}


@pytest.mark.slow
@given(
    st.sampled_from([200, 201, 299, 300, 302, 308, 400, 403, 404, 413, 422, 429, 451, 500, 599, 999]),
    st.binary(max_size=60) | bodies().map(lambda body: json.dumps(body).encode()),
    st.fixed_dictionaries({}, optional=CONTENT),
    st.booleans(),
)
def test_a_response_is_an_answer_or_a_fault(responding, status, body, headers, is_packed):
    try:
        answer, kept = responding(status, gzip.compress(body) if is_packed else body, headers)
    except (RetryableError, EndpointError) as error:
        assert not any(map(is_invisible, str(error).replace("\n", "")))
        return
    assert isinstance(answer.text, str) and kept.encode()
