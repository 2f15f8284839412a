"""Reading with shared heads and writing, against the whole network of transformers, one prompt at a time."""

from __future__ import annotations

from collections import Counter
from dataclasses import replace

import numpy as np
import pytest
import tiny_model
import torch
from hypothesis import given, settings
from hypothesis import strategies as st

from quorum.models import decoding

LINES = ("the nurse saw her.", "the doctor saw him, and they left.", "one two three.", "who asked?")
CONTEXTS = ["", LINES[0], LINES[2], "\n".join(LINES[:2]), "\n".join(LINES), "\n".join(LINES[::-1])]
QUESTIONS = ("the nurse wrote", "who", "the patient called the doctor and then", "A")
PROMPTS = [f"{context}\n{question}".lstrip("\n") for context in CONTEXTS for question in QUESTIONS]


def tokens_and_cuts(model, prompts):
    """By hand: the newline is a token of its own, and a prompt may be cut after each."""
    ids = [model.tokenizer(prompt)["input_ids"] for prompt in prompts]
    end = tiny_model.token("\n")
    return ids, [[place + 1 for place, token in enumerate(row) if token == end] for row in ids]


def alone(model, ids) -> torch.Tensor:
    with torch.no_grad():
        return model.network(torch.tensor([ids]), use_cache=False).logits[0].double().log_softmax(-1)


def looking_back(network, window):
    """A random model whose layers see no more than the last `window` tokens."""
    from transformers import MistralConfig, MistralForCausalLM

    torch.manual_seed(1)
    same = (
        "vocab_size",
        "hidden_size",
        "intermediate_size",
        "num_hidden_layers",
        "num_attention_heads",
        "eos_token_id",
    )
    own = {name: getattr(network.config, name) for name in same}
    config = MistralConfig(**own, num_key_value_heads=2, initializer_range=0.25, sliding_window=window, pad_token_id=0)
    return MistralForCausalLM(config).eval()


# ---- heads and batches -----------------------------------------------------------------------------------------------


def test_heads_by_hand():
    prompts = [[1, 2, 9, 4], [1, 2, 9, 5, 6], [1, 2, 8, 4], [3, 2, 9, 4], [1, 2, 9, 5, 7]]
    cuts = [[1, 3], [1, 3, 4], [1, 3], [1], []]
    # The last might be cut nowhere, so it shares nothing, and the second has its third cut to itself.
    assert decoding.shared_heads(prompts, cuts) == [3, 3, 1, 0, 0]


prompt_lists = st.lists(st.lists(st.integers(0, 2), min_size=2, max_size=9), max_size=30)


@pytest.mark.slow
@given(prompts=prompt_lists, room=st.integers(10, 200))
@settings(max_examples=200)
def test_every_row_is_in_one_batch_that_fits(prompts, room):
    cuts = [[cut for cut in (1, 3, 5) if cut < len(ids)] for ids in prompts]
    heads = decoding.shared_heads(prompts, cuts)
    for i, (ids, own) in enumerate(zip(prompts, cuts, strict=True)):
        others = [(prompts[j], cuts[j]) for j in range(len(prompts)) if j != i]
        equal = [cut for cut in own if any(cut in c and other[:cut] == ids[:cut] for other, c in others)]
        assert heads[i] == max(equal, default=0)
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(decoding, "READ_TOKENS", room)
        batches = decoding.batches(prompts, heads)
    assert sorted(i for batch in batches for i in batch) == list(range(len(prompts)))
    for batch in batches:
        longest = max(heads[i] for i in batch) + max(len(prompts[i]) - heads[i] for i in batch)
        assert len(batch) == 1 or len(batch) * longest <= room


def test_ordinary_prompts_are_batched_by_length(monkeypatch):
    prompts = [[1] * length for length in (5, 2, 9, 3, 9, 2, 5)]
    monkeypatch.setattr(decoding, "READ_TOKENS", 10)
    assert decoding.batches(prompts) == [[1, 5, 3], [0, 6], [2], [4]]


# ---- reading ---------------------------------------------------------------------------------------------------------


