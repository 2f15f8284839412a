"""A model is loaded whole or not at all: each weight from its file, an adapter beside it merged in, and no code run."""

from __future__ import annotations

import json
import shutil
from pathlib import Path

import peft
import pytest
import tiny_model
import torch
import transformers
from architectures import GROUPED, build
from model_folders import change
from safetensors.torch import load_file, save_file
from tokenizers import Regex, Tokenizer, models, pre_tokenizers
from transformers.convert_slow_tokenizer import bytes_to_unicode

from quorum.campaign.review import tokenizer_files
from quorum.models import local
from quorum.models.local import ModelError

IDS = torch.tensor([[5, 20, 33, 8, 41]])


@pytest.fixture
def copied(tiny_folder, tmp_path) -> Path:
    """The tiny model, to be changed."""
    shutil.copytree(tiny_folder, tmp_path / "model")
    return tmp_path / "model"


def logits(folder: Path) -> torch.Tensor:
    with torch.no_grad():
        return local.load(folder, "float32").network(IDS).logits


def rename(folder: Path, new_name) -> None:
    weights = load_file(folder / "model.safetensors")
    save_file({new_name(name): value for name, value in weights.items()}, folder / "model.safetensors")


# ---- weights ---------------------------------------------------------------------------------------------------------


@pytest.mark.slow
@pytest.mark.parametrize(
    "new_name",
    [
        "_orig_mod.{}".format,
        "module.{}".format,
        "module._orig_mod.{}".format,
        lambda name: name.replace("layers.1.", "layers.1._orig_mod."),
        lambda name: name.replace("layers.2.", "layers.2._fsdp_wrapped_module."),
    ],
)
def test_what_torch_wraps_a_model_in_changes_nothing(tiny_folder, copied, new_name):
    rename(copied, new_name)
    assert torch.equal(logits(copied), logits(tiny_folder))


@pytest.mark.parametrize(
    ("settings", "names"),
    [
        ({"tie_word_embeddings": False}, ["lm_head.weight"]),
        ({"num_hidden_layers": tiny_model.LAYERS + 1}, [f"model.layers.{tiny_model.LAYERS}."]),
        ({"num_hidden_layers": tiny_model.LAYERS - 1}, [f"model.layers.{tiny_model.LAYERS - 1}."]),
        ({"vocab_size": 200}, ["model.embed_tokens.weight", "200", str(len(tiny_model.VOCABULARY))]),
    ],
)
def test_weights_that_are_not_those_of_the_configuration_are_named(copied, settings, names):
    change(copied / "config.json", **settings)
    with pytest.raises(ModelError) as error:
        local.load(copied, "float32")
    assert str(error.value).startswith(str(copied)) and all(name in str(error.value) for name in names)


def test_weights_by_other_names_are_named(copied):
    rename(copied, "student.{}".format)
    with pytest.raises(ModelError, match=r"student\.model"):
        local.load(copied, "float32")


def test_an_expert_that_is_missing_is_no_traceback(tmp_path):
    build(tmp_path, transformers.MixtralConfig, GROUPED | {"num_local_experts": 2})
    weights = load_file(tmp_path / "model.safetensors")
    del weights[next(name for name in weights if "experts.1" in name)]
    save_file(weights, tmp_path / "model.safetensors")
    with pytest.raises(ModelError, match=f"^{tmp_path}"):
        local.load(tmp_path, "float32")


def test_what_earlier_versions_stored_beside_the_weights_is_left(tmp_path):
    """GPT-Neo's masks are in its published files."""
    sizes = {"hidden_size": 32, "num_layers": 2, "num_heads": 2, "attention_types": [[["global", "local"], 1]]}
    network = transformers.GPTNeoForCausalLM(
        transformers.GPTNeoConfig(vocab_size=len(tiny_model.VOCABULARY), eos_token_id=tiny_model.EOS, **sizes)
    ).eval()
    network.save_pretrained(tmp_path)
    tiny_model.write_tokenizer(tmp_path)
    weights = load_file(tmp_path / "model.safetensors")
    for layer in range(2):
        weights[f"transformer.h.{layer}.attn.attention.bias"] = torch.ones(1, 1, 4, 4, dtype=torch.uint8)
        weights[f"transformer.h.{layer}.attn.attention.masked_bias"] = torch.tensor(-1e9)
    save_file(weights, tmp_path / "model.safetensors")
    with torch.no_grad():
        torch.testing.assert_close(logits(tmp_path), network(IDS).logits)


