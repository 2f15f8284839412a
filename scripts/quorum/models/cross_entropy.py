"""The training loss, computed together with its gradient."""

from __future__ import annotations

from typing import TYPE_CHECKING

from quorum.models import products

if TYPE_CHECKING:
    import torch

LOSS_ROWS = 320


def fused_cross_entropy(hidden: torch.Tensor, head: torch.Tensor, targets: torch.Tensor) -> torch.Tensor:
    """Mean cross-entropy in nats of softmax(hidden @ head.T) against the targets.

    hidden (n, width), head (vocabulary, width) without gradient, targets (n,). The gradient is made together with the
    loss, a block of rows at a time, so that no array of size n x vocabulary is written, kept and read again: with a
    vocabulary of 49,152 that costs more than the layers do.
    """
    import torch

    class FusedCrossEntropy(torch.autograd.Function):
        @staticmethod
        def forward(ctx, hidden, head, targets):
            gradient, total = torch.empty_like(hidden), hidden.new_zeros((), dtype=torch.float32)
            for start in range(0, len(targets), LOSS_ROWS):
                rows = slice(start, start + LOSS_ROWS)
                p = products.multiply(hidden[rows], head)
                # torch does not promise that a softmax can overwrite its input. The tests cover that on a CPU alone.
                p = torch.softmax(p, dim=1, out=p if p.is_cpu else None)
                at_target = (torch.arange(len(p), device=p.device), targets[rows])
                total -= p[at_target].float().log().sum()
                p[at_target] -= 1.0
                # By a head laid out by columns PyTorch 2.13 dies here on CPUs with AMX, at 32 rows of bfloat16.
                gradient[rows] = products.multiply(p, head.T)
            ctx.save_for_backward(gradient / len(targets))
            return total / len(targets)

        @staticmethod
        def backward(ctx, upstream):
            (gradient,) = ctx.saved_tensors
            return gradient * upstream, None, None

    return FusedCrossEntropy.apply(hidden, head, targets)
