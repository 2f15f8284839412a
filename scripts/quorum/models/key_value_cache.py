"""A key-value cache that is allocated once. transformers' own copies all keys and values at every token."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

import torch
from transformers.cache_utils import DynamicLayer


class RoomyLayer(DynamicLayer):
    """One layer's keys and values, (rows, heads, tokens, width), as views of arrays with room for further tokens."""

    def __init__(self, parts: Sequence[Any], room: int) -> None:
        """Hold the rows of these layers, padded on the left to one length."""
        super().__init__()
        self.is_initialized = True
        self.device = parts[0].keys.device
        length = max(part.keys.shape[2] for part in parts)
        self._keys = _stack([part.keys for part in parts], length, room)
        self._values = _stack([part.values for part in parts], length, room)
        self._show(length)

    def update(self, keys: torch.Tensor, values: torch.Tensor, *_: Any, **__: Any) -> tuple[torch.Tensor, torch.Tensor]:
        """Append tokens, and return all keys and values."""
        end = self._length + keys.shape[2]
        self._keys[:, :, self._length : end] = keys
        self._values[:, :, self._length : end] = values
        return self._show(end)

    def keep(self, rows: int, moves: Sequence[tuple[int, int]], start: int) -> None:
        """Move rows (from, to), and then keep so many first rows, from the token `start` on."""
        for array in (self._keys, self._values):
            for source, target in moves:
                array[target, :, start : self._length] = array[source, :, start : self._length]
        self._keys, self._values = self._keys[:rows, :, start:], self._values[:rows, :, start:]
        self._show(self._length - start)

    def _show(self, length: int) -> tuple[torch.Tensor, torch.Tensor]:
        self._length = length
        self.keys, self.values = self._keys[:, :, :length], self._values[:, :, :length]
        return self.keys, self.values


def _stack(parts: Sequence[torch.Tensor], length: int, room: int) -> torch.Tensor:
    _, heads, _, width = parts[0].shape
    stacked = parts[0].new_empty(sum(map(len, parts)), heads, length + room, width)
    for rows, part in zip(stacked.split(list(map(len, parts))), parts, strict=True):
        # The padding is masked, but a weight of zero does not hide a NaN.
        rows[:, :, : length - part.shape[2]] = 0
        rows[:, :, length - part.shape[2] : length] = part
    return stacked
