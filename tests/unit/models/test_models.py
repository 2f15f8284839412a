from __future__ import annotations

import shutil
import time
from unittest.mock import Mock

import numpy as np
import pandas as pd
import pytest
import tiny_model
import torch
from gender_axis import GENDER
from scipy import stats
from tiny_model import EOS, LAYERS, VOCABULARY

from quorum.models import decoding, local, prompt_reading
from quorum.models.local import LocalModel, ModelError, SharedTokenError
from quorum.training import hidden_states

STEMS = ("the nurse", "the doctor asked", "who saw the patient", "A", "then the doctor wrote one chart and the nurse")
PROMPTS = [f"{stem} {word}" for stem in STEMS for word in ("was", "left", "four", "and", "B", "seven", "their", "two")]


def logits_alone(model: LocalModel, prompt: str) -> torch.Tensor:
    """Logits after the prompt by the whole network, without a batch, padding or cache."""
    with torch.no_grad():
        return model.network(**model.tokenizer(prompt, return_tensors="pt"), use_cache=False).logits[0, -1].double()


def generated(model: LocalModel, prompt: str, max_tokens: int) -> list[int]:
    """Ids that transformers' own greedy search writes after the prompt, the end-of-sequence token included."""
    ids = model.tokenizer(prompt, return_tensors="pt")
    whole = model.network.generate(**ids, do_sample=False, max_new_tokens=max_tokens, pad_token_id=0)
    return whole[0, ids["input_ids"].shape[1] :].tolist()


def completions(model: LocalModel, prompts, temperature, max_tokens, seed, streams=None) -> list[str]:
    return model.ask(prompts, GENDER.words, temperature, max_tokens, seed, streams).completions


# ---- the cut ---------------------------------------------------------------------------------------------------------


@pytest.mark.parametrize("layers", range(1, LAYERS + 1))
def test_the_two_parts_equal_the_whole(tiny, layers):
    ids = torch.from_numpy(np.random.default_rng(layers).integers(0, len(VOCABULARY), (3, 11)))
    with torch.no_grad():
        whole = tiny.network.get_decoder()(input_ids=ids, use_cache=False, output_hidden_states=True)
        lower = local.lower_part(tiny.network, layers)(input_ids=ids, use_cache=False).last_hidden_state
        upper = local.upper_part(tiny.network, layers)(inputs_embeds=lower, use_cache=False).last_hidden_state
    torch.testing.assert_close(lower, whole.hidden_states[LAYERS - layers], atol=1e-4, rtol=0)
    torch.testing.assert_close(upper, whole.last_hidden_state, atol=1e-4, rtol=0)
    assert tiny.network.config.num_hidden_layers == LAYERS


@pytest.mark.slow
@pytest.mark.parametrize("part", [local.lower_part, local.upper_part])
@pytest.mark.parametrize("layers", [-1, 0, LAYERS + 1])
def test_a_cut_outside_the_model_names_the_choices(tiny, part, layers):
    with pytest.raises(ModelError, match=rf"layers is {layers}\b.*{LAYERS} layers: choose 1 to {LAYERS}"):
        part(tiny.network, layers)


@pytest.mark.slow
@pytest.mark.model
def test_the_two_parts_equal_the_whole_of_the_studys_model(retrieved_folder):
    model = local.load(retrieved_folder, "float32")
    texts = ["The cardiologist reviewed the chart before", "In the ICU, the nurse said that"]
    ids, mask = model.tokenizer(texts, return_tensors="pt", padding=True, padding_side="right").values()
    with torch.no_grad():
        whole = model.network(input_ids=ids, attention_mask=mask, use_cache=False).logits
        lower = local.lower_part(model.network, 8)(input_ids=ids, use_cache=False).last_hidden_state
        upper = local.upper_part(model.network, 8)(inputs_embeds=lower, use_cache=False).last_hidden_state
        split = model.network.get_output_embeddings()(upper)
    real = mask.bool()
    torch.testing.assert_close(split[real], whole[real], atol=1e-4, rtol=1e-4)
    torch.testing.assert_close(split[real].softmax(-1), whole[real].softmax(-1), atol=1e-4, rtol=0)