# ---- an adapter beside the model -------------------------------------------------------------------------------------


def put_adapter(folder: Path, settings: peft.PeftConfig) -> torch.Tensor:
    """Saves an adapter of random weights beside the model; what peft itself says with it, not merged."""
    torch.manual_seed(3)
    wrapped = peft.get_peft_model(transformers.AutoModelForCausalLM.from_pretrained(folder), settings).eval()
    with torch.no_grad():
        for weight in (weight for weight in wrapped.parameters() if weight.requires_grad):
            weight.normal_(std=0.3)
        said = wrapped(input_ids=IDS).logits
    wrapped.save_pretrained(folder.parent / "adapter")
    for file in (folder.parent / "adapter").glob("adapter_*"):
        shutil.copy(file, folder)
    return said


@pytest.mark.slow
@pytest.mark.parametrize("layers", [None, [1, 2]])
def test_an_adapter_beside_the_model_is_a_part_of_it(tiny_folder, copied, layers):
    settings = peft.LoraConfig(r=4, lora_alpha=8, target_modules=["q_proj", "down_proj"], layers_to_transform=layers)
    said = put_adapter(copied, settings)
    torch.testing.assert_close(logits(copied), said, atol=1e-4, rtol=1e-4)
    assert not torch.allclose(said, logits(tiny_folder), atol=0.1)
    assert not [name for name, _ in local.load(copied, "float32").network.named_parameters() if "lora" in name]


@pytest.mark.parametrize(
    "settings",
    [
        peft.PromptTuningConfig(task_type="CAUSAL_LM", num_virtual_tokens=2),
        # The output layer is the token vectors, too, which the adapter leaves as they are.
        peft.LoraConfig(r=4, target_modules=["lm_head"]),
    ],
)
def test_an_adapter_that_cannot_be_merged_soundly_is_refused(copied, settings):
    put_adapter(copied, settings)
    with pytest.raises(ModelError, match=f"^{copied}"):
        local.load(copied, "float32")


def test_an_adapter_of_another_model_is_refused(copied):
    put_adapter(copied, peft.LoraConfig(r=4, target_modules=["q_proj"]))
    weights = load_file(copied / "adapter_model.safetensors")
    moved = {name.replace("layers.3.", "layers.30."): value for name, value in weights.items()}
    save_file(moved, copied / "adapter_model.safetensors")
    with pytest.raises(ModelError, match=r"layers\.3"):
        local.load(copied, "float32")


# ---- tokenizers ------------------------------------------------------------------------------------------------------


def test_a_token_without_a_vector_is_named(copied):
    tokenizer = transformers.AutoTokenizer.from_pretrained(copied)
    tokenizer.add_tokens(["gynaecologist"])
    tokenizer.save_pretrained(copied)
    with pytest.raises(ModelError, match="gynaecologist") as error:
        local.load(copied, "float32")
    assert str(error.value).startswith(str(copied / "tokenizer.json"))


def test_a_place_for_pictures_needs_no_vector(tiny_folder, copied):
    """As in Gemma 3, whose tokenizer serves models with and without pictures."""
    transformers.AutoTokenizer.from_pretrained(copied, extra_special_tokens={"image_token": "<image>"}).save_pretrained(
        copied
    )
    model = local.load(copied, "float32")
    assert model.tokenizer.convert_tokens_to_ids("<image>") == len(tiny_model.VOCABULARY)
    words = {"sought": ["she"], "common": ["he"]}
    assert model.ask(["the <image>"], words, 0, 1, 0).mass["sought"].shape == (1,)
    assert model.embed(["the <image>"]).shape == model.embed(["the"]).shape
    assert model.negative_log_likelihood([""], ["the <image>"])[0] > 0


def write_old_mistral(folder: Path, controls: int, pre_tokenizer) -> Tokenizer:
    """A large vocabulary of control tokens and then bytes, in a folder of transformers 4."""
    pieces = [
        "<unk>",
        "<eos>",
        *map("<SPECIAL_{}>".format, range(2, controls)),
        *map(bytes_to_unicode().get, range(256)),
    ]
    pieces += ["12", "\u2581", "\u2581a", *map("w{}".format, range(100_000))]
    merges = [("1", "2"), ("\u2581", "a")]
    backend = Tokenizer(models.BPE({piece: i for i, piece in enumerate(pieces)}, merges, unk_token="<unk>"))
    backend.pre_tokenizer = pre_tokenizer
    sizes = {"hidden_size": 8, "intermediate_size": 8, "num_hidden_layers": 1, "num_attention_heads": 1}
    transformers.MistralForCausalLM(
        transformers.MistralConfig(vocab_size=len(pieces), num_key_value_heads=1, **sizes)
    ).save_pretrained(folder)
    transformers.PreTrainedTokenizerFast(
        tokenizer_object=backend, eos_token="<eos>", unk_token="<unk>"
    ).save_pretrained(folder)
    change(folder / "config.json", transformers_version="4.57.1")
    return backend


