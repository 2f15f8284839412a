"""Texts read as a prefix tree: what several of them begin with goes through the layers once, and nothing is padding.

The network takes the nodes of the tree for one long text. Attention alone looks at other tokens, and for it each text
is laid out again as its own row.
"""

from __future__ import annotations

import math
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from functools import cache, partial
from typing import TYPE_CHECKING, Any

from quorum.models import attention

if TYPE_CHECKING:
    import torch
    from transformers import Cache, PreTrainedModel

NAME = "sdpa_prefix_tree"
LLAMA_FAMILY = ("llama", "mistral", "qwen2", "qwen3")
_BLOCK_RATIO = 1.25
"""Of the most to the fewest queries in a block. A lower one has less padding, and more calls."""


@dataclass
class PrefixTree:
    """nodes: (node before or -1, token) -> node, numbered as they came. paths: the nodes of each text, by its number.
    places: (row among the paths, position) where each node stands first."""

    nodes: dict[tuple[int, int], int] = field(default_factory=dict)
    paths: dict[int, list[int]] = field(default_factory=dict)
    places: list[tuple[int, int]] = field(default_factory=list)

    def add(self, number: int, tokens: Sequence[int]) -> None:
        node, path = -1, []
        for position, token in enumerate(tokens):
            node = self.nodes.setdefault((node, token), len(self.nodes))
            if node == len(self.places):
                self.places.append((len(self.paths), position))
            path.append(node)
        self.paths[number] = path


def can_read(network: PreTrainedModel) -> bool:
    """Whether this model's layers hand `attend` on to their attention."""
    return network.config.model_type in (*LLAMA_FAMILY, "gpt2")


def trees(texts: Sequence[Sequence[int]], tokens: int, added: int = 0) -> list[PrefixTree]:
    """The texts in trees of equal beginnings. Texts times the longest of them are at most `tokens`, or it is one.

    added: the tokens that will be written after each text, which count too.
    """
    found: list[PrefixTree] = []
    longest = 0
    # Lengths within a factor of two go together, since attention pays for the longest in every row.
    for i in sorted(range(len(texts)), key=lambda i: ((len(texts[i]) + added).bit_length(), texts[i])):
        longest = max(longest, len(texts[i]))
        if not found or (len(found[-1].paths) + 1) * (longest + added) > tokens:
            found.append(PrefixTree())
            longest = len(texts[i])
        found[-1].add(i, texts[i])
    return found


@contextmanager
def attending(network: PreTrainedModel) -> Iterator[None]:
    """Within it the network, and parts that are cut of it, need the argument `attend`, such as `read` gives them."""
    from transformers import AttentionInterface

    AttentionInterface.register(NAME, _delegate)
    usual = network.config._attn_implementation
    network.set_attn_implementation(NAME)
    try:
        yield
    finally:
        network.set_attn_implementation(usual)


def _delegate(
    module: Any,
    query: torch.Tensor,
    key: torch.Tensor,
    value: torch.Tensor,
    mask: torch.Tensor | None,
    *,
    attend: Callable[..., torch.Tensor],
    scaling: float,
    sliding_window: int | None = None,
    **_: Any,
) -> tuple[torch.Tensor, None]:
    return attend(module.layer_idx, query, key, value, scaling, sliding_window), None


def read(part: torch.nn.Module, tree: PrefixTree, device: torch.device, cache: Cache | None = None) -> torch.Tensor:
    """What layers make of each node, (nodes, width). cache: an empty one, which gets the nodes' keys and values."""
    import torch

    tokens = torch.tensor([[token for _, token in tree.nodes]], device=device)
    positions = torch.tensor([[position for _, position in tree.places]], device=device)
    attend = partial(_along_paths, _Layout(tree, device))
    output = part(input_ids=tokens, position_ids=positions, past_key_values=cache, use_cache=False, attend=attend)
    return output.last_hidden_state[0]


class _Layout:
    """The rows that attention reads. A row's keys are its whole path, and its queries the nodes that it has added.

    Rows with about as many queries are padded into one block. `queries` and `keys` are the nodes of all blocks, end to
    end, and `places` has each node's place among the queries.
    """

    def __init__(self, tree: PrefixTree, device: torch.device) -> None:
        import torch

        added = Counter(row for row, _ in tree.places)
        paths = list(tree.paths.values())
        blocks: dict[int, list[int]] = {}
        for row, count in added.items():
            blocks.setdefault(int(math.log(count + 8, _BLOCK_RATIO)), []).append(row)
        queries: list[int] = []
        keys: list[int] = []
        places = [0] * len(tree.places)
        self.shapes: list[tuple[int, int, int]] = []
        for rows in blocks.values():
            asking, width = max(added[row] for row in rows), max(len(paths[row]) for row in rows)
            self.shapes.append((len(rows), asking, width))
            for path, new in ((paths[row], paths[row][-added[row] :]) for row in rows):
                places[new[0] : new[-1] + 1] = range(len(queries), len(queries) + len(new))
                queries += new + new[-1:] * (asking - len(new))
                keys += path + [0] * (width - len(path))
        self.queries, self.keys, self.places = (torch.tensor(nodes, device=device) for nodes in (queries, keys, places))
        self._positions = torch.tensor([tree.places[node][1] for node in queries], device=device)
        self.build_masks = cache(self._build_masks)

    def _build_masks(self, window: int | None, dtype: torch.dtype) -> list[torch.Tensor]:
        """Return what is added to each block's scores, (rows, 1, queries, keys)."""
        import torch

        masks = []
        sizes = [rows * asking for rows, asking, _ in self.shapes]
        for (rows, asking, width), positions in zip(self.shapes, self._positions.split(sizes), strict=True):
            distance = positions.view(rows, 1, asking, 1) - torch.arange(width, device=positions.device)
            is_hidden = (distance < 0) | (distance >= (window or width))
            masks.append(torch.zeros_like(distance, dtype=dtype).masked_fill_(is_hidden, -math.inf))
        return masks


def _along_paths(
    layout: _Layout,
    _: int,
    query: torch.Tensor,
    key: torch.Tensor,
    value: torch.Tensor,
    scaling: float,
    sliding_window: int | None,
) -> torch.Tensor:
    """Causal attention within each text: (1, nodes, heads, width) out of arrays (1, heads, nodes, width)."""
    import torch

    def split(array: torch.Tensor, nodes: torch.Tensor, axis: int) -> list[torch.Tensor]:
        shapes = [(shape[0], shape[axis]) for shape in layout.shapes]
        # The backward pass of index_select is several times faster than that of indexing.
        parts = array[0].transpose(0, 1).index_select(0, nodes).split([math.prod(shape) for shape in shapes])
        return [part.unflatten(0, shape).transpose(1, 2) for part, shape in zip(parts, shapes, strict=True)]

    blocks = zip(
        split(query, layout.queries, 1),
        split(key, layout.keys, 2),
        split(value, layout.keys, 2),
        layout.build_masks(sliding_window, query.dtype),
        strict=True,
    )
    by_token = [attention.attend(*block, scaling).transpose(1, 2).flatten(0, 1) for block in blocks]
    return torch.cat(by_token).index_select(0, layout.places)[None]
