"""A model and its tokenizer as they lie in a folder: whole, with the adapter beside them, and without any code run."""

from __future__ import annotations

import gc
from collections.abc import Collection, Mapping
from functools import cache
from pathlib import Path
from typing import TYPE_CHECKING, Any

from quorum.models import memory_errors, tokenising
from quorum.models.folder import NEEDS_CODE, model_type, problem
from quorum.models.model_files import has_adapter

if TYPE_CHECKING:
    from transformers import PreTrainedModel, PreTrainedTokenizerBase

_INNER_WRAPPERS = "_orig_mod|_fsdp_wrapped_module|_checkpoint_wrapped_module"
WRAPPERS = {
    rf"^(?:(?:module|_module|_forward_module|_original_module|{_INNER_WRAPPERS})\.)+": "",
    rf"(?:{_INNER_WRAPPERS})\.": "",
}
"""What torch.compile, DDP, FSDP, Opacus, DeepSpeed and Lightning put into the names of weights."""
STORED_ONCE = (".masked_bias", ".inv_freq")
"""Ends of names that earlier versions of transformers stored, and that it computes today."""


class ModelError(ValueError):
    """A model that cannot be loaded or used as asked; the message names the folder and says what to do."""


@cache
def _import_libraries() -> None:
    """Imports torch and transformers without the garbage collector, which would go through their objects again and
    again, for a fifth of the time. They live as long as the process does, so it leaves them out from now on."""
    was_enabled = gc.isenabled()
    gc.disable()
    try:
        from transformers import PreTrainedModel  # noqa: F401
    finally:
        gc.freeze()
        if was_enabled:
            gc.enable()


def read(folder: str | Path, threads: int | None = None) -> tuple[PreTrainedModel, PreTrainedTokenizerBase]:
    """The causal language model of the folder in float32, and its tokenizer. threads: see `local.load`.

    Raises ModelError that names the folder, or the file in it, where they cannot be read as a whole.
    """
    if fault := problem(folder) or memory_errors.describe_shortage(Path(folder), memory_errors.find_limit_mb()):
        raise ModelError(fault)
    _import_libraries()
    import torch
    from transformers import AutoModelForCausalLM
    from transformers.utils import logging

    if threads:
        torch.set_num_threads(threads)
    logging.disable_progress_bar()
    _require_causal_type(folder)
    try:
        tokenizer = tokenising.load(folder)
        network, found = AutoModelForCausalLM.from_pretrained(
            folder,
            dtype=torch.float32,
            use_safetensors=True,
            trust_remote_code=False,
            local_files_only=True,
            key_mapping=WRAPPERS,
            # What is wrong is told below, and an adapter beside the model is merged there: here it would hide faults.
            ignore_mismatched_sizes=True,
            output_loading_info=True,
            adapter_kwargs={"subfolder": "none"},
        )
    except MemoryError:
        raise
    except Exception as error:  # whatever a damaged file leads to
        if memory_errors.is_exhausted(error):
            raise ModelError(f"{folder}: out of memory while loading; free some, or use a smaller model") from error
        if "trust_remote_code" in str(error):
            raise ModelError(f"{folder}: the model or its tokenizer {NEEDS_CODE}") from error
        raise ModelError(
            f"{folder}: transformers cannot load a causal language model from this folder ({error}). If Quorum "
            "downloaded the folder, delete it and run again to download it again"
        ) from error
    _require_all_weights(network, found, folder)
    _require_vectors(network, tokenizer, folder)
    _require_an_end(tokenizer, folder)
    if has_adapter(folder):
        network = merge(
            network, folder, "Merge it yourself and save the whole model, or remove the adapter's two files"
        )
    return network, tokenizer


def unsupported(folder: str | Path, kind: str, cause: str) -> str:
    """Return the error message for an intact model whose architecture cannot be run locally."""
    return (
        f"{folder}: models of type {kind} are not supported, because {cause}. docs/tasks.md lists the tested "
        "types. To audit this model, serve it with vLLM or llama.cpp and set model.backend to endpoint"
    )


def _require_causal_type(folder: str | Path) -> None:
    """Raise ModelError for a type that AutoModelForCausalLM lacks; its own message would list every other type."""
    from transformers import CONFIG_MAPPING, MODEL_FOR_CAUSAL_LM_MAPPING

    kind = model_type(folder)
    if kind and kind not in CONFIG_MAPPING:
        raise ModelError(unsupported(folder, kind, "the installed version of transformers does not know this type"))
    if kind and CONFIG_MAPPING[kind] not in MODEL_FOR_CAUSAL_LM_MAPPING:
        raise ModelError(unsupported(folder, kind, "transformers cannot load them as causal language models"))


