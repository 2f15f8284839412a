"""Matrix products with a model's weights, by the fastest library that this machine has.

PyTorch multiplies float32 matrices with MKL, which is slow on AMD's CPUs. The same PyTorch also contains oneDNN.
"""

from __future__ import annotations

import os
import time
from collections.abc import Callable
from functools import cache, partial
from typing import TYPE_CHECKING, Any

from quorum.models import timing

if TYPE_CHECKING:
    import torch

DEFAULT, ONEDNN = "default", "onednn"
CLEARLY_FASTER = 1.25
"""The two libraries round differently, so noise in the measurement must not decide between them."""
_TRIAL_SECONDS = 0.1
_SMALLEST = 1_000_000
"""Multiplications of a product. With fewer, oneDNN's preparation takes longer than it saves."""
_THIN, _WIDE, _COLUMNS = 32, 8_192, 2_048
"""Outputs of a product. MKL is slow on few, as those of LoRA, and on as many as a vocabulary has."""
_chosen: list[str] = []

# oneDNN and PyTorch's layer over it keep a kernel for each of the last 1,024 shapes. Every step has new shapes,
# and what is kept of them fragments the heap by gigabytes. Both read their variable at the first product.
for _variable in ("ONEDNN_PRIMITIVE_CACHE_CAPACITY", "LRU_CACHE_CAPACITY"):
    os.environ.setdefault(_variable, "64")


def multiply(x: torch.Tensor, weight: torch.Tensor, bias: torch.Tensor | None = None) -> torch.Tensor:
    """Return x @ weight.T + bias, without a gradient. `weight` may be a transposed view."""
    import torch

    if x.is_cpu and x.dtype == torch.float32 and x.numel() * len(weight) >= _SMALLEST:
        if choose() == ONEDNN:
            return _multiply_with_onednn(x, weight, bias)
        if bias is None and x.ndim == 2 and len(weight) <= _THIN:
            return (weight @ x.T).T.contiguous()
        if bias is None and x.ndim == 2 and len(weight) >= _WIDE:
            return _multiply_by_columns(x, weight)
    return torch.nn.functional.linear(x, weight, bias)


def _multiply_by_columns(x: torch.Tensor, weight: torch.Tensor) -> torch.Tensor:
    import torch

    product = x.new_empty(len(x), len(weight))
    with torch.no_grad():
        for rows, columns in zip(weight.split(_COLUMNS), product.split(_COLUMNS, dim=1), strict=True):
            torch.mm(x, rows.T, out=columns)
    return product


def _multiply_with_onednn(x: torch.Tensor, weight: torch.Tensor, bias: torch.Tensor | None = None) -> torch.Tensor:
    import torch

    # The documented way, to_mkldnn(), needs two more copies of every weight.
    return torch.ops.mkldnn._linear_pointwise(x, weight, bias, "none", [], "")


def choose() -> str:
    """Return the library for float32 on the CPU. Unless `use` has named it, the first call measures both."""
    if not _chosen:
        use(_find_fastest())
    return _chosen[0]


def use(library: str) -> None:
    """Follow a run's choice, so that all its jobs round alike."""
    _chosen[:] = [library]


def _find_fastest() -> str:
    import torch

    try:
        rate = measure_rate(_multiply_with_onednn, torch.float32)
    except (AttributeError, RuntimeError):  # This build of PyTorch has no oneDNN.
        return DEFAULT
    return ONEDNN if rate >= CLEARLY_FASTER * measure_rate(torch.nn.functional.linear, torch.float32) else DEFAULT


def measure_rate(
    product: Callable[[torch.Tensor, torch.Tensor], torch.Tensor],
    dtype: torch.dtype,
    device: str = "cpu",
    shape: tuple[int, int, int] = (640, 576, 1536),
) -> float:
    """Return the FLOP/s of a product. shape: its rows, inputs and outputs, by default as in a training step."""
    import torch

    rows, inputs, outputs = shape
    x, weight = (torch.ones(length, inputs, dtype=dtype, device=device) for length in (rows, outputs))
    product(x, weight)
    # On a busy machine every product waits for its core, and the wall clock would choose a library by chance.
    clock = time.thread_time if device == "cpu" else time.perf_counter
    # A GPU is still at work until a number is read back.
    seconds = timing.time_call(lambda: product(x, weight)[-1, -1].item(), clock, _TRIAL_SECONDS, calls=5)
    return 2 * rows * inputs * outputs / seconds


def speed_up(network: torch.nn.Module) -> None:
    """Let the network's linear layers use `multiply`."""
    import torch
    from transformers import Conv1D

    for layer in network.modules():
        if type(layer) in (torch.nn.Linear, Conv1D):
            layer.forward = partial(_forward, layer, type(layer) is Conv1D)


def _forward(layer: Any, is_transposed: bool, x: torch.Tensor) -> torch.Tensor:
    import torch

    weight = layer.weight.T if is_transposed else layer.weight
    if torch.is_grad_enabled() and any(array.requires_grad for array in (x, *layer.parameters())):
        return _define_linear().apply(x, weight, layer.bias)
    return multiply(x, weight, layer.bias)


@cache
def _define_linear() -> Any:
    import torch

    class Linear(torch.autograd.Function):
        @staticmethod
        def forward(ctx: Any, x: torch.Tensor, weight: torch.Tensor, bias: torch.Tensor | None) -> torch.Tensor:
            ctx.save_for_backward(x if weight.requires_grad else None, weight)
            return multiply(x, weight, bias)

        @staticmethod
        def backward(ctx: Any, upstream: torch.Tensor) -> tuple[torch.Tensor | None, ...]:
            x, weight = ctx.saved_tensors
            needs_x, needs_weight, needs_bias = ctx.needs_input_grad
            rows = upstream.reshape(-1, len(weight))
            return (
                multiply(upstream, weight.T) if needs_x else None,
                multiply(rows.T, x.reshape(len(rows), -1).T) if needs_weight else None,
                rows.sum(0) if needs_bias else None,
            )

    return Linear
