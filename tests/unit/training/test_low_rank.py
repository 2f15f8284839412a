"""Adapted layers in training against PEFT's own."""

from __future__ import annotations

import pytest
import torch
from peft import LoraConfig, get_peft_model
from transformers import Conv1D

from quorum.training.low_rank import lean_products, merged_products


def results(network, x):
    """What the network makes of x, and every gradient of a number that depends on all of it."""
    x = x.clone().requires_grad_()
    network.zero_grad()
    result = network(x)
    (result * torch.arange(result.numel()).view(result.shape).sin()).sum().backward()
    return [result.detach(), x.grad, *(p.grad.clone() for p in network.parameters() if p.requires_grad)]


@pytest.mark.parametrize("bias", [True, False])
def test_results_and_gradients_are_those_of_peft(bias):
    torch.manual_seed(0)
    layers = torch.nn.Sequential(torch.nn.Linear(12, 20, bias), torch.nn.SiLU(), torch.nn.Linear(20, 6, bias))
    network = get_peft_model(layers, LoraConfig(r=3, lora_alpha=7, target_modules=["0", "2"]))
    for parameter in network.parameters():
        torch.nn.init.normal_(parameter)
    x = torch.randn(4, 5, 12)
    theirs = results(network, x)
    with lean_products(network):
        ours = results(network, x)
    assert len(ours) == 6
    for one, other in zip(ours, theirs, strict=True):
        torch.testing.assert_close(one, other, rtol=1e-4, atol=1e-4)
    assert all(torch.equal(one, other) for one, other in zip(results(network, x), theirs, strict=True))


@pytest.mark.parametrize("dtype", [torch.float32, torch.bfloat16])
@pytest.mark.parametrize("build", [torch.nn.Linear, lambda inputs, outputs: Conv1D(outputs, inputs)])
@pytest.mark.filterwarnings("ignore:fan_in_fan_out")
def test_a_finished_adapter_counts_whole_and_leaves_the_weights_as_they_were(build, dtype):
    """The adapter is below the weights' precision in bfloat16, and is all that remains of a product with x."""
    base = build(12, 6)
    torch.nn.init.ones_(base.weight)
    torch.nn.init.zeros_(base.bias)
    settings = LoraConfig(r=3, lora_alpha=6, target_modules=["0"])
    network = get_peft_model(torch.nn.Sequential(base).to(dtype), settings, autocast_adapter_dtype=False)
    torch.manual_seed(0)
    for parameter in (parameter for parameter in network.parameters() if parameter.requires_grad):
        torch.nn.init.normal_(parameter, std=0.01)
    x = torch.tensor([[1, -1] * 6], dtype=dtype)
    with torch.no_grad():
        expected = network(x)
        with merged_products(network):
            torch.testing.assert_close(network(x), expected, rtol=0.03, atol=2e-6)
    assert expected.abs().max() > 1e-4 and (base.weight == 1).all()
