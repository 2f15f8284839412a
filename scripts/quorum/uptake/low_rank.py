"""LoRA's way through an adapted matrix, made for processors."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from functools import cache, partial
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    import torch
    from peft import PeftModel
    from peft.tuners.lora import Linear


@contextmanager
def lean_products(wrapped: PeftModel) -> Iterator[None]:
    """Within it, adapted linear layers compute what PEFT's own do (without dropout), and the same gradients, sooner.

    PEFT writes the adapter's part as an array of its own, scales it and adds it. Here it is added as it is made. And a
    product with a matrix of rank 8 takes up to six times as long on a processor with that matrix on the right as on
    the left.
    """
    from peft.tuners.lora import Linear

    layers = [
        module
        for module in wrapped.modules()
        if isinstance(module, Linear) and type(module.get_base_layer()).__name__ in ("Linear", "Conv1D")
    ]
    for layer in layers:
        layer.forward = partial(_through, layer)
    try:
        yield
    finally:
        for layer in layers:
            del layer.forward


def _through(layer: Linear, x: torch.Tensor) -> torch.Tensor:
    base, (name,) = layer.get_base_layer(), layer.active_adapters
    down, up = layer.lora_A[name].weight, layer.lora_B[name].weight
    weight = base.weight.T if layer.fan_in_fan_out else base.weight  # GPT-2 stores its matrices transposed.
    return _adapted_linear().apply(x, weight, base.bias, down, up, layer.scaling[name])


@cache
def _adapted_linear() -> type[torch.autograd.Function]:
    import torch

    class AdaptedLinear(torch.autograd.Function):
        """x W' + bias + scale x A' B' (Hu et al. 2021), with A = down (rank, in) and B = up (out, rank)."""

        @staticmethod
        def forward(ctx, x, weight, bias, down, up, scale):
            flat = x.flatten(0, -2)
            inner = down @ flat.T
            result = torch.nn.functional.linear(flat, weight, bias).addmm_(inner.T, up.T, alpha=scale)
            ctx.save_for_backward(flat, inner, weight, down, up)
            ctx.scale, ctx.shape = scale, x.shape
            return result.view(*x.shape[:-1], -1)

        @staticmethod
        def backward(ctx, upstream):
            flat, inner, weight, down, up = ctx.saved_tensors
            upstream = upstream.flatten(0, -2)
            back = ctx.scale * (up.T @ upstream.T)
            to_x = None
            if ctx.needs_input_grad[0]:
                to_x = (upstream @ weight).addmm_(back.T, down).view(ctx.shape)
            return to_x, None, None, back @ flat, ctx.scale * (inner @ upstream).T, None

    return AdaptedLinear
