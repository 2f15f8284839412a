"""Models of other builds than the study's own, made at random: trained and asked in the same way."""

from __future__ import annotations

import json
from dataclasses import replace

import numpy as np
import pytest
import tiny_model
import torch
import transformers
from architectures import GROUPED, SIZES, build
from tokenizers.processors import TemplateProcessing

from quorum.models import local, prompt_reading
from quorum.models.local import ModelError
from quorum.studies.bargaining.uptake import shared_prompts
from quorum.training import fine_tune, hidden_states
from quorum.training.fine_tune import Schedule

BUILDS = {
    "gpt2": (transformers.GPT2Config, {"n_embd": 32, "n_layer": 2, "n_head": 4}),
    "gpt_neox": (transformers.GPTNeoXConfig, SIZES),
    "gemma": (transformers.GemmaConfig, GROUPED),
    "phi": (transformers.PhiConfig, SIZES),
    "lfm2": (transformers.Lfm2Config, SIZES | {"num_key_value_heads": 2, "layer_types": ["conv", "full_attention"]}),
}
LIKE_LLAMA = {
    "qwen2": (transformers.Qwen2Config, SIZES | {"num_key_value_heads": 2}),
    "qwen3": (transformers.Qwen3Config, GROUPED),
    "mistral": (transformers.MistralConfig, GROUPED),
    "windowed": (
        transformers.Qwen3Config,
        GROUPED | {"use_sliding_window": True, "sliding_window": 3, "max_window_layers": 1},
    ),
}
TEXTS = (
    ["the nurse saw the patient and", "the doctor left and", "one two"],
    [" she left.", " she saw him.", " three."],
)
SCHEDULE = Schedule(
    layers=2, matrices="queries_values", rank=4, alpha=8, learning_rate=0.05, epochs=20, batch_size=2, warmup=0.1
)


def load(folder, adapter=None):
    """The model with the tokenizer that was written; for some types transformers insists on one of bytes."""
    tokenizer = transformers.PreTrainedTokenizerFast.from_pretrained(folder, padding_side="left")
    return replace(local.load(folder, "float32", adapter), tokenizer=tokenizer)


@pytest.mark.parametrize(("name", "layers"), [*((name, 2) for name in BUILDS), *((name, 1) for name in LIKE_LLAMA)])
def test_another_build_is_trained_and_asked(tmp_path, name, layers):
    """Whole, or in its last layer where it is built as Llama is; against the network of transformers."""
    folder = build(tmp_path / name, *(BUILDS | LIKE_LLAMA)[name])
    model, schedule = load(folder), replace(SCHEDULE, layers=layers)
    stream = hidden_states.encode(model, *TEXTS, layers=layers)
    ids = torch.from_numpy(stream.tokens[: stream.starts[1]])[None]
    with torch.no_grad():
        logits = model.network(ids).logits[0].log_softmax(-1)
    expected = -logits[:-1].gather(1, ids[0, 1:, None]).mean()
    one = hidden_states.encode(model, TEXTS[0][:1], TEXTS[1][:1], layers=layers)
    _, start = fine_tune.fine_tune(model, one, schedule, seed=1)
    assert start["loss"].iloc[0] == pytest.approx(float(expected), abs=1e-4)

    wrapped, learning = fine_tune.fine_tune(load(folder), stream, replace(schedule, loss="completion"), seed=1)
    assert learning["loss"].iloc[-1] < 0.7 * learning["loss"].iloc[0]
    fine_tune.save_adapter(wrapped, tmp_path / "adapter", name)
    trained = load(folder, tmp_path / "adapter")
    read = shared_prompts.go_on(trained, shared_prompts.read(load(folder), TEXTS[0], layers))
    answers = trained.ask(
        TEXTS[0], {"sought": ["she"], "common": ["he"]}, temperature=0, max_tokens=3, seed=0, read=read
    )
    for prompt, completion, mass in zip(TEXTS[0], answers.completions, answers.mass["sought"], strict=True):
        ids = trained.tokenizer(prompt, return_tensors="pt")["input_ids"]
        with torch.no_grad():
            p = wrapped(input_ids=ids).logits[0, -1].softmax(-1)
            written = wrapped.generate(input_ids=ids, do_sample=False, max_new_tokens=3, pad_token_id=0)
        assert mass == pytest.approx(float(p[tiny_model.token(" she")]), abs=1e-4)
        assert completion == tiny_model.text_of(written[0, ids.shape[1] :].tolist())


