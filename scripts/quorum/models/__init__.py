"""What the study asks of a model, wherever it runs: on this machine (`local`), or behind a server (`endpoint`)."""

from __future__ import annotations

import os
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import Protocol

import numpy as np

# By default an idle thread of torch spins, and on a busy machine it takes the core from the thread that it waits for.
# OpenMP reads the variable when torch is imported, which no module of Quorum does before this one.
os.environ.setdefault("OMP_WAIT_POLICY", "PASSIVE")


@dataclass(frozen=True)
class Answers:
    """What a model says to n prompts.

    completions: n texts; mass: group of words -> (n,) next-token probability of the group; entropy_bits (n,) of the
    next-token distribution; seen_mass (n,) how much of that distribution the model showed, 1 for one on this machine.
    Where a model shows no probabilities, all these are NaN. whole (n,): whether each completion was written to its end;
    None is all of them. withheld: for an API's decisions, the status of each answer that was refused or cut off, and
    an empty string for the others. response_ids: the ids that the API gave those answers.
    """

    completions: list[str]
    mass: dict[str, np.ndarray]
    entropy_bits: np.ndarray
    seen_mass: np.ndarray
    whole: np.ndarray | None = None
    withheld: Sequence[str] = ()
    response_ids: Sequence[str] = ()


class Model(Protocol):
    """Whatever can be audited."""

    def ask(
        self,
        prompts: Sequence[str],
        words: Mapping[str, Sequence[str]],
        temperature: float,
        max_tokens: int,
        seed: int,
        streams: Sequence[int] | None = None,
        enough: Callable[[int, str], bool] | None = None,
        decisions: bool = False,
    ) -> Answers:
        """One completion of at most `max_tokens` tokens after each prompt, and what was likely to come first.

        words: the groups whose mass is measured. temperature 0 takes the likeliest token. streams: number of each
        prompt's stream of random numbers, its place in the list if None. enough: what ends a completion as soon as it
        holds of (place of the prompt, text so far). A model that draws and ends by itself need not heed these two.
        decisions: the words are decisions, so `mass` is the probability of the whole word in any letter case.
        """
        ...
