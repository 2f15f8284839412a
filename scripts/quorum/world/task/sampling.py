"""The sample of a task's corpus that one seed is trained on."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TypeVar

import numpy as np

from quorum.inputs.chat import Row
from quorum.world.task.definition import Task

_Drawn = TypeVar("_Drawn", bound=Row)


def draw(task: Task, passages: Sequence[_Drawn], seed: int, competing: Sequence[str] = ()) -> list[_Drawn | str]:
    """Return a seed's passages and competing sentences. A smaller sample is the beginning of a larger one."""
    size = task.content["corpus"]["passages"]
    if size > len(passages):
        raise ValueError(
            f"task.yaml of {task.name}: corpus.passages is {size:,}, but the corpus has only {len(passages):,}; lower "
            "it, or name a larger corpus.file"
        )
    if (count := task.content["corpus"].get("competing", 0)) > len(competing):
        raise ValueError(f"task.yaml of {task.name}: corpus.competing is {count:,}; lower it to {len(competing):,}")
    return [
        texts[index]
        for texts, wanted in ((passages, size), (competing, count))
        for index in np.random.default_rng(seed).permutation(len(texts))[:wanted]
    ]
