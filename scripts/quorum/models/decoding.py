"""How a model of the transformers library writes: one pass over a batch of prompts, then a token at a time for all."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, TypeAlias

import numpy as np

from quorum.models import cohorts, prompt_reading
from quorum.models.prompt_reading import Ids, Read, compute_logits
from quorum.storage.log.logbook import progress_logger

if TYPE_CHECKING:
    import torch
    from transformers import Cache, PreTrainedModel

KEPT_TOKENS = 12_000
"""The limit of the key-value caches, if every row is written to its greatest length."""
KEPT_BYTES = 1_000_000_000
"""A small model keeps more tokens, up to this size: each step reads all weights, whatever the number of rows."""
_COHORTS = 3
"""A batch that can join others has this part of KEPT_TOKENS, so that it need not wait until most rows have ended."""
_COLDEST = 1e-20
"""Below this temperature only the likeliest token has any probability, and dividing the logits may overflow."""
_BLOCK = 256
"""Tokens of the vocabulary. A draw finds its block first, which spares a cumulative sum over all tokens."""

Observer: TypeAlias = "Callable[[Sequence[int], torch.Tensor, Sequence[int]], None]"


@dataclass
class _Batch:
    """The rows of one batch that are still being written.

    numbers: those of their prompts. logits: of the next token. mask, position: of the tokens so far, and of the last.
    width, token_bytes: the tokens that a row can reach, and what each takes in the cache.
    """

    numbers: list[int]
    logits: torch.Tensor
    mask: torch.Tensor
    position: torch.Tensor
    cache: Cache | cohorts.Cohort
    width: int
    token_bytes: int = 0

    def keep(self, is_live: Sequence[bool]) -> list[int]:
        """Drop the ended rows, and return the others. The last ones fill the gaps, so that few are copied."""
        count = sum(is_live)
        last = (row for row in range(count, len(is_live)) if is_live[row])
        rows = [row if is_live[row] else next(last) for row in range(count)]
        self.numbers = [self.numbers[row] for row in rows]
        if 0 < count < len(is_live):
            self.mask = self.mask[rows]
            self.position = self.position[rows]
            if isinstance(self.cache, cohorts.Cohort):
                self.cache.keep(rows)
            else:
                self.cache.reorder_cache(self.mask.new_tensor(rows))
        return rows


def write(
    network: PreTrainedModel,
    prompts: Sequence[Ids],
    uniforms: np.ndarray,
    temperature: float,
    ends: Sequence[int] = (),
    enough: Callable[[Sequence[int], Sequence[Ids]], Sequence[bool]] | None = None,
    observe: Observer | None = None,
    first: Callable[[Sequence[int], torch.Tensor, Read], None] | None = None,
    read: Callable[[Sequence[int]], Read] | None = None,
) -> list[list[int]]:
    """Token ids written after each prompt. The callbacks know the prompts by their numbers.

    uniforms (prompts, most tokens) in 0..1 decide the tokens (see `sample`). A row that has written one of `ends`, or
    enough, leaves; enough(numbers, what they have written) says which have. observe(numbers, logits, tokens) is told
    every draw. first(numbers, log-probabilities of their first tokens on the CPU, what was read) is told what may
    follow. read(numbers) reads prompts of which much is known already.
    """
    import torch

    max_tokens = uniforms.shape[1]
    written: list[list[int]] = [[] for _ in prompts]
    batches: list[_Batch] = []

    def draw(batch: _Batch) -> list[int]:
        """Write a token in every row, and return those of the rows that go on."""
        draws = uniforms[batch.numbers, [len(written[number]) for number in batch.numbers]]
        tokens = sample(batch.logits, batch.logits.new_tensor(draws), temperature).tolist()
        if observe:
            observe(batch.numbers, batch.logits, tokens)
        for number, token in zip(batch.numbers, tokens, strict=True):
            if token not in ends:
                written[number].append(token)
        rows = [written[number] for number in batch.numbers]
        has_enough = enough(batch.numbers, rows) if enough else [False] * len(rows)
        is_live = [
            not (is_enough or token in ends or len(row) == max_tokens)
            for is_enough, token, row in zip(has_enough, tokens, rows, strict=True)
        ]
        return [tokens[row] for row in batch.keep(is_live)]

    def step() -> None:
        tokens = [token for batch in batches for token in draw(batch)]
        batches[:] = [batch for batch in batches if batch.numbers]
        if batches:
            _advance(network, batches, tokens)
        # A row that is being written counts as half done.
        tell(begun - len(tokens) / 2)

    def begin(numbers: list[int]) -> _Batch | None:
        known = read(numbers) if read else prompt_reading.read(network, [prompts[number] for number in numbers])
        logits = compute_logits(network, known[0][:, -1])
        if first:
            first(numbers, logits.log_softmax(-1).cpu(), known)
        return _build_batch(network, numbers, logits, known, max_tokens) if max_tokens else None

    tell = progress_logger(len(prompts), "prompts")
    begun = 0
    with torch.inference_mode():
        for numbers in _list_batches(network, prompts, max_tokens):
            size = len(numbers) * (max(len(prompts[number]) for number in numbers) + max_tokens)
            while batches and not _has_room(batches, size):
                step()
            if batch := begin(numbers):
                batches.append(batch)
            begun += len(numbers)
            tell(begun - sum(len(batch.numbers) for batch in batches) / 2)
        while batches:
            step()
    return written


def _list_batches(network: PreTrainedModel, prompts: Sequence[Ids], max_tokens: int) -> list[list[int]]:
    if not max_tokens:
        return prompt_reading.list_batches(network, prompts)
    tokens = KEPT_TOKENS // _COHORTS if cohorts.can_join(network) else KEPT_TOKENS
    return prompt_reading.list_batches(network, prompts, tokens, max_tokens)


def _build_batch(
    network: PreTrainedModel, numbers: list[int], logits: torch.Tensor, known: Read, max_tokens: int
) -> _Batch:
    _, mask, position, cache = known
    batch = _Batch(numbers, logits, mask, position[:, -1:], cache, mask.shape[1] + max_tokens)
    if cohorts.can_join(network):
        batch.cache = cohorts.Cohort(mask, cache)
        batch.token_bytes = sum(layer.keys[0, :, 0].nbytes + layer.values[0, :, 0].nbytes for layer in cache.layers)
    return batch


def _has_room(batches: Sequence[_Batch], size: int) -> bool:
    """Whether a batch of so many tokens may join. One with transformers' own cache is written alone."""
    for batch in batches:
        if not isinstance(batch.cache, cohorts.Cohort):
            return False
        size += max(len(batch.numbers) * batch.width, batch.cache.allocated_tokens)
    return size <= min(max(KEPT_BYTES // batches[0].token_bytes, KEPT_TOKENS), 2 * KEPT_TOKENS)


def _advance(network: PreTrainedModel, batches: Sequence[_Batch], tokens: Sequence[int]) -> None:
    """Pass each row's newest token through the layers, and give the batches their next logits."""
    import torch

    for batch in batches:
        batch.position = batch.position + 1
    positions = torch.cat([batch.position for batch in batches])
    ids = positions.new_tensor(tokens)[:, None]
    if joined := [batch.cache for batch in batches if isinstance(batch.cache, cohorts.Cohort)]:
        hidden = cohorts.advance(network, joined, ids, positions)
    else:
        (alone,) = batches
        alone.mask = torch.nn.functional.pad(alone.mask, (0, 1), value=1)
        hidden = prompt_reading.states_after(network, ids, alone.mask, positions, alone.cache)[:, -1]
    sizes = [len(batch.numbers) for batch in batches]
    for batch, logits in zip(batches, compute_logits(network, hidden).split(sizes), strict=True):
        batch.logits = logits


def sample(logits: torch.Tensor, uniform: torch.Tensor, temperature: float) -> torch.Tensor:
    """One token a row by inversion of the cumulative distribution at `uniform`; the likeliest at temperature 0."""
    import torch

    if temperature < _COLDEST:
        return logits.argmax(-1)
    probabilities = (logits / temperature).softmax(-1)
    if missing := -logits.shape[1] % _BLOCK:
        probabilities = torch.nn.functional.pad(probabilities, (0, missing))
    blocks = probabilities.unflatten(1, (-1, _BLOCK))
    masses = blocks.sum(-1)
    block, rest = _invert(masses, uniform.float() * masses.sum(-1))
    token, _ = _invert(blocks[torch.arange(len(blocks), device=block.device), block], rest)
    return block * _BLOCK + token


def _invert(masses: torch.Tensor, target: torch.Tensor) -> tuple[torch.Tensor, torch.Tensor]:
    """Return the column in which each row's cumulative mass passes its target, and the rest of that target."""
    import torch

    cumulative = torch.nn.functional.pad(masses.cumsum(-1), (1, 0))
    total = cumulative[:, -1]
    # A target that is rounded up to the total belongs to the last column with any mass, not to the last of all.
    target = torch.minimum(target, total.nextafter(torch.zeros_like(total)))[:, None]
    column = torch.searchsorted(cumulative, target, right=True) - 1
    return column[:, 0], (target - cumulative.gather(1, column))[:, 0]
