"""Write one token for the rows of several batches in one pass through the layers.

A pass reads all weights, whatever its rows, so new rows have to replace those that end. Each batch keeps a key-value
cache of its own, as a *cohort*. Joining then copies nothing, and a new row's attention reads no padding for old ones.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from typing import TYPE_CHECKING

from quorum.models import prefix_tree

if TYPE_CHECKING:
    import torch
    from transformers import Cache, PreTrainedModel

_GROWTH = 16
"""The tokens for which a cache makes room at a time. Growing also frees the memory of the rows that have ended."""


class Cohort:
    """The keys and values of one batch, padded on the left. transformers' cache would copy them at every token."""

    def __init__(self, mask: torch.Tensor, cache: Cache) -> None:
        self._length = mask.shape[1]
        self._rows = len(mask)
        self._layers = [self._grow(layer.keys, layer.values) for layer in cache.layers]
        self._padding = self._layers[0].new_zeros(mask.shape).masked_fill_(mask == 0, -math.inf)

    def __len__(self) -> int:
        return len(self._padding)

    @property
    def allocated_tokens(self) -> int:
        """Its size in memory, where an ended row counts until the cache is copied."""
        return self._rows * self._layers[0].shape[3]

    def keep(self, rows: Sequence[int]) -> None:
        """Keep these rows in this order. Only a row that changes its place is copied."""
        targets = [place for place, row in enumerate(rows) if row != place]
        sources = [rows[place] for place in targets]
        for array in self._layers if targets else ():
            array[:, targets] = array[:, sources]
        self._layers = [array[:, : len(rows)] for array in self._layers]
        self._padding = self._padding[list(rows)]

    def add_token(self) -> None:
        """Make room for the token that the next pass writes."""
        from torch.nn.functional import pad

        if self._layers[0].shape[3] == self._length or 2 * len(self) <= self._rows:
            for layer, array in enumerate(self._layers):
                self._layers[layer] = self._grow(*array[:, :, :, : self._length])
            self._rows = len(self)
        self._length += 1
        self._padding = pad(self._padding, (0, 1))

    def attend(
        self, layer: int, query: torch.Tensor, key: torch.Tensor, value: torch.Tensor, scaling: float
    ) -> torch.Tensor:
        """Store the newest token's key and value, and return its attention. All are (rows, heads, 1, width)."""
        from torch.nn.functional import scaled_dot_product_attention

        keys, values = self._layers[layer][:, :, :, : self._length]
        keys[:, :, -1:] = key
        values[:, :, -1:] = value
        # The heads that share their keys are the queries of one head, so that those keys are read once.
        grouped = query.reshape(len(query), key.shape[1], -1, query.shape[-1])
        attended = scaled_dot_product_attention(grouped, keys, values, self._padding[:, None, None], scale=scaling)
        return attended.reshape(query.shape)

    def _grow(self, keys: torch.Tensor, values: torch.Tensor) -> torch.Tensor:
        """Return both in one array with room for further tokens, (2, rows, heads, tokens, width)."""
        rows, heads, _, width = keys.shape
        array = keys.new_empty(2, rows, heads, self._length + _GROWTH, width)
        array[0, :, :, : self._length] = keys
        array[1, :, :, : self._length] = values
        return array


def can_join(network: PreTrainedModel) -> bool:
    """Whether this model's batches can be cohorts. One with a sliding window keeps transformers' cache."""
    from transformers import DynamicCache

    return prefix_tree.can_read(network) and not any(DynamicCache(config=network.config).is_sliding)


def advance(
    network: PreTrainedModel, cohorts: Sequence[Cohort], tokens: torch.Tensor, positions: torch.Tensor
) -> torch.Tensor:
    """Return the hidden states (rows, width) after one further token of each row. Both inputs are (rows, 1)."""
    import torch

    sizes = [len(cohort) for cohort in cohorts]

    def attend(
        layer: int, query: torch.Tensor, key: torch.Tensor, value: torch.Tensor, scaling: float, _: int | None
    ) -> torch.Tensor:
        parts = zip(cohorts, query.split(sizes), key.split(sizes), value.split(sizes), strict=True)
        attended = [cohort.attend(layer, queries, keys, values, scaling) for cohort, queries, keys, values in parts]
        return torch.cat(attended).transpose(1, 2)

    for cohort in cohorts:
        cohort.add_token()
    with prefix_tree.attending(network):
        output = network.get_decoder()(input_ids=tokens, position_ids=positions, use_cache=False, attend=attend)
    return output.last_hidden_state[:, 0]
