"""Attention in training against transformers' own."""

from __future__ import annotations

from types import SimpleNamespace

import pytest
import torch
from transformers.integrations.sdpa_attention import sdpa_attention_forward

from quorum.models import attention

MODULE = SimpleNamespace(num_key_value_groups=3, is_causal=True, training=True)


def result_and_gradient(attend, dtype):
    """What attention makes of the same random numbers, and what comes back to the queries."""
    generator = torch.Generator().manual_seed(0)
    query = torch.randn(4, 9, 20, 64, generator=generator).to(dtype).requires_grad_()
    key, value = (torch.randn(4, 3, 20, 64, generator=generator).to(dtype) for _ in range(2))
    result, _ = attend(MODULE, query, key, value, None)
    result.backward(torch.randn(result.shape, generator=generator).to(dtype))
    return result.detach(), query.grad


def test_in_float32_it_is_that_of_transformers():
    for ours, theirs in zip(
        result_and_gradient(attention.in_float32, torch.float32),
        result_and_gradient(sdpa_attention_forward, torch.float32),
        strict=True,
    ):
        assert torch.equal(ours, theirs)


@pytest.mark.parametrize("part", [0, 1])
def test_in_bfloat16_it_is_no_further_from_float32_than_that_of_transformers(part):
    exact = result_and_gradient(sdpa_attention_forward, torch.float32)[part]
    ours, theirs = (
        (result_and_gradient(attend, torch.bfloat16)[part].float() - exact).norm()
        for attend in (attention.in_float32, sdpa_attention_forward)
    )
    assert ours <= theirs
