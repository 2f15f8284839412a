"""A model's size, and the memory that follows from it. Planning uses this module, so it does not import torch."""

from __future__ import annotations

import json
import math
import re
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any, NamedTuple

from quorum.models.decoding import KEPT_BYTES, KEPT_TOKENS

MB, FLOAT_BYTES = 10**6, 4
LIBRARIES_MB, DATA_MB = 500, 500
ACTIVATIONS_MB, MIN_TOKENS, MAX_TOKENS = 760, 256, 1024
"""What a micro-batch may save for its backward pass, and the range of its tokens. Fewer make the products slow."""
TRAINING_OVERHEAD, CACHE_OVERHEAD = 2.7, 1.4
"""The allocator's gaps and temporary arrays, as factors on saved activations and on the key-value cache."""
LOGIT_ROWS = 1000
MERGED_BYTES = 500_000_000
"""Up to this size, a finished adapter is merged into copies of the weights. In a wider model it costs little time."""
_UNREADABLE = (OSError, ValueError, TypeError, KeyError, AttributeError, ArithmeticError, RecursionError)


class Size(NamedTuple):
    """inner: the width of the feed-forward part. keys: the width of a token's keys in one layer."""

    parameters: float
    layers: int
    width: int
    inner: int
    keys: int
    vocabulary: int

    @property
    def weights_mb(self) -> float:
        """Every model is loaded in float32."""
        return FLOAT_BYTES * self.parameters / MB

    @property
    def token_mb(self) -> float:
        """What training in all layers saves of one token for the backward pass."""
        return FLOAT_BYTES * self.layers * (7 * self.width + 2 * self.keys + 4 * self.inner) / MB

    @property
    def micro_batch_tokens(self) -> int:
        """The limit does not depend on the machine, so that the rounding of a training does not either."""
        return min(max(int(ACTIVATIONS_MB / self.token_mb), MIN_TOKENS), MAX_TOKENS)

    @property
    def minimum_mb(self) -> float:
        """With less memory than this, no job should start."""
        return LIBRARIES_MB + self.weights_mb + MIN_TOKENS * self.token_mb

    def estimate_peak_mb(self, copies: int = 1, rank: int = 8) -> int:
        """Return the peak of a job that loads, trains and samples. copies: those of the weights. rank: LoRA's."""
        loading = self.weights_mb / 2  # The 16-bit file is mapped while it is converted.
        # An adapter has weights, two gradients and AdamW's two moments.
        adapter = 5 * FLOAT_BYTES * rank * self.layers * (9 * self.width + 2 * self.keys + 3 * self.inner) / MB
        training = TRAINING_OVERHEAD * self.micro_batch_tokens * self.token_mb + adapter
        sampling = CACHE_OVERHEAD * max(FLOAT_BYTES * KEPT_TOKENS * self.layers * 2 * self.keys, KEPT_BYTES) / MB
        in_layers = FLOAT_BYTES * (self.parameters - self.width * self.vocabulary)
        sampling += in_layers / MB if in_layers <= MERGED_BYTES else 0
        logits = FLOAT_BYTES * LOGIT_ROWS * self.vocabulary / MB
        total = LIBRARIES_MB + DATA_MB + copies * self.weights_mb + logits + max(loading, training, sampling)
        return 100 * math.ceil(total / 100)


DEFAULT = Size(135e6, layers=30, width=576, inner=1536, keys=192, vocabulary=49152)


def find(folder: Path) -> Size | None:
    """Return a model's size by its files, or before their download by a name such as 360M; None if neither has it."""
    parameters: float = count_stored(folder)
    with suppress(*_UNREADABLE):  # The job reports a damaged file.
        return from_config(json.loads((folder / "config.json").read_bytes()), parameters)
    parameters = parameters or parse_name(folder)
    return extrapolate(parameters) if parameters else None


def from_config(config: Mapping[str, Any], parameters: float = 0) -> Size:
    """Return the size by transformers' configuration. Raises KeyError if it lacks the shape, unless with parameters."""
    config = config.get("text_config") or config

    def read(*names: str) -> int:
        return next((config[name] for name in names if isinstance(config.get(name), int) and config[name] > 0), 0)

    layers = read("num_hidden_layers", "n_layer", "n_layers", "num_layers")
    width, vocabulary = read("hidden_size", "n_embd", "d_model"), read("vocab_size")
    if not (layers and width):
        if not parameters:
            raise KeyError("hidden_size")
        return extrapolate(parameters)
    inner = read("intermediate_size", "n_inner", "ffn_dim") or 4 * width
    keys = read("num_key_value_heads") * (read("head_dim") or width // (read("num_attention_heads") or 1)) or width
    parameters = parameters or width * (vocabulary + layers * (2 * width + 2 * keys + 3 * inner))
    return Size(float(parameters), layers, width, inner, keys, vocabulary)


def extrapolate(parameters: float) -> Size:
    """Return the default model, widened to so many parameters."""
    factor = math.sqrt(parameters / DEFAULT.parameters)
    width, inner, keys = (math.ceil(factor * own) for own in (DEFAULT.width, DEFAULT.inner, DEFAULT.keys))
    return Size(parameters, DEFAULT.layers, width, inner, keys, DEFAULT.vocabulary)


def count_stored(folder: Path) -> int:
    """Return the parameters in the files that transformers would load, or 0 if they cannot be read."""
    with suppress(*_UNREADABLE):
        single, index = folder / "model.safetensors", folder / "model.safetensors.index.json"
        if single.is_file():
            return _count_in_file(single)
        if index.is_file():
            names = set(json.loads(index.read_bytes())["weight_map"].values())
            return sum(_count_in_file(folder / name) for name in names)
        return sum(map(_count_in_file, folder.glob("*.safetensors")))
    return 0


def parse_name(folder: Path) -> float:
    """Return the parameters that a name such as 360M, 1_5B, 1b7 or 8x7B states, or 0."""
    pattern = r"[-_](?:(\d+)x)?(\d+(?:\.\d+)?|(?<=-)\d_\d)([MB])(\d?)(?![a-z\d])"
    if not (named := re.search(pattern, "/".join(folder.parts[-2:]), re.IGNORECASE)):
        return 0
    experts, number, unit, tenths = named.groups()
    scale = {"m": 1e6, "b": 1e9}[unit.lower()]
    return int(experts or 1) * (float(number.replace("_", ".")) + int(tenths or 0) / 10) * scale


def _count_in_file(path: Path) -> int:
    with path.open("rb") as file:
        header = json.loads(file.read(min(int.from_bytes(file.read(8), "little"), 2**24)))
    return sum(math.prod(tensor["shape"]) for name, tensor in header.items() if name != "__metadata__")
