"""Read a batch of prompts into a key-value cache. What several of them begin with goes through the layers once."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, TypeAlias

import numpy as np

from quorum.models import prefix_tree, tokenising
from quorum.storage.log.logbook import progress

if TYPE_CHECKING:
    import torch
    from transformers import Cache, PreTrainedModel

READ_TOKENS = 1_000
"""Rows times the tokens of the longest row. So many keep a CPU busy, and fewer rows are more alike."""
COUNTING_PLACES = ("mpt", "gpt_neo")
"""These take distances from the places of tokens in the cache, where padding counts, and not from their positions."""

Ids = Sequence[int]
Read: TypeAlias = "tuple[torch.Tensor, torch.Tensor, torch.Tensor, Cache]"
"""The states after the prompts' tokens, (rows, tokens, width) with each row's last token last; their mask; their
positions; and the cache of their keys and values."""


def batch_by_length(prompts: Sequence[Ids], tokens: int = 0, added: int = 0) -> list[list[int]]:
    """Return the rows of each padded batch. tokens: its limit, by default READ_TOKENS. added: to each row later."""
    batches: list[list[int]] = []
    for row in sorted(range(len(prompts)), key=lambda row: (len(prompts[row]), prompts[row])):
        if not batches or (len(batches[-1]) + 1) * (len(prompts[row]) + added) > (tokens or READ_TOKENS):
            batches.append([])
        batches[-1].append(row)
    return batches


def list_batches(network: PreTrainedModel, prompts: Sequence[Ids], tokens: int = 0, added: int = 0) -> list[list[int]]:
    """As `batch_by_length`, but a model that reads prefix trees gets equal beginnings together."""
    if not prefix_tree.can_read(network):
        return batch_by_length(prompts, tokens, added)
    return [list(tree.paths) for tree in prefix_tree.trees(prompts, tokens or READ_TOKENS, added)]


def read(network: PreTrainedModel, prompts: Sequence[Ids], min_states: int = 1) -> Read:
    """Read the prompts. min_states: so many of each row's last tokens must have their states, if it has as many."""
    if prefix_tree.can_read(network):
        return _read_tree(network, prompts)
    places = {prompt: place for place, prompt in enumerate(dict.fromkeys(map(tuple, prompts)))}
    hidden, mask, position, cache = _read_padded(network, list(places), min_states)
    rows = mask.new_tensor([places[tuple(prompt)] for prompt in prompts])
    cache.reorder_cache(rows)
    return hidden[rows], mask[rows], position[rows], cache


def _read_tree(network: PreTrainedModel, prompts: Sequence[Ids]) -> Read:
    from transformers import DynamicCache

    tree = prefix_tree.PrefixTree()
    for row, prompt in enumerate(prompts):
        tree.add(row, prompt)
    by_node = DynamicCache()
    with prefix_tree.attending(network):
        states = prefix_tree.read(network.get_decoder(), tree, network.device, by_node)
    nodes, mask = _pad(list(tree.paths.values()), network.device)
    by_row = DynamicCache(config=network.config)
    for number, layer in enumerate(by_node.layers):
        by_row.update(layer.keys[0][:, nodes].transpose(0, 1), layer.values[0][:, nodes].transpose(0, 1), number)
    return states[nodes], mask, _count_positions(mask), by_row


def _read_padded(network: PreTrainedModel, prompts: Sequence[Ids], min_states: int) -> Read:
    """Read the beginning that all prompts share, such as a system prompt, and then the rest of each."""
    import torch
    from transformers import DynamicCache
    from transformers.cache_utils import DynamicLayer

    cache = DynamicCache(config=network.config)
    # Padding comes between the two parts, and would mislead a layer that keeps only a window, or a sum.
    keeps_all = all(type(layer) is DynamicLayer for layer in cache.layers)
    can_share = keeps_all and len(prompts) > 1 and network.config.model_type not in COUNTING_PLACES
    shared = tokenising.count_shared(prompts) if can_share else 0
    shared = max(0, min(shared, min(map(len, prompts)) - min_states))
    ids, mask = _pad([prompt[shared:] for prompt in prompts], network.device)
    position = _count_positions(mask) + shared
    if shared:
        beginning, seen = _pad([prompts[0][:shared]], network.device)
        states_after(network, beginning, seen, _count_positions(seen), cache)
        cache.batch_repeat_interleave(len(prompts))
        mask = torch.cat([seen.expand(len(prompts), -1), mask], dim=1)
    return states_after(network, ids, mask, position, cache), mask, position, cache


def _pad(rows: Sequence[Ids], device: torch.device) -> tuple[torch.Tensor, torch.Tensor]:
    """Return the rows padded on the left, and their attention mask."""
    import torch

    longest = max(map(len, rows))
    ids = torch.tensor([[0] * (longest - len(row)) + list(row) for row in rows], device=device)
    return ids, torch.tensor([[0] * (longest - len(row)) + [1] * len(row) for row in rows], device=device)


def _count_positions(mask: torch.Tensor) -> torch.Tensor:
    return (mask.cumsum(-1) - 1).clamp(min=0)


def states_after(
    network: PreTrainedModel, ids: torch.Tensor, mask: torch.Tensor, position: torch.Tensor, cache: Cache
) -> torch.Tensor:
    """Hidden states after the tokens, (rows, tokens, width); the cache grows by their keys and values."""
    return network.get_decoder()(
        input_ids=ids, attention_mask=mask, position_ids=position, past_key_values=cache, use_cache=True
    ).last_hidden_state


def compute_logits(network: PreTrainedModel, hidden: torch.Tensor) -> torch.Tensor:
    """Logits out of hidden states (rows, width), (rows, vocabulary) in float32."""
    # Given a slice of three dimensions, the head copies its weights once for every row.
    return network.get_output_embeddings()(hidden).float()


def negative_log_likelihood(network: PreTrainedModel, prompts: Sequence[Ids], counted: Sequence[int]) -> np.ndarray:
    """Negative log-likelihood in nats of the last `counted` tokens of each prompt, summed, (prompts,).

    counted: at least 1, and fewer than the prompt's tokens.
    """
    import torch

    total = np.empty(len(prompts))
    for batch in progress(list_batches(network, prompts), "batches of texts"):
        with torch.inference_mode():
            hidden, *_ = read(network, [prompts[i] for i in batch], 1 + max(counted[i] for i in batch))
            for row, i in enumerate(batch):
                logits = compute_logits(network, hidden[row, -counted[i] - 1 : -1])
                targets = torch.tensor(prompts[i][-counted[i] :], device=network.device)
                total[i] = float(torch.nn.functional.cross_entropy(logits, targets, reduction="sum"))
    return total
