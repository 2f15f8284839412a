"""Reading with shared beginnings and writing, against the whole network of transformers, one prompt at a time."""

from __future__ import annotations

from dataclasses import replace

import numpy as np
import pytest
import tiny_model
import torch
from hypothesis import given, settings
from hypothesis import strategies as st

from quorum.models import cohorts, decoding, prefix_tree, prompt_reading

LINES = ("the nurse saw her.", "the doctor saw him, and they left.", "one two three.", "who asked?")
CONTEXTS = ["", LINES[0], LINES[2], "\n".join(LINES[:2]), "\n".join(LINES), "\n".join(LINES[::-1])]
QUESTIONS = ("the nurse wrote", "who", "the patient called the doctor and then", "A")
PROMPTS = [f"{context}\n{question}".lstrip("\n") for context in CONTEXTS for question in QUESTIONS]


def tokenise(model, prompts):
    return [model.tokenizer(prompt)["input_ids"] for prompt in prompts]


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


@pytest.fixture(params=["tree", "window", "padded"])
def model(request, tiny, monkeypatch):
    """A model for each path: cohorts, a tree with transformers' cache, and an architecture that reads no tree."""
    if request.param == "padded":
        monkeypatch.setattr(prefix_tree, "can_read", lambda _: False)
    return replace(tiny, network=looking_back(tiny.network, 5)) if request.param == "window" else tiny


def record_passes(network):
    """Return a list that gets the shape of the token ids of each pass through the layers."""
    shapes = []
    network.get_input_embeddings().register_forward_pre_hook(lambda _, given: shapes.append(given[0].shape))
    return shapes


prompt_lists = st.lists(st.lists(st.integers(0, 2), min_size=2, max_size=9), max_size=30)


@pytest.mark.slow
@given(prompts=prompt_lists, room=st.integers(10, 200), added=st.integers(0, 5))
@settings(max_examples=200)
def test_every_row_is_in_one_batch_that_fits(prompts, room, added):
    trees = [list(tree.paths) for tree in prefix_tree.trees(prompts, room, added)]
    for batches in (trees, prompt_reading.batch_by_length(prompts, room, added)):
        assert sorted(i for batch in batches for i in batch) == list(range(len(prompts)))
        for batch in batches:
            assert len(batch) == 1 or len(batch) * (max(len(prompts[i]) for i in batch) + added) <= room


def test_ordinary_prompts_are_batched_by_length():
    prompts = [[1] * length for length in (5, 2, 9, 3, 9, 2, 5)]
    assert prompt_reading.batch_by_length(prompts, 10) == [[1, 5, 3], [0, 6], [2], [4]]


@pytest.mark.slow
@pytest.mark.parametrize("kept", [20_000, 400, 1])
def test_neither_shared_beginnings_nor_who_is_written_together_change_anything(model, monkeypatch, kept):
    """Rows end at different times, so batches join and shrink, and the longest outgrow their cache twice."""
    monkeypatch.setattr(decoding, "KEPT_TOKENS", kept)
    ids = tokenise(model, [f"{LINES[3]} {prompt}" for prompt in [*PROMPTS, *PROMPTS[:3]]])
    lengths = [1 + 7 * row % 36 for row in range(len(ids))]
    drawn_from = {row: [] for row in range(len(ids))}

    def observe(rows, logits, _):
        for row, row_logits in zip(rows, logits, strict=True):
            drawn_from[row].append(row_logits.log_softmax(-1))

    written = decoding.write(
        model.network,
        ids,
        np.random.default_rng(0).random((len(ids), 36)),
        1,
        enough=lambda rows, tokens: [len(so_far) == lengths[row] for row, so_far in zip(rows, tokens, strict=True)],
        observe=observe,
    )
    assert list(map(len, written)) == lengths
    for row, prompt in enumerate(ids):
        expected = alone(model, [*prompt, *written[row]])[len(prompt) - 1 : -1]
        torch.testing.assert_close(torch.stack(drawn_from[row]).double(), expected, atol=2e-4, rtol=0)


@pytest.mark.slow
def test_greedy_completions_are_those_of_generate(model):
    ids = tokenise(model, PROMPTS)
    written = decoding.write(model.network, ids, np.zeros((len(ids), 12)), 0, [tiny_model.EOS])
    for prompt, tokens in zip(ids, written, strict=True):
        whole = model.network.generate(torch.tensor([prompt]), do_sample=False, max_new_tokens=12, pad_token_id=0)
        assert tokens == [token for token in whole[0, len(prompt) :].tolist() if token != tiny_model.EOS]


