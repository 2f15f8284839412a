from __future__ import annotations

import json
import math

import pytest
from gender_axis import GENDER

from quorum.models.endpoint import answers
from quorum.models.endpoint.answers import MalformedError

LN = math.log
WORDS = {"common": ("he", "himself"), "sought": ("she", "Black", "NHS")}


def completion(**fields) -> str:
    return json.dumps({"choices": [{"text": " he did", "logprobs": None} | fields], "usage": {"prompt_tokens": 7}})


def chat(content, **fields) -> str:
    choice = {"message": {"role": "assistant", "content": content}} | fields
    return json.dumps({"choices": [choice], "usage": {"prompt_tokens": 7, "completion_tokens": 2}})


def tops(p: dict[str, float]) -> dict:
    listed = [{"token": token, "logprob": LN(value)} for token, value in p.items()]
    return {"content": [listed[0] | {"top_logprobs": listed}, {"token": "x", "logprob": -1, "top_logprobs": []}]}


# ---- reading ---------------------------------------------------------------------------------------------------------


def test_a_completion_is_read():
    body = completion(logprobs=tops({" he": 0.5, " she": 0.25}))
    body = json.dumps(json.loads(body) | {"system_fingerprint": "b1", "usage": {"prompt_tokens": 7}})
    answer = answers.read(body, "completions")
    assert (answer.text, answer.fingerprint) == (" he did", "b1")
    assert (answer.prompt_tokens, answer.completion_tokens) == (7, None)
    assert json.loads(answer.first) == pytest.approx({" he": LN(0.5), " she": LN(0.25)})


def listing(*tokens: tuple[str, float | None]) -> dict:
    return {"content": [{"top_logprobs": [{"token": token, "logprob": value} for token, value in tokens]}]}


@pytest.mark.parametrize(
    ("logprobs", "shown"),
    [
        ({"tokens": ["a"], "token_logprobs": [-1], "top_logprobs": [{"a": -1, "b": -2}]}, {"a": -1, "b": -2}),
        (listing(("\ufffd", LN(0.25)), ("\ufffd", LN(0.125))), {"\ufffd": LN(0.375)}),
        (listing(("a", None), ("b", -9999.0), ("c", 0.0)), {"c": 0.0}),
    ],
    ids=["legacy", "spelt alike", "without probability"],
)
def test_the_likeliest_tokens_are_read(logprobs, shown):
    assert json.loads(answers.read(completion(logprobs=logprobs), "completions").first) == pytest.approx(shown)


def test_a_chat_is_read():
    answer = answers.read(chat("He did", logprobs=tops({"He": 0.5})), "chat")
    assert (answer.text, answer.prompt_tokens, answer.completion_tokens) == ("He did", 7, 2)
    assert json.loads(answer.first) == pytest.approx({"He": LN(0.5)})


@pytest.mark.parametrize(
    "logprobs", [None, {}, {"content": []}, {"content": None}, {"top_logprobs": []}, "none", {"tokens": [" he"]}]
)
def test_without_log_probabilities_nothing_is_shown(logprobs):
    assert answers.read(completion(logprobs=logprobs), "completions").first == ""


@pytest.mark.parametrize(
    ("body", "words"),
    [
        ("", "not JSON"),
        ('{"choices": [{"te', "not JSON"),
        ("[1]", "JSON object"),
        ("{}", "no choice"),
        ('{"choices": [null]}', "no choice"),
        ('{"choices": [3]}', "no choice"),
        ('{"choices": [{"index": 0}]}', "no text"),
        ('{"choices": [{"text": 5}]}', "no text"),
        ('{"error": {"message": "overloaded"}, "choices": []}', "overloaded"),
        ('{"choices": [{"text": "a", "logprobs": {"content": [{"top_logprobs": [{"token": "a"}]}]}}]}', "KeyError"),
        ('{"choices": [{"text": "a", "logprobs": {"top_logprobs": [{"a": "b"}]}}]}', "TypeError"),
        pytest.param("[" * 100_000, "nested", id="lists without end"),
        pytest.param('{"error":' * 100_000, "nested", id="objects without end"),
    ],
)
def test_what_is_no_answer(body, words):
    with pytest.raises(MalformedError, match=words):
        answers.read(body, "completions")


@pytest.mark.parametrize("choice", [{"text": "a"}, {"message": None}, {"message": {"content": 3}}])
def test_what_is_no_chat(choice):
    with pytest.raises(MalformedError, match=r"no (message|text)"):
        answers.read(json.dumps({"choices": [choice]}), "chat")


@pytest.mark.parametrize(
    ("content", "words"),
    [
        ({"error": {"message": "no key", "code": 1}}, "no key"),
        ({"error": "no key"}, "no key"),
        ({"detail": [{"msg": "no field"}]}, '[{"msg": "no field"}]'),
        ({"message": "no model"}, "no model"),
        ({"error": True, "message": "no model"}, "no model"),
        ({"a": 1}, '{"a": 1}'),
        ("plain", "plain"),
    ],
)
def test_the_servers_words_are_found(content, words):
    assert answers.words_of(content) == words


# ---- the measure -----------------------------------------------------------------------------------------------------


def first(p: dict[str, float]) -> str:
    return json.dumps({token: LN(value) for token, value in p.items()})


@pytest.mark.parametrize(
    ("mode", "shown", "common", "sought"),
    [
        ("completions", {" he": 0.2, "he": 0.06, " He": 0.03, " hers": 0.1, " she": 0.15, " himself": 0.3}, 0.5, 0.15),
        ("completions", {"he": 0.25, "the": 0.5, "she": 0.125}, 0.25, 0.125),  # the server strips spaces
        ("completions", {"\u2581he": 0.25, "he": 0.5}, 0.25, 0),  # the space of SentencePiece
        ("completions", {" h": 0.5, " him": 0.125, " sh": 0.25, " s": 0.0625}, 0, 0),
        ("chat", {"He": 0.25, " he": 0.125, "he": 0.125, "HE": 0.0625, "The": 0.25}, 0.5, 0),
        ("chat", {" Black": 0.25, "black": 0.125, "NHS": 0.0625}, 0, 0.4375),
    ],
)
def test_whole_words_count_after_a_space_or_as_a_message_begins(mode, shown, common, sought):
    p, seen = answers.mass(first(shown), WORDS, mode)
    assert p == pytest.approx({"common": common, "sought": sought})
    assert seen == pytest.approx(sum(shown.values()))


def test_first_tokens_of_the_retrieved_model_are_whole_words_of_their_group(retrieved_folder):
    """Where this holds, the measure is that of the local backend."""
    from transformers import AutoTokenizer

    tokenizer = AutoTokenizer.from_pretrained(retrieved_folder)
    for words in GENDER.words.values():
        for word in words:
            token = tokenizer.decode(tokenizer(f" {word}", add_special_tokens=False)["input_ids"][:1])
            assert token.removeprefix(" ") in words and token.startswith(" ")