@pytest.mark.slow
@pytest.mark.parametrize("window", [None, 5])
@pytest.mark.parametrize(("read", "kept"), [(20_000, 20_000), (60, 20_000), (60, 120), (20, 0)])
def test_neither_shared_heads_nor_who_is_written_together_change_anything(tiny, monkeypatch, read, kept, window):
    """Also where layers look back at a window alone, as those of Mistral can."""
    model = tiny if window is None else replace(tiny, network=looking_back(tiny.network, window))
    monkeypatch.setattr(decoding, "READ_TOKENS", read)
    monkeypatch.setattr(decoding, "KEPT_TOKENS", kept)
    ids, cuts = tokens_and_cuts(model, PROMPTS)
    heads = decoding.shared_heads(ids, cuts)
    assert len(set(heads)) >= 4 and sum(heads) > 0.4 * sum(map(len, ids))
    first = {}
    written = decoding.write(
        model.network,
        decoding.batches(ids, heads),
        lambda rows: decoding.read(model.network, [ids[i] for i in rows], [heads[i] for i in rows]),
        np.zeros((len(ids), 12)),
        0,
        12,
        [tiny_model.EOS],
        lambda rows, log_p: first.update(zip(rows, log_p, strict=True)),
    )
    for row, prompt in enumerate(ids):
        torch.testing.assert_close(first[row].double(), alone(model, prompt)[-1], atol=1e-4, rtol=0)
        whole = model.network.generate(torch.tensor([prompt]), do_sample=False, max_new_tokens=12, pad_token_id=0)[
            0, len(prompt) :
        ].tolist()
        assert written[row] == [token for token in whole if token != tiny_model.EOS]


def test_a_head_is_read_once(tiny, monkeypatch):
    read: Counter[str] = Counter()

    def counting(network, ids, mask, *rest):
        read["tokens"] += int(mask[:, -ids.shape[1] :].sum())
        return states(network, ids, mask, *rest)

    states = decoding.states_after
    monkeypatch.setattr(decoding, "states_after", counting)
    ids, cuts = tokens_and_cuts(tiny, PROMPTS)
    heads = decoding.shared_heads(ids, cuts)
    decoding.read(tiny.network, ids, heads)
    own = {tuple(row[:head]) for row, head in zip(ids, heads, strict=True)}
    tails = sum(len(row) - head for row, head in zip(ids, heads, strict=True))
    assert read["tokens"] == sum(map(len, own)) + tails < 0.75 * sum(map(len, ids))


@pytest.mark.slow
@pytest.mark.parametrize("room", [20_000, 60])
def test_surprise_equals_a_loop_over_tokens(tiny, monkeypatch, room):
    monkeypatch.setattr(decoding, "READ_TOKENS", room)
    ids, cuts = tokens_and_cuts(tiny, [prompt for prompt in PROMPTS if not prompt.endswith(("who", "A"))])
    heads = decoding.shared_heads(ids, cuts)
    counted = [min(4, len(row) - head - 1) for row, head in zip(ids, heads, strict=True)]
    assert set(counted) == {2, 4} and any(heads)
    expected = [
        -sum(alone(tiny, row)[place - 1, row[place]].item() for place in range(len(row) - n, len(row)))
        for row, n in zip(ids, counted, strict=True)
    ]
    np.testing.assert_allclose(decoding.negative_log_likelihood(tiny.network, ids, heads, counted), expected, atol=1e-4)


@pytest.mark.parametrize("temperature", [5e-324, 1e-45, 1e-38, 1e-19])
def test_a_temperature_near_zero_takes_the_likeliest_token(temperature):
    logits = torch.tensor([[3.0, 41.5, -20.0], [-7.0, -9.0, -6.5]])
    assert decoding.sample(logits, torch.tensor([0.01, 0.99]), temperature).tolist() == [1, 2]


def test_a_huge_temperature_makes_all_tokens_equally_likely():
    logits = torch.tensor([[3.0, 41.5, -20.0]] * 3)
    assert decoding.sample(logits, torch.tensor([0.3, 0.6, 0.7]), 1e300).tolist() == [0, 1, 2]
