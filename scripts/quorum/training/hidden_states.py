"""What the frozen lower layers make of a sentence, computed once and shared by every condition that trains on it."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import nullcontext
from dataclasses import dataclass, replace
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any, Protocol

import numpy as np

from quorum.models import prefix_tree, prompt_reading
from quorum.models.local import LocalModel, ModelError, can_be_cut, lower_part, part_between, require_room
from quorum.storage.files import atomically
from quorum.storage.log.logbook import progress
from quorum.storage.tables import TableError

if TYPE_CHECKING:
    import torch


class Encoded(Protocol):
    """A dataclass of arrays that the layers below the last `layers` layers computed."""

    @property
    def layers(self) -> int: ...


@dataclass(frozen=True)
class HiddenStates:
    """Hidden states of texts at the foot of the last `layers` layers.

    states (tokens, width), on the CPU wherever the network runs; tokens (tokens,) ids; starts (texts + 1,) where each
    text begins; prompts (texts,) how many of a text's tokens are its prompt, the rest being the completion that ends
    with the end-of-sequence token.
    """

    states: torch.Tensor
    tokens: np.ndarray
    starts: np.ndarray
    prompts: np.ndarray
    layers: int

    def __len__(self) -> int:
        return len(self.prompts)


def encode(model: LocalModel, prompts: Sequence[str], completions: Sequence[str], layers: int) -> HiddenStates:
    """Runs the layers below the last `layers` over prompt + completion of every text.

    Prompt and completion are tokenised apart, so that the boundary is the same whatever follows. A prompt begins with
    the token that the tokenizer begins every text with, if it has one, as where the model is asked. An empty completion
    means a text that is only read; it gets no end-of-sequence token. Raises ModelError on a text without any token.
    """
    import torch

    end = model.tokenizer.eos_token_id
    # Who writes out a control token has written words.
    tokens = partial(model.tokenizer, split_special_tokens=True)
    first = [tokens(p)["input_ids"] for p in prompts]
    second = [tokens(c, add_special_tokens=False)["input_ids"] + [end] if c else [] for c in completions]
    ids = [a + b for a, b in zip(first, second, strict=True)]
    lengths = np.array([len(row) for row in ids], dtype=np.int64)
    if len(lengths) and lengths.min() == 0:
        raise ModelError(f"text {int(lengths.argmin())} is empty and cannot be encoded")
    starts = np.concatenate([[0], np.cumsum(lengths)])
    network = model.network
    require_room(network, int(lengths.max(initial=0)))
    width = network.get_input_embeddings().embedding_dim
    states = torch.empty(int(starts[-1]), width, dtype=network.dtype, device="cpu")
    # Of a model that cannot be cut only the token vectors are read here.
    with torch.inference_mode(), prefix_tree.attending(network) if can_be_cut(network) else nullcontext():
        lower = lower_part(network, layers)
        for tree in progress(prefix_tree.trees(ids, prompt_reading.READ_TOKENS), "batches of sentences"):
            hidden = prefix_tree.read(lower, tree, network.device).cpu()
            for i, path in tree.paths.items():
                states[starts[i] : starts[i + 1]] = hidden[path]
    return HiddenStates(
        states,
        np.array([t for row in ids for t in row], dtype=np.int64),
        starts,
        np.array([len(row) for row in first], dtype=np.int64),
        layers,
    )


def select(parts: Sequence[HiddenStates], rows: np.ndarray) -> HiddenStates:
    """Texts number `rows` (in that order) of the parts laid end to end.

    Raises ModelError if the parts were cut at different depths.
    """
    import torch

    if len({part.layers for part in parts}) != 1:
        raise ModelError(f"hidden states of different depths: {sorted({part.layers for part in parts})}")
    offsets = np.cumsum([0, *(len(part.tokens) for part in parts)])
    begin = np.concatenate([part.starts[:-1] + offset for part, offset in zip(parts, offsets, strict=False)])[rows]
    lengths = np.concatenate([np.diff(part.starts) for part in parts])[rows]
    starts = np.concatenate([[0], np.cumsum(lengths)])
    index = np.repeat(begin - starts[:-1], lengths) + np.arange(starts[-1])
    return HiddenStates(
        torch.cat([part.states for part in parts])[torch.from_numpy(index)],
        np.concatenate([part.tokens for part in parts])[index],
        starts,
        np.concatenate([part.prompts for part in parts])[rows],
        parts[0].layers,
    )


def joined(parts: Sequence[HiddenStates]) -> HiddenStates:
    """The texts of all parts, in their order."""
    return select(parts, np.arange(sum(map(len, parts))))


def mixed(parts: Sequence[HiddenStates], rows: Sequence[np.ndarray], seed: int) -> HiddenStates:
    """Of each part the texts with these numbers, all together in an order that the seed draws."""
    first = np.cumsum([0, *(len(part) for part in parts)])
    chosen = np.concatenate([start + numbers for start, numbers in zip(first, rows, strict=False)])
    return select(parts, np.random.default_rng([seed, 5]).permutation(chosen.astype(np.int64)))


def raised(model: LocalModel, hidden: HiddenStates, layers: int) -> HiddenStates:
    """The states at the foot of the last `layers` layers, no more than `hidden` was cut for."""
    import torch

    if hidden.layers == layers:
        return hidden
    between = part_between(model.network, hidden.layers, layers)
    states = torch.empty_like(hidden.states)
    for rows, found in in_batches(between, hidden):
        for row, i in enumerate(rows):
            states[hidden.starts[i] : hidden.starts[i + 1]] = found[row, : hidden.starts[i + 1] - hidden.starts[i]]
    return replace(hidden, states=states, layers=layers)


def alike(hidden: HiddenStates) -> list[np.ndarray]:
    """Numbers of the texts in batches of similar length."""
    texts = [range(length) for length in np.diff(hidden.starts)]
    return [np.array(rows) for rows in prompt_reading.batch_by_length(texts)]


def in_batches(part: torch.nn.Module, hidden: HiddenStates) -> Iterator[tuple[np.ndarray, torch.Tensor]]:
    """(rows, what the part makes of their states, (rows, tokens, width)) in batches of texts of similar length."""
    import torch

    for rows in alike(hidden):
        padded = torch.nn.utils.rnn.pad_sequence(
            [hidden.states[hidden.starts[i] : hidden.starts[i + 1]] for i in rows], batch_first=True
        )
        with torch.inference_mode():
            yield rows, part(inputs_embeds=padded.to(part.device), use_cache=False).last_hidden_state


def save(encoded: Encoded, path: str | Path) -> None:
    """Writes all fields, under their names, as safetensors, atomically."""
    import torch
    from safetensors.torch import save_file

    arrays = dict(vars(encoded))
    metadata = {"layers": str(arrays.pop("layers"))}
    tensors = {name: torch.as_tensor(array).contiguous() for name, array in arrays.items()}
    atomically(path, lambda temporary: save_file(tensors, temporary, metadata=metadata))


def load(path: str | Path) -> HiddenStates:
    """Reads what `save` wrote; TableError names the file if it is not that."""
    layers, states, tokens, starts, prompts = read_tensors(path, "states", "tokens", "starts", "prompts")
    return HiddenStates(states, tokens.numpy(), starts.numpy(), prompts.numpy(), layers)


def read_tensors(path: str | Path, *names: str) -> list[Any]:
    """The number of layers and the tensors of these names that `save` wrote.

    Raises TableError that names the file if it does not hold them.
    """
    from safetensors import SafetensorError, safe_open

    try:
        with safe_open(path, framework="pt") as file:
            return [int(file.metadata()["layers"]), *(file.get_tensor(name) for name in names)]
    except (SafetensorError, OSError, KeyError, TypeError) as error:
        raise TableError(f"{path}: not readable as hidden states ({error}). Delete it and run again.") from error
