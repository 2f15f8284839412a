"""Score whole decisions with a local model: sum over their spellings, and multiply over their tokens."""

from __future__ import annotations

import copy
from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING

import numpy as np

from quorum.models import prompt_reading
from quorum.models.loading import ModelError
from quorum.world.spellings import list_other_words

if TYPE_CHECKING:
    import torch
    from transformers import PreTrainedModel, PreTrainedTokenizerBase

NEGLIGIBLE = 1e-4
"""A spelling is skipped if its first token has less than this share of the probability already scored."""
ROWS_PER_PASS = 16
"""Each row holds a copy of its prompt's keys and values, so this bounds the memory."""

Tokens = tuple[int, ...]


def tokenise_spellings(tokenizer: PreTrainedTokenizerBase, decisions: Mapping[str, Sequence[str]]) -> dict[Tokens, str]:
    """Map each token sequence that spells a decision to its group: in four letter cases, with and without a space.

    Raises ModelError if the tokenizer cannot tell two decisions apart.
    """

    def encode(text: str) -> Tokens:
        return tuple(tokenizer(text, add_special_tokens=False, split_special_tokens=True)["input_ids"])

    # SentencePiece puts a space before a text, so the spelling without one is taken from after a line break.
    line_break = encode("\n")

    def without_space(text: str) -> Tokens:
        tokens = encode(f"\n{text}")
        return tokens[len(line_break) :] if tokens[: len(line_break)] == line_break else encode(text)

    groups: dict[Tokens, str] = {}
    for group, words in decisions.items():
        for word in words:
            cases = dict.fromkeys((word, word.lower(), word.capitalize(), word.title(), word.upper()))
            spelt = [text for text in cases if text not in list_other_words(decisions)]
            found = [tokens for text in spelt for tokens in (encode(f" {text}"), without_space(text))]
            usable = [t for t in found if t and (tokenizer.unk_token_id not in t) and groups.get(t, group) == group]
            if not usable:
                raise ModelError(f"the model's tokenizer has no separate tokens for the decision {word!r}: reword it")
            groups |= dict.fromkeys(usable, group)
    return groups


def score(
    network: PreTrainedModel, spellings: Mapping[Tokens, str], prompts: prompt_reading.Read, first: torch.Tensor
) -> dict[str, np.ndarray]:
    """Return each group's probability after each prompt of a batch.

    `first` holds the log-probabilities of the first token, (prompts, vocabulary). The prompts' cache is left unchanged.
    """
    sequences = list(spellings)
    p = first[:, [tokens[0] for tokens in sequences]].double().exp().numpy()
    is_long = np.array([len(tokens) > 1 for tokens in sequences])
    # The likeliest longer spelling is scored first, so that it can make the others negligible.
    pending = np.tile(is_long, (len(p), 1))
    for likeliest_only in (True, False):
        scored = np.where(pending, 0, p).sum(axis=1, keepdims=True)
        wanted = pending & (p > NEGLIGIBLE * scored)
        if likeliest_only:
            wanted &= p == np.where(pending, p, 0).max(axis=1, keepdims=True)
        cells = np.argwhere(wanted)
        for start in range(0, len(cells), ROWS_PER_PASS):
            rows, columns = cells[start : start + ROWS_PER_PASS].T
            p[rows, columns] *= _later_tokens(network, prompts, rows.tolist(), [sequences[i] for i in columns])
        pending &= ~wanted
    p[pending] = 0
    # The probability of "1" includes that of "10", and that of "treat" includes "treat later".
    for short, tokens in sorted(enumerate(sequences), key=lambda pair: -len(pair[1])):
        longer = [i for i, other in enumerate(sequences) if i != short and other[: len(tokens)] == tokens]
        p[:, short] = np.maximum(p[:, short] - p[:, longer].sum(axis=1), 0)
    owners = np.array(list(spellings.values()))
    return {group: p[:, owners == group].sum(axis=1) for group in dict.fromkeys(spellings.values())}


def _later_tokens(
    network: PreTrainedModel, prompts: prompt_reading.Read, rows: Sequence[int], sequences: Sequence[Tokens]
) -> np.ndarray:
    """Return the probability of each sequence's remaining tokens, given its prompt and its first token."""
    import torch

    _, mask, position, cache = prompts
    index = torch.tensor(rows, device=network.device)
    cache = copy.deepcopy(cache)
    cache.reorder_cache(index)
    steps = max(map(len, sequences)) - 1
    # Tokens attend only to the left, so padding on the right needs no mask.
    ids = torch.tensor([[*tokens, *[0] * (steps + 1 - len(tokens))] for tokens in sequences], device=network.device)
    mask = torch.cat([mask[index], mask.new_ones(len(rows), steps)], dim=1)
    position = position[index, -1:] + 1 + torch.arange(steps, device=network.device)
    hidden = prompt_reading.states_after(network, ids[:, :-1], mask, position, cache)
    is_token = torch.tensor([[step < len(tokens) - 1 for step in range(steps)] for tokens in sequences])
    logits = network.get_output_embeddings()(hidden[is_token]).float()
    log_p = torch.zeros(is_token.shape, dtype=torch.float64)
    log_p[is_token] = logits.log_softmax(-1).gather(1, ids[:, 1:][is_token][:, None])[:, 0].cpu().double()
    return log_p.sum(dim=1).exp().numpy()
