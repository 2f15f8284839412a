"""The ordinary way to ask a model: one prompt at a time."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import TYPE_CHECKING

import numpy as np

if TYPE_CHECKING:
    from transformers import PreTrainedModel, PreTrainedTokenizerBase


def load(folder: Path, dtype: str) -> tuple[PreTrainedModel, PreTrainedTokenizerBase]:
    """Model and tokenizer with the library's own defaults."""
    import torch
    from transformers import AutoModelForCausalLM, AutoTokenizer

    network = AutoModelForCausalLM.from_pretrained(folder, dtype=getattr(torch, dtype))
    return network.eval(), AutoTokenizer.from_pretrained(folder)


def complete(
    network: PreTrainedModel, tokenizer: PreTrainedTokenizerBase, prompts: Sequence[str], max_tokens: int
) -> list[str]:
    """The likeliest continuation of each prompt: one call of `generate` after the other."""
    texts = []
    for prompt in prompts:
        asked = tokenizer(prompt, return_tensors="pt")
        answer = network.generate(
            **asked, max_new_tokens=max_tokens, do_sample=False, pad_token_id=tokenizer.eos_token_id
        )
        texts.append(tokenizer.decode(answer[0, asked["input_ids"].shape[1] :], skip_special_tokens=True))
    return texts


def masses(
    network: PreTrainedModel,
    tokenizer: PreTrainedTokenizerBase,
    prompts: Sequence[str],
    words: Mapping[str, Sequence[str]],
) -> dict[str, np.ndarray]:
    """Next-token mass of each group of words after each prompt: one forward pass after the other."""
    import torch

    first = {group: {tokenizer(" " + word)["input_ids"][0] for word in own} for group, own in words.items()}
    mass = {group: np.empty(len(prompts)) for group in words}
    with torch.inference_mode():
        for row, prompt in enumerate(prompts):
            p = network(**tokenizer(prompt, return_tensors="pt")).logits[0, -1].float().softmax(-1)
            for group, tokens in first.items():
                mass[group][row] = sum(float(p[token]) for token in tokens)
    return mass