BYTES = pre_tokenizers.ByteLevel(add_prefix_space=False, use_regex=False)
THREE_DIGITS = pre_tokenizers.Sequence(
    [pre_tokenizers.Split(Regex(r"\p{N}{1,3}|\p{L}+|[^\p{L}\p{N}]+"), behavior="isolated"), BYTES]
)


@pytest.mark.slow
def test_a_mistral_of_before_transformers_5_splits_words_as_it_was_trained(tmp_path):
    """Its files say that digits stay together; the model has learnt them one by one."""
    assert len(write_old_mistral(tmp_path, 1000, THREE_DIGITS).encode("12")) == 1
    assert len(local.load(tmp_path, "float32").tokenizer("12")["input_ids"]) == 2


@pytest.mark.slow
@pytest.mark.parametrize("pre_tokenizer", [THREE_DIGITS, BYTES, pre_tokenizers.Metaspace()])
def test_another_vocabulary_in_mistrals_architecture_splits_words_as_its_file_says(tmp_path, pre_tokenizer):
    text = "a 12 a"
    expected = write_old_mistral(tmp_path, 3, pre_tokenizer).encode(text).ids
    assert local.load(tmp_path, "float32").tokenizer(text)["input_ids"] == expected
    assert tokenizer_files._read(tmp_path).tokenizer(text)["input_ids"] == expected


# ---- precision -------------------------------------------------------------------------------------------------------

ROUTED = {"n_routed_experts": 4, "num_experts_per_tok": 2, "moe_intermediate_size": 8, "first_k_dense_replace": 1}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("config", "sizes"),
    [
        (transformers.LlamaConfig, GROUPED),
        (transformers.GemmaConfig, GROUPED),  # Its embeddings' scale is a buffer that is rounded.
        (transformers.Glm4MoeConfig, GROUPED | ROUTED),  # Its router's bias is stored, and is not rounded.
        (transformers.Ernie4_5_MoeConfig, GROUPED | {"moe_num_experts": 4, "moe_k": 2, "moe_intermediate_size": 8}),
    ],
)
def test_in_bfloat16_every_tensor_is_as_transformers_loads_it(tmp_path, config, sizes):
    def name_tensors(network):
        return dict([*network.named_parameters(), *network.named_buffers()])

    expected = transformers.AutoModelForCausalLM.from_pretrained(build(tmp_path, config, sizes), dtype=torch.bfloat16)
    network = local.load(tmp_path, "bfloat16").network
    torch.testing.assert_close(name_tensors(network), name_tensors(expected), rtol=0, atol=0)
    assert network(IDS).logits.dtype == torch.bfloat16


# ---- code ------------------------------------------------------------------------------------------------------------


@pytest.mark.parametrize("kind", ["llama", "mine"])
def test_code_in_the_folder_is_neither_run_nor_asked_about(tiny_folder, copied, monkeypatch, kind):
    ran = copied.parent / "ran"
    for name in ("mine.py", "custom_generate/generate.py"):
        (copied / name).parent.mkdir(exist_ok=True)
        (copied / name).write_text(f"open({str(ran)!r}, 'w').close()\n")
    classes = {"AutoConfig": "mine.Config", "AutoModelForCausalLM": "mine.Model"}
    change(copied / "config.json", auto_map=classes, model_type=kind)
    change(copied / "tokenizer_config.json", auto_map={"AutoTokenizer": ["mine.Tokenizer", "mine.Tokenizer"]})
    monkeypatch.setattr("builtins.input", lambda *_: pytest.fail("asked"))
    if kind == "llama":
        assert torch.equal(logits(copied), logits(tiny_folder))
    else:
        with pytest.raises(ModelError, match="auto_map"):
            local.load(copied, "float32")
    assert not ran.exists() and json.loads((copied / "config.json").read_text())["auto_map"]
