"""Which models read prefix trees, and in which batches."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from quorum.models import decoding, prefix_tree
from quorum.models.local import can_be_cut

if TYPE_CHECKING:
    from transformers import PreTrainedModel


def reads_trees(network: PreTrainedModel) -> bool:
    return can_be_cut(network) or network.config.model_type == "gpt2"


def list_batches(ids: Sequence[Sequence[int]]) -> list[list[int]]:
    return [list(tree.paths) for tree in prefix_tree.trees(ids, decoding.READ_TOKENS)]
