"""The loss of a training step in parts, so that memory does not grow with the rows of a step."""

from __future__ import annotations

import ctypes
import math
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from functools import partial
from typing import TYPE_CHECKING, Any

import numpy as np

from quorum.models import model_size, packed, prefix_tree, tokenising
from quorum.models.chat_labels import IGNORED
from quorum.models.cross_entropy import fused_cross_entropy
from quorum.models.local import output_head

if TYPE_CHECKING:
    import torch
    from transformers import PreTrainedModel

Row = tuple[Sequence[int], Sequence[int]]
"""Token ids, and for each the token that it is to predict, or IGNORED."""


def compute_losses(network: PreTrainedModel, rows: Sequence[Row], limit: int) -> Iterator[torch.Tensor]:
    """Yield the loss of each micro-batch of up to `limit` tokens. Their sum is the mean over all targets of the rows.

    The caller runs each backward pass, which frees the activations, before it takes the next loss.
    """
    import torch

    rows = [row for row in map(_trim, rows) if row[0]]
    head, total = output_head(network), sum(token != IGNORED for _, targets in rows for token in targets)
    is_tree = prefix_tree.can_read(network)
    # A tree has the rows' common beginning, such as a system prompt, only once.
    shared = min(tokenising.count_shared([ids for ids, _ in rows]), limit // 2) if is_tree and rows else 0
    for part in split([len(ids) - shared for ids, _ in rows], limit - shared, is_padded=not is_tree):
        ids, targets = [rows[row][0] for row in part], np.concatenate([rows[row][1] for row in part])
        if len(ids[0]) > limit:
            with _checkpointing(network):
                states = packed.forward(network, ids, as_tree=False)
        else:
            states = packed.forward(network, ids)
        places = np.flatnonzero(targets != IGNORED)
        states = states.index_select(0, torch.tensor(places, device=head.device))
        loss = fused_cross_entropy(states, head, torch.tensor(targets[places], device=head.device))
        yield loss * (len(places) / total)


def choose_limit(network: PreTrainedModel) -> int:
    """Return the tokens of a micro-batch for this model."""
    return model_size.from_config(network.config.to_dict(), network.num_parameters()).micro_batch_tokens


def split(lengths: Sequence[int], limit: int, is_padded: bool) -> list[list[int]]:
    """Return the rows of each micro-batch. Only a single row may exceed the limit."""
    # Even parts, because a small remainder would read all weights for a few tokens.
    share = sum(lengths) / max(1, math.ceil(sum(lengths) / limit))
    parts: list[list[int]] = []
    tokens = 0
    for row in sorted(range(len(lengths)), key=lambda row: -lengths[row]):
        added = lengths[parts[-1][0] if parts and is_padded else row]
        if parts and tokens + added <= limit and (is_padded or tokens < share):
            parts[-1].append(row)
            tokens += added
        else:
            parts.append([row])
            tokens = lengths[row]
    return [sorted(part) for part in parts]


def _trim(row: Row) -> Row:
    """Drop the tokens after the last one with a target, since no loss depends on them."""
    ids, targets = row
    length = max((place + 1 for place, token in enumerate(targets) if token != IGNORED), default=0)
    return ids[:length], targets[:length]


@contextmanager
def _checkpointing(network: PreTrainedModel) -> Iterator[None]:
    """Let each layer save only its input. transformers' own switch needs training mode, which turns dropout on."""
    from torch.utils.checkpoint import checkpoint
    from transformers import GradientCheckpointingLayer

    trim_heap = getattr(ctypes.CDLL(None), "malloc_trim", lambda _: 0)

    def run(forward: Callable[..., Any], /, *given: Any, **named: Any) -> Any:
        # glibc reuses few of the gaps that the previous layer has left, and would keep gigabytes of them.
        trim_heap(0)
        return forward(*given, **named)

    layers = [module for module in network.modules() if isinstance(module, GradientCheckpointingLayer)]
    for layer in layers:
        layer.forward = partial(checkpoint, run, layer.forward, use_reentrant=False, preserve_rng_state=False)
    try:
        yield
    finally:
        for layer in layers:
            del layer.forward
