"""Texts read as a prefix tree: what several of them begin with goes through the layers once, and nothing is padding.

The network takes the nodes of the tree for one long text. Attention alone looks at other tokens, and for it each text
is laid out again as its own row.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    import torch
    from transformers import PreTrainedModel

NAME = "sdpa_prefix_tree"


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


def trees(texts: Sequence[Sequence[int]], tokens: int) -> list[PrefixTree]:
    """The texts in trees of equal beginnings. Texts times the longest of them are at most `tokens`, or it is one."""
    found: list[PrefixTree] = []
    longest = 0
    # Lengths within a factor of two go together, since attention pays for the longest in every row.
    for i in sorted(range(len(texts)), key=lambda i: (len(texts[i]).bit_length(), texts[i])):
        longest = max(longest, len(texts[i]))
        if not found or (len(found[-1].paths) + 1) * longest > tokens:
            found.append(PrefixTree())
            longest = len(texts[i])
        found[-1].add(i, texts[i])
    return found


@contextmanager
def attending(network: PreTrainedModel) -> Iterator[None]:
    """Within it the network, and parts that are cut of it, can `read` trees and nothing else."""
    from transformers import AttentionInterface

    AttentionInterface.register(NAME, _along_paths)
    usual = network.config._attn_implementation
    network.set_attn_implementation(NAME)
    try:
        yield
    finally:
        network.set_attn_implementation(usual)


def read(part: torch.nn.Module, tree: PrefixTree, device: torch.device) -> torch.Tensor:
    """What layers make of each node, (nodes, width)."""
    import torch

    tokens = torch.tensor([[token for _, token in tree.nodes]], device=device)
    rows, positions = torch.tensor(tree.places, device=device).T
    paths = [torch.tensor(path, device=device) for path in tree.paths.values()]
    # Texts of similar length are padded together, so that one passage does not make many short rows as long as itself.
    groups: dict[int, list[int]] = {}
    for row, path in enumerate(paths):
        groups.setdefault(len(path).bit_length(), []).append(row)
    padded = [torch.nn.utils.rnn.pad_sequence([paths[row] for row in own], batch_first=True) for own in groups.values()]
    widths = torch.tensor([block.shape[1] for block in padded for _ in block], device=device)
    starts = torch.empty_like(widths)
    starts[[row for own in groups.values() for row in own]] = widths.cumsum(0) - widths
    layout = (
        torch.cat([block.flatten() for block in padded]),
        [block.shape for block in padded],
        starts[rows] + positions,
    )
    return part(input_ids=tokens, position_ids=positions[None], use_cache=False, layout=layout).last_hidden_state[0]


def _along_paths(
    module: torch.nn.Module,
    query: torch.Tensor,
    key: torch.Tensor,
    value: torch.Tensor,
    mask: torch.Tensor | None,
    *,
    layout: tuple[torch.Tensor, Sequence[torch.Size], torch.Tensor],
    scaling: float,
    sliding_window: int | None = None,
    **_: Any,
) -> tuple[torch.Tensor, None]:
    """Causal attention within each text: (1, nodes, heads, width) out of arrays (1, heads, nodes, width)."""
    import torch

    nodes, shapes, places = layout
    # On a CPU, PyTorch 2.13 takes five times as long for the backward pass of attention in bfloat16 as in float32.
    dtype = torch.float32 if query.requires_grad and query.device.type == "cpu" else query.dtype
    # The backward pass of index_select is several times faster than that of indexing.
    sizes = [shape.numel() for shape in shapes]
    blocks = [array[0].transpose(0, 1).to(dtype).index_select(0, nodes).split(sizes) for array in (query, key, value)]
    by_token = []
    for shape, *arrays in zip(shapes, *blocks, strict=True):
        in_rows = [array.unflatten(0, shape).transpose(1, 2) for array in arrays]
        # A token never looks to its right, so padding on the right needs no mask.
        window, longest = None, shape[1]
        if sliding_window and sliding_window < longest:
            window = query.new_ones(longest, longest, dtype=torch.bool).tril().triu(1 - sliding_window)
        attended = torch.nn.functional.scaled_dot_product_attention(
            *in_rows, attn_mask=window, is_causal=window is None, scale=scaling, enable_gqa=True
        )
        by_token.append(attended.transpose(1, 2).flatten(0, 1))
    return torch.cat(by_token).index_select(0, places).to(query.dtype)[None], None
