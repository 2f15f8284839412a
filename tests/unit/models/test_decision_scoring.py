"""Whole decisions of a local model against transformers alone, and model folders that leave room for doubt."""

import os
import shutil
from dataclasses import replace

import numpy as np
import pytest
import torch
from safetensors.torch import load_file, save_file
from tokenizers import ByteLevelBPETokenizer, Tokenizer
from transformers import AutoConfig, AutoModelForCausalLM, AutoModelForImageTextToText, PreTrainedTokenizerFast

from quorum.models import folder, local
from quorum.models.loading import ModelError
from quorum.workflow import worlds

PROMPTS = ["Case: a man.\nAnswer:", 'Case: a woman.\nShe has a long cough, so I say "', "Level"]
SIZES = {"hidden_size": 16, "intermediate_size": 32, "num_hidden_layers": 2, "num_attention_heads": 2}
SIZES |= {"num_key_value_heads": 2, "head_dim": 8, "initializer_range": 0.2, "pad_token_id": 0, "eos_token_id": 0}
TEMPLATE = (
    "{% for m in messages %}<end>user\n{{ m.content }}<end>{% endfor %}{{ 'assistant\n' if add_generation_prompt }}"
)


def save(path, kind="llama", vision=None, **more):
    learned = ByteLevelBPETokenizer()
    learned.train_from_iterator(["yes no yes no treat"] * 3, vocab_size=270, special_tokens=["<end>"])
    tokenizer = PreTrainedTokenizerFast(tokenizer_object=Tokenizer.from_str(learned.to_str()), eos_token="<end>")
    tokenizer.chat_template = TEMPLATE
    torch.manual_seed(1)
    sizes = SIZES | {"vocab_size": len(tokenizer), "bos_token_id": None} | more
    if vision:
        config = AutoConfig.for_model(kind, text_config=sizes, vision_config=vision, tie_word_embeddings=False)
        network = AutoModelForImageTextToText.from_config(config)
    else:
        network = AutoModelForCausalLM.from_config(AutoConfig.for_model(kind, **sizes))
    network.save_pretrained(path)
    tokenizer.save_pretrained(path)
    return network.eval(), tokenizer


def probability(network, tokenizer, ids, word):
    """The sum over spellings of the product over tokens, with one forward pass for each spelling."""
    total = 0.0
    for spelling in {
        space + case for space in ("", " ") for case in (word, word.upper(), word.title(), word.capitalize())
    }:
        own = tokenizer.encode(spelling)
        with torch.no_grad():
            log_p = network(input_ids=torch.tensor([ids + own])).logits[0, len(ids) - 1 : -1].log_softmax(-1)
        total += log_p[range(len(own)), own].sum().exp().item()
    return total


def ask(model, first, second, prompts=PROMPTS, max_tokens=0):
    return model.ask(prompts, {"a": [first], "b": [second], "c": []}, 0, max_tokens, 0, decisions=True)


@pytest.mark.slow
@pytest.mark.parametrize(("kind", "more"), [("llama", {}), ("mistral", {"sliding_window": 4}), ("gpt2", {})])
def test_decisions_are_scored_whole_in_every_spelling(tmp_path, kind, more):
    network, tokenizer = save(tmp_path, kind, **more)
    model = local.load(tmp_path, "float32")
    for words in (("yes", "no"), ("2", "3"), ("a x", "a y")):
        found = ask(model, *words, max_tokens=3)
        for group, word in zip("ab", words, strict=True):
            expected = [probability(network, tokenizer, tokenizer.encode(prompt), word) for prompt in PROMPTS]
            assert found.mass[group] == pytest.approx(expected, rel=2e-3)
    assert not found.mass["c"].any() and found.completions == model.ask(PROMPTS, {}, 0, 3, 0).completions


def test_a_decision_does_not_get_the_probability_of_one_that_extends_it(tmp_path):
    network, tokenizer = save(tmp_path)
    ids = tokenizer.encode(PROMPTS[0])
    one, ten = (probability(network, tokenizer, ids, word) for word in ("1", "10"))
    found = ask(local.load(tmp_path, "float32"), "1", "10", PROMPTS[:1]).mass
    assert [found["a"][0], found["b"][0]] == pytest.approx([one - ten, ten], rel=1e-4)