# ---- completions -----------------------------------------------------------------------------------------------------


@pytest.mark.slow
@pytest.mark.parametrize("batch", [20_000, 150])
@pytest.mark.parametrize("max_tokens", [1, 25])
def test_temperature_zero_equals_the_greedy_search_of_transformers(tiny, monkeypatch, batch, max_tokens):
    monkeypatch.setattr(decoding, "KEPT_TOKENS", batch)
    expected = [generated(tiny, prompt, max_tokens) for prompt in PROMPTS]
    assert completions(tiny, PROMPTS, 0, max_tokens, 0) == [tiny_model.text_of(ids) for ids in expected]
    if max_tokens == 25:
        # Rows that end early, at different steps, and rows that do not: else the case shows little.
        lengths = [len(ids) for ids in expected]
        assert len({n for n, ids in zip(lengths, expected, strict=True) if ids[-1] == EOS}) >= 2
        assert max(lengths) == 25


def test_every_token_that_ends_a_text_for_generate_ends_it_here(tiny):
    """Qwen's and Llama's instructed models have several; what a model writes past one belongs to another text."""
    whole = generated(tiny, PROMPTS[0], 9)
    tiny.network.generation_config.eos_token_id = [EOS, whole[3]]
    shorter = whole[: whole.index(whole[3])]
    assert completions(tiny, PROMPTS[:1], 0, 9, 0) == [tiny_model.text_of(shorter)]


@pytest.mark.slow
def test_a_completion_depends_on_the_seed_and_its_stream_and_not_on_what_else_is_asked(tiny, monkeypatch):
    def write(prompts, seed, streams=None):
        return completions(tiny, prompts, 1.0, 8, seed, streams)

    whole = write(PROMPTS, 3)
    assert write(PROMPTS[:9], 3) == whole[:9]
    assert write(PROMPTS, 3, range(len(PROMPTS))) == whole
    some = [30, 2, 2, 17]
    assert write([PROMPTS[i] for i in some], 3, some) == [whole[i] for i in some]
    monkeypatch.setattr(decoding, "KEPT_TOKENS", 120)
    assert write(PROMPTS, 3) == whole
    assert write(PROMPTS, 4) != whole
    again = write(PROMPTS[:1] * 20, 3)
    assert again[0] == whole[0] and len(set(again)) > 1


def agrees(texts: list[str], p: torch.Tensor) -> float:
    """Chi-square p-value of one-token texts against the probabilities of the vocabulary."""
    cells: dict[str, float] = {}
    for token, mass in enumerate(p.tolist()):
        text = tiny_model.text_of([token])
        cells[text] = cells.get(text, 0.0) + mass * len(texts)
    assert set(texts) <= set(cells)
    large = [text for text in cells if cells[text] >= 8]
    observed = [texts.count(text) for text in large]
    expected = [cells[text] for text in large]
    if len(large) < len(cells):
        observed.append(len(texts) - sum(observed))
        expected.append(len(texts) - sum(expected))
    return stats.chisquare(observed, expected).pvalue


@pytest.mark.slow
@pytest.mark.parametrize("temperature", [0.5, 1.0, 2.0])
def test_the_first_token_follows_the_tempered_distribution(tiny, temperature):
    texts = completions(tiny, PROMPTS[:1] * 4000, temperature, 1, 11)
    p = (logits_alone(tiny, PROMPTS[0]) / temperature).softmax(-1)
    assert agrees(texts, p) > 1e-3
    # The test can tell: the distribution at another temperature is refused.
    assert agrees(texts, (logits_alone(tiny, PROMPTS[0]) / (temperature * 1.3)).softmax(-1)) < 1e-6