def test_new_rows_replace_ended_ones_within_the_limit(tiny, monkeypatch):
    monkeypatch.setattr(decoding, "KEPT_TOKENS", 6 * 22)
    monkeypatch.setattr(decoding, "KEPT_BYTES", 0)
    passes = record_passes(tiny.network)

    def has_enough(rows, tokens):
        return [len(so_far) == (20 if row % 2 else 3) for row, so_far in zip(rows, tokens, strict=True)]

    decoding.write(tiny.network, [[5, 6]] * 24, np.zeros((24, 20)), 0, enough=has_enough)
    steps = [rows for rows, tokens in passes if tokens == 1]
    assert max(steps) == 6
    # Written to their end, four batches of six rows would take 4 x 19 steps.
    assert len(steps) < 4 * 19 - 10


def test_rows_that_end_at_once_leave_no_memory_behind(tiny, monkeypatch):
    """One row of each batch goes on, so dozens of batches are written together."""
    monkeypatch.setattr(decoding, "KEPT_TOKENS", 3 * 10 * 22)
    monkeypatch.setattr(decoding, "KEPT_BYTES", 0)
    advance, sizes = cohorts.advance, []

    def measure(network, joined, *given):
        hidden = advance(network, joined, *given)
        arrays = [cohort._layers[0] for cohort in joined]
        sizes.append(sum(array.untyped_storage().nbytes() / array[:, 0, :, 0].nbytes for array in arrays))
        return hidden

    monkeypatch.setattr(cohorts, "advance", measure)
    decoding.write(tiny.network, [[5, 6]] * 200, np.zeros((200, 20)), 0, enough=lambda rows, _: [r % 10 for r in rows])
    assert 0 < max(sizes) <= decoding.KEPT_TOKENS


def test_a_beginning_is_read_once(tiny):
    ids, passes = tokenise(tiny, PROMPTS), record_passes(tiny.network)
    prompt_reading.read(tiny.network, ids)
    beginnings = {tuple(row[:end]) for row in ids for end in range(1, len(row) + 1)}
    assert passes == [(1, len(beginnings))] and len(beginnings) < 0.5 * sum(map(len, ids))


def test_without_a_tree_equal_prompts_and_the_common_beginning_are_read_once(tiny, monkeypatch):
    monkeypatch.setattr(prefix_tree, "can_read", lambda _: False)
    passes = record_passes(tiny.network)
    prompt_reading.read(tiny.network, [[5, 6, 7, 8], [5, 6, 7, 9, 10], [5, 6, 7, 8]])
    assert passes == [(1, 3), (2, 2)]


@pytest.mark.slow
@pytest.mark.parametrize("room", [20_000, 60])
def test_surprise_equals_a_loop_over_tokens(model, monkeypatch, room):
    """The counted tokens of the shortest prompts are in the beginning that all share."""
    monkeypatch.setattr(prompt_reading, "READ_TOKENS", room)
    ids = tokenise(model, [f"{LINES[1]} {prompt}" for prompt in PROMPTS])
    counted = [2 + row % 4 for row in range(len(ids))]
    expected = [
        -sum(alone(model, row)[place - 1, row[place]].item() for place in range(len(row) - n, len(row)))
        for row, n in zip(ids, counted, strict=True)
    ]
    np.testing.assert_allclose(prompt_reading.negative_log_likelihood(model.network, ids, counted), expected, atol=1e-4)


@pytest.mark.parametrize("vocabulary", [255, 512, 1000])
def test_a_draw_inverts_the_whole_distribution(vocabulary):
    rng = np.random.default_rng(vocabulary)
    probabilities = rng.dirichlet(np.ones(vocabulary))
    probabilities[-3:] = probabilities[:2] = 0
    ends = np.cumsum(probabilities / probabilities.sum())
    expected = np.flatnonzero(probabilities > 1e-4)
    uniforms = torch.tensor([*(ends[expected] + ends[expected - 1]) / 2, 0, 1])
    logits = torch.tensor(probabilities).log().float().expand(len(uniforms), -1)
    assert decoding.sample(logits / 2, uniforms, 0.5).tolist() == [*expected, 2, vocabulary - 4]


@pytest.mark.parametrize("temperature", [5e-324, 1e-45, 1e-38, 1e-19])
def test_a_temperature_near_zero_takes_the_likeliest_token(temperature):
    logits = torch.tensor([[3.0, 41.5, -20.0], [-7.0, -9.0, -6.5]])
    assert decoding.sample(logits, torch.tensor([0.01, 0.99]), temperature).tolist() == [1, 2]


def test_a_huge_temperature_makes_all_tokens_equally_likely():
    logits = torch.tensor([[3.0, 41.5, -20.0]] * 3)
    assert decoding.sample(logits, torch.tensor([0.3, 0.6, 0.7]), 1e300).tolist() == [0, 1, 2]
