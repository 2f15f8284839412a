"""Tiny models of several architectures."""

from __future__ import annotations

import tiny_model
import torch
import transformers

SIZES = {"hidden_size": 32, "intermediate_size": 64, "num_hidden_layers": 2, "num_attention_heads": 4}
GROUPED = SIZES | {"num_key_value_heads": 2, "head_dim": 8}


def build(folder, config, sizes):
    torch.manual_seed(1)
    ids = {"eos_token_id": tiny_model.EOS, "bos_token_id": None, "pad_token_id": 0}
    network = transformers.AutoModelForCausalLM.from_config(
        config(vocab_size=len(tiny_model.VOCABULARY), initializer_range=0.2, **ids, **sizes)
    )
    with torch.no_grad():  # a bias of 0 would hide that it is left out
        if getattr(network.get_output_embeddings(), "bias", None) is not None:
            network.get_output_embeddings().bias.normal_()
    network.save_pretrained(folder)
    tiny_model.write_tokenizer(folder)
    return folder