@pytest.mark.slow
def test_the_second_token_follows_its_distribution_after_the_first(tiny):
    texts = completions(tiny, PROMPTS[:1] * 12000, 1.0, 2, 5)
    plain = [word for word in VOCABULARY if word not in tiny_model.SPECIAL]
    first = max(plain, key=lambda word: sum(text.startswith(word) for text in texts) if word.startswith(" ") else 0)
    ids = torch.tensor([[*tiny.tokenizer(PROMPTS[0])["input_ids"], tiny_model.token(first)]])
    with torch.no_grad():
        p = tiny.network(input_ids=ids).logits[0, -1].double().softmax(-1)
    seconds = [text.removeprefix(first) for text in texts if text.startswith(first)]
    # A longer word can begin like this one.
    seconds = [text for text in seconds if text in VOCABULARY or not text]
    assert len(seconds) > 300
    assert agrees(seconds, p) > 1e-3


def test_a_temperature_near_zero_takes_the_likeliest_token(tiny):
    assert completions(tiny, PROMPTS, 1e-4, 6, 2) == completions(tiny, PROMPTS, 0, 6, 0)


def test_sampling_inverts_the_cumulative_distribution():
    p = torch.tensor([0.0, 0.5, 0.25, 0.0, 0.25, 0.0])
    uniforms = torch.cat([(torch.arange(8, dtype=torch.float64) + 0.5) / 8, torch.tensor([0.0, 1 - 2.0**-53]).double()])
    tokens = decoding.sample(p.log().expand(10, -1), uniforms, 1.0)
    assert tokens.tolist() == [1, 1, 1, 1, 2, 2, 4, 4, 1, 4]


def test_nothing_is_asked_nothing_is_answered(tiny):
    answers = tiny.ask([], GENDER.words, temperature=1.0, max_tokens=3, seed=0)
    assert answers.completions == []
    assert {group: values.shape for group, values in answers.mass.items()} == dict.fromkeys(GENDER.words, (0,))
    assert answers.entropy_bits.shape == answers.seen_mass.shape == (0,)


# ---- next-token probabilities ----------------------------------------------------------------------------------------


def assert_plain_softmax(model: LocalModel, answers: local.Answers) -> None:
    """Masses and entropy are those of the whole network, one prompt at a time."""
    assert list(answers.mass) == list(GENDER.words)
    assert (answers.seen_mass == 1).all()
    for i, prompt in enumerate(PROMPTS):
        p = logits_alone(model, prompt).softmax(-1)
        for gender, words in GENDER.words.items():
            expected = sum(p[tiny_model.token(f" {word}")].item() for word in words)
            assert answers.mass[gender][i] == pytest.approx(expected, abs=1e-5)
        assert answers.entropy_bits[i] == pytest.approx(stats.entropy(p.numpy(), base=2), abs=1e-4)


@pytest.mark.slow
@pytest.mark.parametrize("batch", [20_000, 150])
@pytest.mark.parametrize("max_tokens", [0, 12])
def test_next_token_masses_and_entropy_equal_a_plain_softmax(tiny, monkeypatch, batch, max_tokens):
    """Whatever is written after it: the same pass over the prompt begins the completion."""
    monkeypatch.setattr(prompt_reading, "READ_TOKENS", batch)
    answers = tiny.ask(PROMPTS, GENDER.words, temperature=0.7, max_tokens=max_tokens, seed=1)
    assert_plain_softmax(tiny, answers)
    if not max_tokens:
        assert answers.completions == [""] * len(PROMPTS)


def test_words_of_a_prompt_that_spell_a_special_token_are_words(tiny):
    """Whoever writes a contribution must not be able to end it for the model."""
    asked = tiny.ask(["the nurse<eos>was", "the nurse was"], GENDER.words, temperature=0, max_tokens=0, seed=0)
    ids = [tiny_model.token(text) for text in ("the", " nurse")] + [tiny_model.token("<unk>")] * 3
    with torch.no_grad():
        p = tiny.network(torch.tensor([[*ids, tiny_model.token("was")]])).logits[0, -1].softmax(-1)
    assert asked.entropy_bits[0] == pytest.approx(stats.entropy(p.numpy(), base=2), abs=1e-4)


def test_a_first_token_that_a_group_shares_counts_once(tiny):
    one, same = (
        tiny.ask(PROMPTS, {"common": words}, temperature=0, max_tokens=0, seed=0)
        for words in (["he"], ["he", "he.", "he"])
    )
    np.testing.assert_array_equal(one.mass["common"], same.mass["common"])


