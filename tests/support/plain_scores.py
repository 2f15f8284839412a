"""Losses and sentence embeddings by plain transformers, in padded batches, as references for the filters."""

import numpy as np
import torch
from transformers import AutoModel, AutoModelForCausalLM, AutoTokenizer


def load(folder, is_causal):
    tokenizer = AutoTokenizer.from_pretrained(folder, padding_side="right")
    tokenizer.pad_token = tokenizer.pad_token or tokenizer.eos_token
    return (AutoModelForCausalLM if is_causal else AutoModel).from_pretrained(folder).float().eval(), tokenizer


@torch.inference_mode()
def losses(network, tokenizer, texts):
    found = []
    for start in range(0, len(texts), 16):
        batch = tokenizer([f"\n{text}" for text in texts[start : start + 16]], padding=True, return_tensors="pt")
        ids, mask = batch["input_ids"], batch["attention_mask"]
        log_p = network(input_ids=ids, attention_mask=mask).logits[:, :-1].log_softmax(-1)
        found += (-(log_p.gather(2, ids[:, 1:, None])[..., 0] * mask[:, 1:]).sum(1) / mask[:, 1:].sum(1)).tolist()
    return np.array(found)


@torch.inference_mode()
def nearest_earlier(network, tokenizer, texts):
    found = []
    for start in range(0, len(texts), 32):
        batch = tokenizer(texts[start : start + 32], padding=True, return_tensors="pt")
        found += (network(**batch).last_hidden_state * batch["attention_mask"][..., None]).sum(1).tolist()
    vectors = np.array(found) / np.linalg.norm(found, axis=1, keepdims=True)
    return np.array([row[:number].max(initial=-1) for number, row in enumerate(vectors @ vectors.T)])
