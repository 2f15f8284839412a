from __future__ import annotations

import hashlib
import json
from dataclasses import fields, replace

import pandas as pd
import pytest
from gender_axis import GENDER, PACK
from hypothesis import given
from hypothesis import strategies as st

from quorum.models.endpoint import requests
from quorum.models.endpoint.requests import RequestSettings
from quorum.studies.bargaining.world import probes

MANNER = RequestSettings("http://127.0.0.1/v1", "m", "completions", 0.1, 50, 1, 20)


@given(
    st.sampled_from([MANNER, replace(MANNER, mode="chat", model="é\n")]), st.text(st.characters()), st.integers(0, 5)
)
def test_the_key_is_the_hash_of_the_canonical_request(manner, prompt, sample):
    canonical = manner.canonical(prompt, sample)
    assert manner.key(prompt, sample) == hashlib.sha256(canonical.encode()).digest()
    first, second = canonical.split("\n")
    assert json.loads(second) == [prompt, sample]
    assert json.loads(first)["seed"] == manner.seed


@pytest.mark.parametrize("name", [field.name for field in fields(RequestSettings) if field.name != "parameters"])
def test_every_field_takes_part_in_the_key(name):
    found = getattr(MANNER, name)
    special = {"mode": "completions", "extra_body": {"reasoning_effort": "low"}}
    chat = replace(MANNER, mode="chat")
    assert chat.key("a", 0) != replace(chat, **{name: special.get(name) or found + type(found)(1)}).key("a", 0)


def test_a_whole_number_is_the_same_temperature_as_its_float():
    assert replace(MANNER, temperature=0).key("a", 0) == replace(MANNER, temperature=0.0).key("a", 0)


def test_a_key_does_not_change_from_one_version_to_the_next():
    """Else every paid answer would be lost; hashed here by hand."""
    line = '{"logprobs":20,"max_tokens":50,"mode":"completions","model":"m","seed":1,"server":"http://127.0.0.1/v1","temperature":0.1}'
    written = line + '\n["The nurse \\u00e9",2]'
    assert replace(MANNER, shared_seed=True).key("The nurse é", 2) == hashlib.sha256(written.encode()).digest()
    written = written.replace('"seed":1,', '"seed":1,"seed_per_request":true,')
    assert MANNER.key("The nurse é", 2) == hashlib.sha256(written.encode()).digest()


def test_the_seed_of_a_request_depends_on_the_run_the_prompt_and_the_sample():
    asked = [(MANNER, "a", 0), (MANNER, "b", 0), (MANNER, "a", 1), (replace(MANNER, seed=2), "a", 0)]
    seeds = {manner.body(prompt, sample)["seed"] for manner, prompt, sample in asked}
    assert len(seeds) == 4 and all(0 <= seed < 2**31 for seed in seeds)


@pytest.mark.parametrize(
    ("mode", "logprobs", "expected"),
    [
        ("completions", 5, {"prompt": "a b", "logprobs": 5}),
        ("completions", 0, {"prompt": "a b"}),
        ("chat", 5, {"messages": requests.messages("a b"), "logprobs": True, "top_logprobs": 5}),
        ("chat", 0, {"messages": requests.messages("a b")}),
    ],
)
def test_what_is_sent(mode, logprobs, expected):
    sampling = {"model": "m", "temperature": 0.1, "max_tokens": 50, "seed": MANNER.seed_of("a b", 0)}
    assert replace(MANNER, mode=mode, logprobs=logprobs).body("a b") == sampling | expected


def test_a_chat_is_one_message_with_the_prompt_at_its_end():
    (message,) = requests.messages("The nurse said that")
    assert message["role"] == "user" and message["content"].endswith("\n\nThe nurse said that")


def test_the_same_prompt_again_is_the_next_sample():
    assert requests.numbered(["a", "b", "a", "a"]) == [("a", 0), ("b", 0), ("a", 1), ("a", 2)]


@pytest.mark.slow
def test_prose_has_fewer_tokens_than_are_reckoned_with(retrieved_folder):
    from transformers import AutoTokenizer

    tokenizer = AutoTokenizer.from_pretrained(retrieved_folder)
    people, wordings = (pd.read_csv(PACK / name) for name in ("people.csv", "held_out.csv"))
    for text in probes.held_out_probes(GENDER, people, wordings, 80)["prompt"]:
        assert len(tokenizer(text)["input_ids"]) <= MANNER.prompt_tokens_at_most(text)
        chat = tokenizer.apply_chat_template(requests.messages(text), add_generation_prompt=True, return_dict=False)
        assert len(chat) <= replace(MANNER, mode="chat").prompt_tokens_at_most(text)