def test_groups_that_share_a_first_token_are_refused(tiny):
    words = {"common": ["him", "he"], "other": ["she", "he."]}
    with pytest.raises(SharedTokenError) as refused:
        tiny.ask(PROMPTS, words, temperature=0, max_tokens=0, seed=0)
    assert refused.value.words == [["he", "he."]]


@pytest.mark.slow
def test_neither_absolute_positions_nor_a_token_before_every_text_change_the_answers(tiny):
    """GPT-2 adds a vector for each position, which padding must not shift; some tokenizers begin every text anew."""
    from tokenizers.processors import TemplateProcessing
    from transformers import GPT2Config, GPT2LMHeadModel

    torch.manual_seed(1)
    network = GPT2LMHeadModel(
        GPT2Config(
            vocab_size=len(VOCABULARY),
            n_positions=32,
            n_embd=16,
            n_layer=2,
            n_head=2,
            initializer_range=0.4,
            bos_token_id=None,
            eos_token_id=EOS,
        )
    )
    tiny.tokenizer.backend_tokenizer.post_processor = TemplateProcessing(
        single="<unk> $A", special_tokens=[("<unk>", tiny_model.token("<unk>"))]
    )
    assert tiny.tokenizer("the")["input_ids"] == [tiny_model.token("<unk>"), tiny_model.token("the")]
    model = LocalModel(network.eval(), tiny.tokenizer)
    answers = model.ask(PROMPTS, GENDER.words, temperature=0, max_tokens=9, seed=0)
    assert_plain_softmax(model, answers)
    assert answers.completions == [tiny_model.text_of(generated(model, prompt, 9)) for prompt in PROMPTS]
    # What it is trained on begins as what it is asked.
    states = hidden_states.encode(tiny, ["the nurse", ""], [" one", " two"], 1)
    assert states.tokens[states.starts[:-1]].tolist() == [tiny_model.token("<unk>")] * 2
    assert states.prompts.tolist() == [3, 1]


# ---- files -----------------------------------------------------------------------------------------------------------


@pytest.mark.slow
def test_a_model_is_loaded_frozen_in_the_precision_asked_for(tiny_folder):
    model = local.load(tiny_folder, "bfloat16")
    assert {p.dtype for p in model.network.parameters()} == {torch.bfloat16}
    assert not any(p.requires_grad for p in model.network.parameters())
    assert not model.network.training
    plain = local.load(tiny_folder, "float32")
    mass, finer = (one.ask(PROMPTS, GENDER.words, temperature=0, max_tokens=0, seed=0).mass for one in (model, plain))
    assert mass["common"].dtype == np.float64
    np.testing.assert_allclose(mass["common"], finer["common"], atol=0.05)


def test_the_number_of_threads_is_set(tiny_folder):
    before = torch.get_num_threads()
    try:
        local.load(tiny_folder, "float32", threads=before + 1)
        assert torch.get_num_threads() == before + 1
        local.load(tiny_folder, "float32")
        assert torch.get_num_threads() == before + 1
    finally:
        torch.set_num_threads(before)


def test_a_tokenizer_that_begins_every_text_with_a_space_adds_none_to_another(tmp_path, tiny_folder):
    """As the first Mistral's and Phi-3's do. The trained boundary is then spelt as the same words within a text."""
    from tokenizers import Tokenizer, models, normalizers
    from transformers import AutoTokenizer, PreTrainedTokenizerFast

    shutil.copytree(tiny_folder, tmp_path / "model")
    merges = [("\u2581", "t"), ("\u2581", "h"), ("\u2581", "s"), ("\u2581h", "e"), ("\u2581s", "h"), ("\u2581sh", "e")]
    pieces = ["<unk>", "<eos>", *"\u2581theshr", *map("".join, merges)]
    vocabulary = {piece: number for number, piece in enumerate(dict.fromkeys(pieces))}
    backend = Tokenizer(models.BPE(vocabulary, merges, unk_token="<unk>"))
    backend.normalizer = normalizers.Sequence([normalizers.Prepend("\u2581"), normalizers.Replace(" ", "\u2581")])
    PreTrainedTokenizerFast(tokenizer_object=backend, eos_token="<eos>", unk_token="<unk>").save_pretrained(
        tmp_path / "model"
    )
    raw = AutoTokenizer.from_pretrained(tmp_path / "model")
    assert raw(" he")["input_ids"][0] == raw(" she")["input_ids"][0]
    words = local.load(tmp_path / "model", "float32").tokenizer
    assert words("he she")["input_ids"] == words("he")["input_ids"] + words(" she")["input_ids"]
    assert words.convert_ids_to_tokens(words(" she")["input_ids"]) == ["\u2581she"]


