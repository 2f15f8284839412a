"""Find the device that `model.device` names, and check that it computes what the CPU does."""

from __future__ import annotations

import logging
from functools import cache
from typing import TYPE_CHECKING

import numpy as np

from quorum.models import attention, decoding, memory_errors, norms, prefix_tree, products
from quorum.models.cross_entropy import fused_cross_entropy
from quorum.models.loading import ModelError

if TYPE_CHECKING:
    from transformers import PreTrainedModel

_TEXTS = ((3, 9, 4, 17, 8, 30, 2), (3, 9, 4, 21, 5), (12, 7, 25))
"""Token ids of unequal lengths, two of which share their beginning."""
_STEPS = 4
_TOKENS = 6
_TOLERANCE = 2e-3
"""Of a loss, relative. It allows for TensorFloat-32, which keeps 10 bits of a product's inputs."""


def find_device(wanted: str) -> str:
    """Return the device for a name of torch's. "auto" is cuda if torch finds such a GPU and it works, or else cpu.

    Raises ModelError that names the key `model.device` if a named device is missing, or disagrees with the CPU.
    """
    import torch

    if wanted == "auto":
        if not torch.cuda.is_available():
            return "cpu"
        if fault := _describe_fault("cuda"):
            logging.warning("the model runs on the CPU, because the GPU %s", fault)
        return "cpu" if fault else "cuda"
    if wanted.partition(":")[0] == "cpu":
        return "cpu"
    if fault := _describe_fault(wanted):
        raise ModelError(
            f"model.device is {wanted}, but with torch {torch.__version__} this device {fault}: set it to auto or cpu, "
            "or see docs/tasks.md for GPUs, and docs/running.md for GPU nodes"
        )
    return wanted


@cache
def _describe_fault(device: str) -> str:
    """Return why a device must not be used, or "" if a tiny model writes and learns there as on the CPU."""
    try:
        tokens, losses = _run_trial(device)
    except Exception as error:  # Each backend has its own errors for a missing device, driver or kernel.
        if memory_errors.is_exhausted(error):  # A full GPU may be free again, and the job reports it.
            raise
        cause = str(error).partition("\n")[0]
        return f"is missing or cannot run a model ({cause:.200})"
    expected_tokens, expected_losses = _run_trial("cpu")
    if tokens != expected_tokens:
        return "writes other tokens than the CPU with a tiny test model"
    if not np.allclose(losses, expected_losses, rtol=_TOLERANCE, atol=0):
        return "trains a tiny test model to other losses than the CPU"
    return ""


def _run_trial(device: str) -> tuple[list[list[int]], list[float]]:
    """Return the tokens that a tiny model writes, and the losses of its first steps."""
    import torch

    # A caller may have switched gradients off, and its random numbers must not depend on the device.
    with torch.inference_mode(False), torch.enable_grad(), torch.random.fork_rng(devices=[]):
        torch.default_generator.manual_seed(0)
        network = norms.fuse(_build_network().to(device))
        return _write(network), _train(network)


def _build_network() -> PreTrainedModel:
    from transformers import LlamaConfig, LlamaForCausalLM

    config = LlamaConfig(
        vocab_size=32,
        hidden_size=32,
        intermediate_size=64,
        num_hidden_layers=2,
        num_attention_heads=4,
        num_key_value_heads=2,
        initializer_range=0.25,  # Large enough for attention to change the tokens.
    )
    network = LlamaForCausalLM(config).eval()
    products.speed_up(network)
    attention.use(network)
    return network


def _write(network: PreTrainedModel) -> list[list[int]]:
    return decoding.write(network, _TEXTS, np.zeros((len(_TEXTS), _TOKENS)), temperature=0)


def _train(network: PreTrainedModel) -> list[float]:
    import torch

    tree = prefix_tree.PrefixTree()
    for number, text in enumerate(_TEXTS):
        tree.add(number, text[:-1])
    nodes = [node for path in tree.paths.values() for node in path]
    targets = torch.tensor([token for text in _TEXTS for token in text[1:]], device=network.device)
    head = network.get_output_embeddings().weight.detach()
    decoder = network.get_decoder()
    decoder.get_input_embeddings().requires_grad_(False)
    optimizer = torch.optim.AdamW(decoder.layers.parameters(), lr=2e-3, fused=True)
    losses = []
    for _ in range(_STEPS):
        with prefix_tree.attending(network):
            states = prefix_tree.read(decoder, tree, network.device)
        loss = fused_cross_entropy(states[nodes], head, targets)
        loss.backward()
        optimizer.step()
        optimizer.zero_grad()
        losses.append(loss.item())
    return losses
