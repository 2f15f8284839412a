"""What the frozen lower layers make of the probes, computed once and shared by every model that is asked them."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING

import numpy as np

from quorum.models import prompt_reading
from quorum.models.local import LocalModel, lower_part, upper_part
from quorum.training.hidden_states import read_tensors

if TYPE_CHECKING:
    import torch

BATCH = 32


@dataclass(frozen=True)
class ReadPrompts:
    """Prompts as the layers below the last `layers` layers leave them.

    states (tokens, width); keys, values (tokens, layers below, groups, width of a head), which later tokens look back
    at; starts (prompts + 1,) where each prompt begins.
    """

    states: torch.Tensor
    keys: torch.Tensor
    values: torch.Tensor
    starts: np.ndarray
    layers: int


def read(model: LocalModel, prompts: Sequence[str], layers: int) -> ReadPrompts:
    """Runs the layers below the last `layers` layers over the prompts."""
    import torch
    from transformers import DynamicCache

    ids = [torch.tensor(row) for row in model.tokenizer(list(prompts), split_special_tokens=True)["input_ids"]]
    lower, parts = lower_part(model.network, layers), []
    for start in range(0, len(ids), BATCH):
        batch, cache = ids[start : start + BATCH], DynamicCache()
        # A token never looks to its right, so padding on the right needs no mask.
        padded = torch.nn.utils.rnn.pad_sequence(batch, batch_first=True).to(model.network.device)
        with torch.inference_mode():
            states = lower(input_ids=padded, past_key_values=cache, use_cache=True).last_hidden_state
        # Of a model that is trained whole there is no layer below, and nothing to look back at.
        seen = [
            torch.stack([getattr(layer, name).transpose(1, 2) for layer in cache.layers], dim=2)
            if cache.layers
            else states.new_empty(*padded.shape, 0, 1, 1)
            for name in ("keys", "values")
        ]
        parts += [[part[row, : len(own)].cpu() for part in (states, *seen)] for row, own in enumerate(batch)]
    states, keys, values = map(torch.cat, zip(*parts, strict=True))
    return ReadPrompts(states, keys, values, np.concatenate([[0], np.cumsum([len(row) for row in ids])]), layers)


def go_on(model: LocalModel, prompts: ReadPrompts) -> Callable[[Sequence[int]], prompt_reading.Read]:
    """How this model reads the prompts of some numbers with what is known of them; `LocalModel.ask` takes it."""
    import torch
    from transformers import DynamicCache

    def padded(rows: Sequence[int], part: torch.Tensor) -> torch.Tensor:
        own = [part[prompts.starts[i] : prompts.starts[i + 1]] for i in rows]
        return torch.nn.utils.rnn.pad_sequence(own, batch_first=True, padding_side="left").to(model.network.device)

    def read_on(rows: Sequence[int]) -> prompt_reading.Read:
        states = padded(rows, prompts.states)
        mask = padded(rows, torch.ones(len(prompts.states), dtype=torch.long))
        position = (mask.cumsum(-1) - 1).clamp(min=0)
        cache = DynamicCache(config=model.network.config)
        # The upper layers first: they make their mask by what the lowest layer has seen, which is nothing yet.
        hidden = upper_part(model.network, prompts.layers)(
            inputs_embeds=states, attention_mask=mask, position_ids=position, past_key_values=cache, use_cache=True
        ).last_hidden_state
        keys, values = (padded(rows, part).transpose(1, 3) for part in (prompts.keys, prompts.values))
        for layer in range(keys.shape[2]):
            cache.update(keys[:, :, layer], values[:, :, layer], layer)
        return hidden, mask, position, cache

    return read_on


def load(path: str | Path) -> ReadPrompts:
    """Reads what `hidden_states.save` wrote; TableError names the file if it is not that."""
    layers, states, keys, values, starts = read_tensors(path, "states", "keys", "values", "starts")
    return ReadPrompts(states, keys, values, starts.numpy(), layers)
