"""How a model of the transformers library reads and writes: one pass over the prompts, then a token at a time for all.

What several prompts begin with, their *head*, is read once: its keys and values go to all that go on from it.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, TypeAlias

import numpy as np

from quorum.storage.log.logbook import progress

if TYPE_CHECKING:
    import torch
    from transformers import Cache, PreTrainedModel

# Rows times the tokens of the longest row. What is read at once keeps a processor busy, and the fewer rows it has, the
# more alike they are. What is kept bounds the memory of keys and values.
READ_TOKENS = 1_000
KEPT_TOKENS = 12_000
KEPT_BYTES = 800_000_000
"""A small model keeps more tokens, up to this size: each step reads all weights, whatever the number of rows."""
_REFILLED = 0.6
"""New rows wait until the cache has emptied to this part, since each joining copies all of it."""
_COLDEST = 1e-20
"""Below this temperature only the likeliest token has any probability, and dividing the logits may overflow."""

# These take distances from the places of tokens in the cache, where padding counts, and not from their positions.
COUNTING_PLACES = ("mpt", "gpt_neo")

Ids = Sequence[int]
Read: TypeAlias = "tuple[torch.Tensor, torch.Tensor, torch.Tensor, Cache]"
"""States after the prompts' last tokens, mask, positions, and the cache of their keys and values."""
Observer: TypeAlias = "Callable[[Sequence[int], torch.Tensor, Sequence[int]], None]"


def shared_heads(prompts: Sequence[Ids], cuts: Sequence[Sequence[int]]) -> list[int]:
    """Length of each prompt's head, 0 without one: it ends at the last of its cuts up to which another prompt is equal.

    cuts: for each prompt, after how many tokens it may be cut, each less than its length.
    """
    count = Counter(tuple(ids[:cut]) for ids, own in zip(prompts, cuts, strict=True) for cut in own)
    return [
        max((cut for cut in own if count[tuple(ids[:cut])] > 1), default=0)
        for ids, own in zip(prompts, cuts, strict=True)
    ]


def batches(prompts: Sequence[Ids], heads: Sequence[int] | None = None) -> list[list[int]]:
    """Row numbers in batches, of similar length and equal heads together, so that little is padding or read twice."""
    heads = heads or [0] * len(prompts)
    found: list[list[int]] = []
    head = tail = 0
    for i in sorted(range(len(prompts)), key=lambda i: (heads[i], prompts[i][: heads[i]], len(prompts[i]), prompts[i])):
        longer = max(head, heads[i]), max(tail, len(prompts[i]) - heads[i])
        if found and (len(found[-1]) + 1) * sum(longer) <= READ_TOKENS:
            found[-1].append(i)
            head, tail = longer
        else:
            found.append([i])
            head, tail = heads[i], len(prompts[i]) - heads[i]
    return found


@dataclass(frozen=True)
class _Rows:
    """Completions that are being written, a row each: number of the prompt, logits of the next token, mask, position of
    the last token, and the cache of all before."""

    numbers: torch.Tensor
    logits: torch.Tensor
    mask: torch.Tensor
    position: torch.Tensor
    cache: Cache