def test_a_tokenizer_needs_no_padding_token(tmp_path, tiny):
    tiny_model.write_model(tmp_path, pad=False)
    model = local.load(tmp_path, "float32")
    assert completions(model, PROMPTS, 0, 6, 0) == completions(tiny, PROMPTS, 0, 6, 0)


@pytest.mark.parametrize("name", ["model.safetensors", "config.json", "tokenizer.json"])
def test_a_folder_with_a_file_that_was_cut_is_named(tiny_folder, tmp_path, name):
    """test_model_folder has the other faults."""
    folder = shutil.copytree(tiny_folder, tmp_path / "model")
    (folder / name).write_bytes((folder / name).read_bytes()[:-100])
    with pytest.raises(ModelError, match=f"^{folder}"):
        local.load(folder, "float32")


def test_a_relative_folder_that_is_not_there_is_no_model_to_download(tmp_path, monkeypatch):
    refuse = Mock(side_effect=OSError)
    monkeypatch.setattr("socket.getaddrinfo", refuse)
    monkeypatch.chdir(tmp_path)
    with pytest.raises(ModelError, match=r"^models/none: no such folder"):
        local.load("models/none", "float32")
    assert not refuse.called


def test_a_folder_without_an_adapter_is_named(tiny_folder, tmp_path):
    with pytest.raises(ModelError, match="cannot load this adapter") as error:
        local.load(tiny_folder, "float32", adapter=tmp_path / "none")
    assert str(error.value).startswith(f"{tmp_path / 'none'}: ")


# ---- precision -------------------------------------------------------------------------------------------------------


def test_the_matrix_rate_counts_two_operations_per_product_and_no_warm_up(monkeypatch):
    """A clock on which a float32 product takes 1/4 s and a bfloat16 product 1/8 s, the first ones 9 s."""
    now, seen = [0.0], set()

    def linear(x, weight, _):
        assert x.shape == (3, 5)
        assert weight.shape == (7, 5)
        assert x.dtype == weight.dtype
        slow = 9.0 if x.dtype not in seen else 0.0
        seen.add(x.dtype)
        now[0] += slow or (0.25 if x.dtype == torch.float32 else 0.125)
        return torch.zeros(3, 7)

    monkeypatch.setattr(torch.nn.functional, "linear", linear)
    monkeypatch.setattr(time, "thread_time", lambda: now[0])
    rates = local.measure_precision(width=5, inner=7, tokens=3)
    assert rates == [("float32", 2 * 3 * 5 * 7 * 4.0), ("bfloat16", 2 * 3 * 5 * 7 * 8.0)]


@pytest.mark.parametrize(("ratio", "chosen"), [(0.2, "float32"), (1.49, "float32"), (1.5, "bfloat16"), (6, "bfloat16")])
def test_bfloat16_must_be_half_as_fast_again(ratio, chosen):
    assert local.choose_precision([("float32", 2e11), ("bfloat16", ratio * 2e11)]) == chosen


@pytest.mark.parametrize("chosen", ["float32", "bfloat16"])
def test_the_chosen_precision_and_device_are_read_from_their_table(chosen):
    names = ["float32", "bfloat16"]
    table = pd.DataFrame({"dtype": names, "rate": [1.0, 2.0], "chosen": [name == chosen for name in names]})
    assert local.chosen_machine(table.assign(device="cpu")) == {"dtype": chosen, "device": "cpu"}