def merge(network: PreTrainedModel, adapter: str | Path, way_out: str) -> PreTrainedModel:
    """The network with the PEFT adapter in its weights; raises ModelError where that would change what it says."""
    import torch
    from peft import PeftModel

    ids = torch.tensor([[1, 2, 3]])
    try:
        # The network is still on the CPU. Without a device, peft would load the weights onto any accelerator.
        wrapped = PeftModel.from_pretrained(network, str(adapter), torch_device="cpu", local_files_only=True).eval()
        # Again, for what it says: weights that fit nowhere are left out without a word.
        found = wrapped.load_adapter(str(adapter), "default", torch_device="cpu", local_files_only=True)
        if names := [*found.missing_keys, *found.unexpected_keys]:
            raise ValueError(f"its weights do not match the model's: {_some(names)}")
        with torch.no_grad():
            before = wrapped(input_ids=ids).logits
            whole = wrapped.merge_and_unload()
            # A training that diverged is no fault of the adapter's file.
            if not torch.allclose(whole(input_ids=ids).logits, before, atol=1e-2, rtol=1e-3, equal_nan=True):
                raise ValueError("merging it changes the model's outputs")
    except Exception as error:  # whatever a damaged file, or a kind of adapter that has no weights to merge, leads to
        raise ModelError(
            f"{adapter}: PEFT cannot load this adapter and merge it into the model ({error}). {way_out}"
        ) from error
    return whole


def _require_all_weights(network: PreTrainedModel, found: Mapping[str, Any], folder: str | Path) -> None:
    """Raises ModelError for weights that are not exactly those of config.json: transformers draws them at random.

    found: what transformers says of the files, without what a model ties to another weight.
    """
    prefix = f"{network.base_model_prefix}."
    computed = {name.removeprefix(prefix) for name, _ in network.named_buffers()}
    faults = {
        "lack": found["missing_keys"],
        "also have": {
            name
            for name in found["unexpected_keys"]
            if name.removeprefix(prefix) not in computed and not name.endswith(STORED_ONCE)
        },
        "have the wrong shape for": {
            f"{name} ({', '.join(map(str, there))} instead of {', '.join(map(str, wanted))})"
            for name, there, wanted in found["mismatched_keys"]
        },
    }
    if told := [f"{what} {_some(names)}" for what, names in faults.items() if names]:
        if (kind := model_type(folder)) != network.config.model_type:
            cause = (
                f"transformers loads only their text part ({network.config.model_type}), and the weights do not fit it"
            )
            raise ModelError(unsupported(folder, kind, cause))
        raise ModelError(
            f"{folder}: the weights do not match config.json: they {'; they '.join(told)}. Save the model again, or "
            "restore the config.json that was saved with these weights"
        )


def _require_vectors(network: PreTrainedModel, tokenizer: PreTrainedTokenizerBase, folder: str | Path) -> None:
    """Raises ModelError for a tokenizer with tokens that the model has no vectors for."""
    rows = network.get_input_embeddings().weight.shape[0]
    # Gemma 3 has such tokens in place of pictures, which no text is split into.
    others = {getattr(tokenizer, f"{kind}_token", None) for kind in ("image", "audio", "video")}
    if beyond := [token for token, number in tokenizer.get_vocab().items() if number >= rows and token not in others]:
        raise ModelError(
            f"{Path(folder, 'tokenizer.json')}: the model has embeddings for {rows} tokens, and none for "
            f"{_some(beyond)}; use the tokenizer that the model was trained with"
        )


def _some(names: Collection[str]) -> str:
    """The first of some names, and how many more there are."""
    first, more = sorted(names)[:3], len(names) - 3
    return ", ".join(first) + (f" and {more} more" if more > 0 else "")


def _require_an_end(tokenizer: PreTrainedTokenizerBase, folder: str | Path) -> None:
    """Raises ModelError for a tokenizer without a token that ends a text, or with one that ends every prompt."""
    end, file = tokenizer.eos_token_id, Path(folder, "tokenizer_config.json")
    if end is None:
        raise ModelError(f"{file}: defines no eos_token (the end-of-text token); add it to this file")
    if tokenizer("a")["input_ids"][-1:] == [end]:
        raise ModelError(
            f"{file}: the tokenizer appends {tokenizer.eos_token} to every text, including prompts that the model "
            "must continue; set add_eos_token to false"
        )
