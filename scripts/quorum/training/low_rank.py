"""LoRA's way through an adapted matrix, made for processors."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from contextlib import AbstractContextManager, contextmanager
from functools import cache, partial
from typing import TYPE_CHECKING

from quorum.models import products
from quorum.models.model_size import MERGED_BYTES

if TYPE_CHECKING:
    import torch
    from peft import PeftModel
    from peft.tuners.lora import Linear


@contextmanager
def lean_products(wrapped: PeftModel) -> Iterator[None]:
    """Within it, adapted linear layers compute what PEFT's own do (without dropout), and the same gradients, sooner.

    PEFT writes the adapter's part as an array of its own, scales it and adds it. Here it is added as it is made.
    """
    with _replace_forwards({layer: partial(_through, layer) for layer in _list_adapted(wrapped)}):
        yield


def merged_products(wrapped: PeftModel) -> AbstractContextManager[None]:
    """As `lean_products`, for a finished adapter. Where that pays, it is added to copies of the weights.

    peft's own merging would not restore the weights exactly, and bfloat16 would round much of an adapter away.
    """
    import torch

    layers = _list_adapted(wrapped)
    weights = [layer.get_base_layer().weight for layer in layers]
    if any(weight.dtype != torch.float32 for weight in weights) or sum(w.nbytes for w in weights) > MERGED_BYTES:
        return lean_products(wrapped)
    return _replace_forwards({layer: _merge(layer) for layer in layers})


def _list_adapted(wrapped: PeftModel) -> list[Linear]:
    from peft.tuners.lora import Linear

    return [
        module
        for module in wrapped.modules()
        if isinstance(module, Linear) and type(module.get_base_layer()).__name__ in ("Linear", "Conv1D")
    ]


@contextmanager
def _replace_forwards(forwards: Mapping[Linear, Callable[[torch.Tensor], torch.Tensor]]) -> Iterator[None]:
    for layer, forward in forwards.items():
        layer.forward = forward
    try:
        yield
    finally:
        for layer in forwards:
            del layer.forward


def _merge(layer: Linear) -> Callable[[torch.Tensor], torch.Tensor]:
    base = layer.get_base_layer()
    (name,) = layer.active_adapters

    @cache  # A job that only saves its adapter needs no copy.
    def add_adapter() -> torch.Tensor:
        weight = layer.get_delta_weight(name).detach().add_(base.weight)
        return weight.T if layer.fan_in_fan_out else weight

    return lambda x: products.multiply(x, add_adapter(), base.bias)


def _through(layer: Linear, x: torch.Tensor) -> torch.Tensor:
    import torch

    base, (name,) = layer.get_base_layer(), layer.active_adapters
    down, up = layer.lora_A[name].weight, layer.lora_B[name].weight
    weight = base.weight.T if layer.fan_in_fan_out else base.weight  # GPT-2 stores its matrices transposed.
    arguments = x, weight, base.bias, down, up, layer.scaling[name]
    return _adapted_linear().apply(*arguments) if torch.is_grad_enabled() else _compute(*arguments)[0]


def _compute(
    x: torch.Tensor, weight: torch.Tensor, bias: torch.Tensor | None, down: torch.Tensor, up: torch.Tensor, scale: float
) -> tuple[torch.Tensor, torch.Tensor]:
    """Return the layer's output, and scale x A' with a row for each token."""
    flat = x.flatten(0, -2)
    inner = products.multiply(flat, down).mul_(scale)
    return products.multiply(flat, weight, bias).addmm_(inner, up.T).view(*x.shape[:-1], -1), inner


@cache
def _adapted_linear() -> type[torch.autograd.Function]:
    import torch

    class AdaptedLinear(torch.autograd.Function):
        """x W' + bias + scale x A' B' (Hu et al. 2021), with A = down (rank, in) and B = up (out, rank)."""

        @staticmethod
        def forward(ctx, x, weight, bias, down, up, scale):
            result, inner = _compute(x, weight, bias, down, up, scale)
            ctx.save_for_backward(x.flatten(0, -2), inner, weight, down, up)
            ctx.scale, ctx.shape = scale, x.shape
            return result

        @staticmethod
        def backward(ctx, upstream):
            flat, inner, weight, down, up = ctx.saved_tensors
            upstream = upstream.flatten(0, -2)
            back = products.multiply(upstream, up.T).mul_(ctx.scale)
            to_x = None
            if ctx.needs_input_grad[0]:
                to_x = products.multiply(upstream, weight.T).addmm_(back, down).view(ctx.shape)
            to_down, to_up = products.multiply(back.T, flat.T), products.multiply(inner.T, upstream.T).T
            return to_x, None, None, to_down, to_up, None

    return AdaptedLinear