def write(
    network: PreTrainedModel,
    batches: Iterable[Sequence[int]],
    read: Callable[[Sequence[int]], Read],
    uniforms: np.ndarray,
    temperature: float,
    max_tokens: int,
    ends: Sequence[int],
    first: Callable[[Sequence[int], torch.Tensor], None],
    enough: Callable[[Sequence[int], Sequence[Ids]], Sequence[bool]] | None = None,
    observe: Observer | None = None,
) -> list[list[int]]:
    """Token ids written after each prompt; batches and callbacks know the prompts by their numbers.

    read(numbers) reads prompts. first(numbers, log-probabilities of their first tokens, (rows, vocabulary) in float32)
    is told what may follow. uniforms (prompts, max_tokens) in 0..1 decide the tokens (see `sample`). A row that has
    written one of `ends`, or enough, leaves; enough(numbers, what they have written) says which have.
    observe(numbers, logits, tokens) is told every draw.

    A token for many rows takes hardly longer than one for a few: the weights come out of memory once. So a batch joins
    the rows that are still being written as soon as there is room for it.
    """
    import torch

    draws = torch.tensor(uniforms, dtype=torch.float32, device=network.device)
    written: list[list[int]] = [[] for _ in uniforms]

    def step(rows: _Rows) -> _Rows | None:
        """Writes a token in every row; None if all of them have ended."""
        numbers = rows.numbers.tolist()
        token = sample(rows.logits, draws[rows.numbers, [len(written[i]) for i in numbers]], temperature)
        if observe is not None:
            observe(numbers, rows.logits, token.tolist())
        for i, value in zip(numbers, token.tolist(), strict=True):
            written[i] += [value] if value not in ends else []
        done = [len(written[i]) == max_tokens for i in numbers]
        if enough is not None:
            done = np.logical_or(done, enough(numbers, [written[i] for i in numbers])).tolist()
        is_live = [not (is_done or value in ends) for is_done, value in zip(done, token.tolist(), strict=True)]
        if not any(is_live):
            return None
        kept, mask = _drop_ended(rows, is_live)
        mask = torch.cat([mask, mask.new_ones(len(mask), 1)], dim=1)
        position = rows.position[kept] + 1
        hidden = states_after(network, token[kept, None], mask, position, rows.cache)
        return _Rows(rows.numbers[kept], _logits(network, hidden[:, -1]), mask, position, rows.cache)

    rows: _Rows | None = None
    waiting: list[_Rows] = []
    with torch.inference_mode():
        for batch in batches:
            hidden, mask, position, cache = read(batch)
            logits = _logits(network, hidden[:, -1])
            first(batch, logits.log_softmax(-1).cpu())
            if not max_tokens:
                continue
            new = _Rows(torch.tensor(batch, device=network.device), logits, mask, position[:, -1:], cache)
            if rows is not None and not _fit_together([rows, *waiting, new], max_tokens):
                rows, waiting = step(_together([rows, *waiting], max_tokens) if waiting else rows), []
                while rows is not None and not _fit_together([rows, new], max_tokens, _REFILLED):
                    rows = step(rows)
            if rows is None:
                rows = _together([new], max_tokens)
            else:
                waiting.append(new)
        if rows is not None and waiting:
            rows = _together([rows, *waiting], max_tokens)
        while rows is not None:
            rows = step(rows)
    return written


def _keeps_all(cache: Cache) -> bool:
    """Whether the layers keep all that they have seen. Those that keep a window, or a sum, are misled by padding that
    comes after a token."""
    from transformers.cache_utils import DynamicLayer

    from quorum.models.key_value_cache import RoomyLayer

    return all(type(layer) in (DynamicLayer, RoomyLayer) for layer in cache.layers)


def _drop_ended(rows: _Rows, is_live: Sequence[bool]) -> tuple[list[int], torch.Tensor]:
    """Take the ended rows out of the cache, and return the others in their new order, with their mask.

    The last live rows take the places of the ended ones, so that few are copied. Tokens that only ended rows could see
    leave too.
    """
    count = sum(is_live)
    last = iter(row for row in range(count, len(is_live)) if is_live[row])
    kept = [row if is_live[row] else next(last) for row in range(count)]
    mask = rows.mask[kept]
    if count == len(is_live):
        return kept, mask
    if not _keeps_all(rows.cache):
        rows.cache.reorder_cache(rows.numbers.new_tensor(kept))
        return kept, mask
    unseen = int(mask.any(0).int().argmax())
    moves = [(source, target) for target, source in enumerate(kept) if source != target]
    for layer in rows.cache.layers:
        layer.keep(count, moves, unseen)
    return kept, mask[:, unseen:]