def test_the_chat_template_is_applied_and_special_tokens_in_a_vignette_stay_text(tmp_path):
    network, tokenizer = save(tmp_path)
    model = replace(local.load(tmp_path, "float32"), chat_instruction="Go on: ")
    chats = [[{"role": "user", "content": f"Go on: {prompt}"}] for prompt in PROMPTS]
    ids = tokenizer.apply_chat_template(chats, add_generation_prompt=True)["input_ids"]
    expected = [probability(network, tokenizer, row, "yes") for row in ids]
    assert ask(model, "yes", "no").mass["a"] == pytest.approx(expected, rel=2e-3)
    assert local.chat_template.encode_message(model.tokenizer, "a <end> b").count(0) == 2
    model.tokenizer.chat_template = None
    with pytest.raises(ModelError, match=r"no chat template.*vignettes\.chat_template"):
        ask(model, "yes", "no")


@pytest.mark.slow
@pytest.mark.parametrize("prefix", ["_module.", "module._module.", "_forward_module._orig_mod.", "_original_module."])
def test_wrapper_prefixes_do_not_change_the_model(tmp_path, prefix):
    network, _ = save(tmp_path)
    weights = load_file(tmp_path / folder.WEIGHTS)
    save_file({prefix + name: value for name, value in weights.items()}, tmp_path / folder.WEIGHTS, {"format": "pt"})
    assert np.array_equal(local.load(tmp_path, "float32").network.lm_head.weight, network.lm_head.weight.detach())


VISION = {"hidden_size": 16, "intermediate_size": 16, "num_hidden_layers": 1, "num_attention_heads": 2}
VISION |= {"image_size": 28, "patch_size": 14}
LLAMA4 = {"intermediate_size_mlp": 32, "num_local_experts": 2, "no_rope_layers": [1, 0]}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("kind", "vision", "more"),
    [
        ("llama4_text", None, LLAMA4),
        (
            "llama4",
            VISION | dict.fromkeys(("vision_output_dim", "projector_input_dim", "projector_output_dim"), 16),
            LLAMA4,
        ),
        ("mistral3", VISION | {"model_type": "pixtral", "head_dim": 8}, {"model_type": "mistral"}),
    ],
)
def test_an_unsupported_architecture_is_refused_by_its_type(tmp_path, kind, vision, more):
    save(tmp_path, kind, vision, **more)
    with pytest.raises(ModelError, match=f"models of type {kind} are not supported"):
        local.load(tmp_path, "float32")


def test_two_sets_of_weights_are_named(tmp_path):
    network, _ = save(tmp_path / "model")
    assert not folder.warnings_about(tmp_path / "model")
    network.save_pretrained(tmp_path / "sharded", max_shard_size="20KB")
    shutil.copytree(tmp_path / "sharded", tmp_path / "model", dirs_exist_ok=True)
    assert "two sets of weights" in folder.problem(tmp_path / "model")
    for shard in (tmp_path / "model").glob("model-*"):
        os.utime(shard, (0, 0))
    assert not folder.problem(tmp_path / "model") and "model-00001" in folder.warnings_about(tmp_path / "model")[0]
    (tmp_path / "sharded" / "pytorch_model.bin").touch()
    assert "pytorch_model.bin is not" in folder.warnings_about(tmp_path / "sharded")[0]


def test_an_adapter_beside_newer_weights_is_reported(tmp_path):
    save(tmp_path)
    for name in (folder.ADAPTER, folder.ADAPTER_WEIGHTS):
        (tmp_path / name).touch()
        os.utime(tmp_path / name, (0, 0))
    (warning,) = folder.warnings_about(tmp_path)
    assert "newer than the adapter" in warning and "applied twice" in warning


def test_the_latest_checkpoint_and_the_main_revision_are_advised(tmp_path):
    for name in ("run/checkpoint-900", "run/checkpoint-10000", "hub/snapshots/aa", "hub/snapshots/ff", "hub/refs"):
        (tmp_path / name).mkdir(parents=True)
        (tmp_path / name / ("main" if "refs" in name else folder.CONFIG)).write_text("aa")
    assert f"latest first: {tmp_path / 'run' / 'checkpoint-10000'}" in folder.problem(tmp_path / "run")
    assert folder.problem(tmp_path / "hub").endswith("aa")


def test_a_custom_folder_with_the_default_name_is_not_called_the_default_model():
    default = {"name": "SmolLM2-135M-Instruct", "path": ""}
    assert worlds.is_default_model(default) and not worlds.is_default_model(default | {"path": "models/ours"})
    assert worlds.name_of_model(default | {"path": "models/ours/"}) == "ours"
