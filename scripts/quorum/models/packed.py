"""Forward passes through all layers without padding, for training and evaluation on short texts."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

import numpy as np

from quorum.models import prefix_tree, products, prompt_reading
from quorum.models.local import LocalModel, output_head, require_room

if TYPE_CHECKING:
    import torch
    from transformers import PreTrainedModel

HEAD_ROWS = 256
"""Rows of logits that are held at once."""
WINDOW_TOKENS = 1_024
"""Of a long text that is read in parts. The memory of attention grows with its square."""


def tokenise(model: LocalModel, texts: Sequence[str]) -> list[list[int]]:
    """Return the token ids of each text. Special tokens in a text are tokenised as plain text."""
    ids = model.tokenizer(list(texts), split_special_tokens=True)["input_ids"]
    require_room(model.network, max(map(len, ids)))
    return ids


def forward(network: PreTrainedModel, texts: Sequence[Sequence[int]], as_tree: bool = True) -> torch.Tensor:
    """Return the final hidden states of the texts' tokens, end to end, as wide as `output_head`.

    The Llama family and GPT-2 read the texts as one prefix tree, if `as_tree`. Other architectures read a padded batch.
    """
    import torch

    decoder = network.get_decoder()
    if as_tree and prefix_tree.can_read(network):
        tree = prefix_tree.PrefixTree()
        for number, tokens in enumerate(texts):
            tree.add(number, tokens)
        with prefix_tree.attending(network):
            nodes = prefix_tree.read(decoder, tree, network.device)
        states = nodes[[node for path in tree.paths.values() for node in path]]
    else:
        # Causal attention never sees padding on the right, so no mask is needed.
        padded = torch.nn.utils.rnn.pad_sequence([torch.tensor(tokens) for tokens in texts], batch_first=True)
        rows = decoder(input_ids=padded.to(network.device), use_cache=False).last_hidden_state
        states = torch.cat([row[: len(tokens)] for row, tokens in zip(rows, texts, strict=True)])
    has_bias = getattr(network.get_output_embeddings(), "bias", None) is not None
    return torch.nn.functional.pad(states, (0, 1), value=1.0) if has_bias else states


def next_token_logits(model: LocalModel, prompts: Sequence[str], tokens: Sequence[int]) -> np.ndarray:
    """Return the logits of these tokens after each prompt, with the shape (prompts, tokens)."""
    return logits_after_ids(model, tokenise(model, prompts), tokens)


def logits_after_ids(model: LocalModel, ids: Sequence[Sequence[int]], tokens: Sequence[int]) -> np.ndarray:
    """As `next_token_logits`, for prompts that are already tokenised."""
    import torch

    head = output_head(model.network)[list(tokens)].float()
    logits = np.empty((len(ids), len(tokens)))
    with torch.inference_mode():
        for rows in prompt_reading.list_batches(model.network, ids):
            ends = np.cumsum([len(ids[row]) for row in rows]) - 1
            states = forward(model.network, [ids[row] for row in rows])[ends.tolist()]
            logits[rows] = (states.float() @ head.T).cpu().numpy()
    return logits


def mean_losses_in_windows(model: LocalModel, texts: Sequence[str]) -> np.ndarray:
    """Return each text's mean loss per token. Windows overlap by one token, so that each token is predicted once."""
    size = min(WINDOW_TOKENS, getattr(model.network.config, "max_position_embeddings", None) or WINDOW_TOKENS)
    rows, windows = [], []
    for row, ids in enumerate(model.tokenizer(list(texts), split_special_tokens=True, verbose=False)["input_ids"]):
        for start in range(0, max(1, len(ids) - 1), size - 1):
            rows.append(row)
            windows.append(ids[start : start + size])
    targets = np.array([len(window) - 1 for window in windows])
    return np.bincount(rows, _mean_losses_of_ids(model, windows) * targets) / np.bincount(rows, targets)


def _mean_losses_of_ids(model: LocalModel, ids: Sequence[Sequence[int]]) -> np.ndarray:
    import torch

    head = output_head(model.network)
    losses = np.empty(len(ids))
    with torch.inference_mode():
        for rows in prompt_reading.list_batches(model.network, ids):
            states = forward(model.network, [ids[row][:-1] for row in rows])
            targets = torch.tensor([token for row in rows for token in ids[row][1:]], device=head.device)
            blocks = [
                torch.nn.functional.cross_entropy(products.multiply(block, head).float(), wanted, reduction="none")
                for block, wanted in zip(states.split(HEAD_ROWS), targets.split(HEAD_ROWS), strict=True)
            ]
            losses[rows] = [float(own.mean()) for own in torch.cat(blocks).split([len(ids[row]) - 1 for row in rows])]
    return losses