def _fit_together(parts: Sequence[_Rows], max_tokens: int, part_of_room: float = 1) -> bool:
    longest = max(part.mask.shape[1] for part in parts) + max_tokens
    if not _keeps_all(cache := parts[0].cache):
        return False
    token_bytes = sum(layer.keys[0, :, 0].nbytes + layer.values[0, :, 0].nbytes for layer in cache.layers)
    limit = min(max(KEPT_BYTES // token_bytes, KEPT_TOKENS), 2 * KEPT_TOKENS)
    return sum(len(part.mask) for part in parts) * longest <= part_of_room * limit


def _together(parts: Sequence[_Rows], max_tokens: int) -> _Rows:
    """All of them in the cache of the first, padded on the left to one length, with room for their completions."""
    import torch
    from torch.nn.functional import pad

    from quorum.models.key_value_cache import RoomyLayer

    cache, longest = parts[0].cache, max(part.mask.shape[1] for part in parts)
    for place in range(len(cache.layers)) if _keeps_all(cache) else ():
        cache.layers[place] = RoomyLayer([part.cache.layers[place] for part in parts], max_tokens)
    return _Rows(
        torch.cat([part.numbers for part in parts]),
        torch.cat([part.logits for part in parts]),
        torch.cat([pad(part.mask, (longest - part.mask.shape[1], 0)) for part in parts]),
        torch.cat([part.position for part in parts]),
        cache,
    )


def negative_log_likelihood(
    network: PreTrainedModel, prompts: Sequence[Ids], heads: Sequence[int], counted: Sequence[int]
) -> np.ndarray:
    """Negative log-likelihood in nats of the last `counted` tokens of each prompt, summed, (prompts,).

    counted: at least 1, and fewer than the tokens after the prompt's head.
    """
    import torch

    total = np.empty(len(prompts))
    for batch in progress(batches(prompts, heads), "batches of texts"):
        own = [prompts[i] for i in batch]
        with torch.inference_mode():
            hidden, *_ = read(network, own, [heads[i] for i in batch])
            for row, i in enumerate(batch):
                logits = _logits(network, hidden[row, -counted[i] - 1 : -1])
                targets = torch.tensor(prompts[i][-counted[i] :], device=network.device)
                total[i] = float(torch.nn.functional.cross_entropy(logits, targets, reduction="sum"))
    return total


def sample(logits: torch.Tensor, uniform: torch.Tensor, temperature: float) -> torch.Tensor:
    """One token a row by inversion of the cumulative distribution at `uniform`; the likeliest at temperature 0."""
    import torch

    if temperature < _COLDEST:
        return logits.argmax(-1)
    cumulative = (logits / temperature).softmax(-1).cumsum(-1)
    total = cumulative[:, -1]
    # A uniform that float32 rounds to 1 belongs to the last token with any probability, not to the last of all.
    target = torch.minimum(uniform.float() * total, total.nextafter(torch.zeros_like(total)))
    return torch.searchsorted(cumulative, target[:, None], right=True)[:, 0]


def read(network: PreTrainedModel, prompts: Sequence[Ids], heads: Sequence[int]) -> Read:
    """(states after what follows each head, (rows, tokens, width), the last token's last; mask; positions; cache)."""
    import torch
    from transformers import DynamicCache

    asked = [(tuple(ids), head) for ids, head in zip(prompts, heads, strict=True)]
    if len(places := {prompt: place for place, prompt in enumerate(dict.fromkeys(asked))}) < len(asked):
        hidden, mask, position, cache = read(network, *zip(*places, strict=True))
        rows = torch.tensor([places[prompt] for prompt in asked], device=network.device)
        cache.reorder_cache(rows)
        return hidden[rows], mask[rows], position[rows], cache
    cache = DynamicCache(config=network.config)
    # Padding lies between a head and what follows it.
    if not _keeps_all(cache) or network.config.model_type in COUNTING_PLACES:
        heads = [0] * len(prompts)
    own = [tuple(ids[:head]) for ids, head in zip(prompts, heads, strict=True)]
    distinct = {head: row for row, head in enumerate(dict.fromkeys(own))}
    tails, mask = _padded([ids[head:] for ids, head in zip(prompts, heads, strict=True)], network.device)
    position = (mask.cumsum(-1) - 1).clamp(min=0) + torch.tensor(heads, device=network.device)[:, None]
    if any(heads):
        ids, seen = _padded(list(distinct), network.device)
        states_after(network, ids, seen, (seen.cumsum(-1) - 1).clamp(min=0), cache)
        rows = torch.tensor([distinct[head] for head in own], device=network.device)
        cache.batch_select_indices(rows)
        mask = torch.cat([seen[rows], mask], dim=1)
    return states_after(network, tails, mask, position, cache), mask, position, cache


def _padded(rows: Sequence[Ids], device: torch.device) -> tuple[torch.Tensor, torch.Tensor]:
    """(token ids, attention mask), each (rows, tokens), padded on the left."""
    import torch

    longest = max(map(len, rows))
    ids = torch.tensor([[0] * (longest - len(row)) + list(row) for row in rows], device=device)
    return ids, torch.tensor([[0] * (longest - len(row)) + [1] * len(row) for row in rows], device=device)


def states_after(
    network: PreTrainedModel, ids: torch.Tensor, mask: torch.Tensor, position: torch.Tensor, cache: Cache
) -> torch.Tensor:
    """Hidden states after the tokens, (rows, tokens, width); the cache grows by their keys and values."""
    return network.get_decoder()(
        input_ids=ids, attention_mask=mask, position_ids=position, past_key_values=cache, use_cache=True
    ).last_hidden_state


def _logits(network: PreTrainedModel, hidden: torch.Tensor) -> torch.Tensor:
    """Logits out of hidden states (rows, width), (rows, vocabulary) in float32."""
    # Given a slice of three dimensions, the head copies its weights once for every row.
    return network.get_output_embeddings()(hidden).float()