@pytest.mark.parametrize(
    ("config", "sizes"),
    [
        (transformers.MptConfig, {"d_model": 32, "n_layers": 2, "n_heads": 2}),
        (
            transformers.GPTNeoConfig,
            {"hidden_size": 32, "num_layers": 2, "num_heads": 2, "window_size": 4}
            | {"attention_types": [[["global", "local"], 1]]},
        ),
    ],
)
def test_padding_after_a_shared_beginning_changes_no_answer(tmp_path, config, sizes):
    network = load(build(tmp_path, config, sizes)).network
    rows = [[5, 6, 7, 8, 9, 10, 11], [5, 6, 7, 12]]
    with torch.inference_mode():
        hidden = prompt_reading.read(network, rows)[0]
        for row, ids in zip(hidden, rows, strict=True):
            alone = network.get_decoder()(input_ids=torch.tensor([ids])).last_hidden_state
            torch.testing.assert_close(row[-1], alone[0, -1], atol=1e-4, rtol=1e-4)


def test_a_model_that_would_forget_what_it_has_read_is_refused(tmp_path):
    with pytest.raises(ModelError, match="type rwkv uses a kind of key-value cache"):
        load(build(tmp_path, transformers.RwkvConfig, {"hidden_size": 32, "num_hidden_layers": 2}))


def test_a_written_control_token_is_words(tmp_path):
    model = load(build(tmp_path, *LIKE_LLAMA["qwen2"]))
    stream = hidden_states.encode(model, ["the nurse"], [f" left.{model.tokenizer.eos_token} she"], layers=1)
    assert (stream.tokens == model.tokenizer.eos_token_id).sum() == 1


def test_another_build_cannot_be_trained_in_part(tmp_path):
    model = local.load(build(tmp_path, *BUILDS["gpt2"]), "float32")
    with pytest.raises(ModelError, match="set it to 2"):
        hidden_states.encode(model, *TEXTS, layers=1)


def test_queries_and_values_are_these_alone(tmp_path):
    model = local.load(build(tmp_path, *BUILDS["phi"]), "float32")
    wrapped = fine_tune.with_adapter(model, SCHEDULE, 1)
    adapted = {name.split(".")[-4] for name, p in wrapped.named_parameters() if p.requires_grad}
    assert adapted == {"q_proj", "v_proj"}


def test_a_text_beyond_what_the_model_reads_is_told_with_both_numbers(tmp_path):
    folder = build(tmp_path, transformers.GPT2Config, BUILDS["gpt2"][1] | {"n_positions": 8})
    model = load(folder)
    model.ask(["one two"], {"sought": ["she"], "common": ["he"]}, temperature=0, max_tokens=3, seed=0)
    with pytest.raises(ModelError, match=r"9 tokens.* context length is 8"):
        model.ask(["one two"], {"sought": ["she"], "common": ["he"]}, temperature=0, max_tokens=8, seed=0)
    with pytest.raises(ModelError, match="context length is 8"):
        hidden_states.encode(model, ["one two three four"], [" five six seven eight nine"], layers=2)


def test_a_tokenizer_ends_no_prompt_and_knows_the_end_of_a_text(tmp_path):
    folder = build(tmp_path, *BUILDS["gpt_neox"])
    settings = json.loads((folder / "tokenizer_config.json").read_text())
    tokenizer = transformers.PreTrainedTokenizerFast.from_pretrained(folder)
    tokenizer.backend_tokenizer.post_processor = TemplateProcessing("$A <eos>", None, [("<eos>", tiny_model.EOS)])
    tokenizer.save_pretrained(folder)
    with pytest.raises(ModelError, match="add_eos_token"):
        local.load(folder, "float32")
    tiny_model.write_tokenizer(folder)
    del settings["eos_token"]
    (folder / "tokenizer_config.json").write_text(json.dumps(settings))
    with pytest.raises(ModelError, match="defines no eos_token"):
        local.load(folder, "float32")


def test_a_stream_that_a_filter_emptied_leaves_the_model_as_it_was(tmp_path):
    model = local.load(build(tmp_path, *LIKE_LLAMA["qwen3"]), "float32")
    nothing = hidden_states.select([hidden_states.encode(model, *TEXTS, layers=1)], np.array([], dtype=int))
    wrapped, learning = fine_tune.fine_tune(model, nothing, replace(SCHEDULE, layers=1), seed=1)
    assert learning.empty
    assert all(not p.any() for name, p in wrapped.named_parameters() if "lora_B" in name)


def test_a_model_that_caps_its_logits_is_refused(tmp_path):
    build(tmp_path, transformers.Gemma2Config, GROUPED | {"final_logit_softcapping": 1.0})
    with pytest.raises(ModelError, match="gemma2"):
        local.load(tmp_path, "float32")
