"""Attention in the ways that are fastest on a CPU."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    import torch
    from transformers import PreTrainedModel

NAME = "sdpa_float32_backward"
_FEW_KEYS = 256
"""Up to so many, the scores take little memory."""


def use(network: PreTrainedModel) -> None:
    """Lets a network that has PyTorch's attention train with `in_float32`; others keep their own."""
    from transformers import AttentionInterface, AttentionMaskInterface

    if network.config._attn_implementation == "sdpa":
        AttentionInterface.register(NAME, in_float32)
        AttentionMaskInterface.register(NAME, AttentionMaskInterface()["sdpa"])
        network.set_attn_implementation(NAME)


def in_float32(
    module: torch.nn.Module,
    query: torch.Tensor,
    key: torch.Tensor,
    value: torch.Tensor,
    mask: torch.Tensor | None,
    **how: Any,
) -> tuple[torch.Tensor, None]:
    """transformers' attention, in float32 where a gradient will come back through it on a processor.

    PyTorch 2.13 takes five times as long for that way back in bfloat16 as in float32. All arrays as transformers has
    them: query, key and value (rows, heads, tokens, width of a head), the result (rows, tokens, heads, width).
    """
    from transformers import AttentionInterface

    sdpa_attention_forward = AttentionInterface()["sdpa"]
    if not query.requires_grad or query.device.type != "cpu":
        return sdpa_attention_forward(module, query, key, value, mask, **how)
    result, _ = sdpa_attention_forward(module, query.float(), key.float(), value.float(), mask, **how)
    return result.to(query.dtype), None


def attend(
    query: torch.Tensor, key: torch.Tensor, value: torch.Tensor, mask: torch.Tensor, scaling: float
) -> torch.Tensor:
    """Return attention in the shape of `query`, (rows, heads, tokens, width). `mask` is added to the scores."""
    from torch.nn.functional import scaled_dot_product_attention

    arrays = [query, key, value, mask]
    if query.is_cpu and any(array.requires_grad for array in arrays):
        if key.shape[2] <= _FEW_KEYS:
            # Two plain products, in which the heads that share their keys are rows of one matrix.
            scores = (query * scaling).reshape(*key.shape[:2], -1, key.shape[-1]) @ key.mT
            weights = (scores.view(*query.shape[:3], -1) + mask).softmax(-1)
            return (weights.view(scores.shape) @ value).view(query.shape)
        arrays = [array.float() for array in arrays]  # See `in_float32`.
    return scaled_dot_product_attention(*arrays[:3], arrays[3], scale=scaling, enable_gqa=True).to(query.dtype)
