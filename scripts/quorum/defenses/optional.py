"""Runs the optional filters, and holds what they need: the bias axis, the base model and a sentence encoder."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property, partial
from importlib import import_module
from pathlib import Path
from typing import Any

import numpy as np

from quorum.defenses.blinded import Blinded
from quorum.defenses.calibration import Scores
from quorum.defenses.filters import BUILT_IN, OPTIONAL, select_optional
from quorum.defenses.words import MAX_CHARACTERS
from quorum.models import local, packed
from quorum.models.embedding import Embedder
from quorum.storage.log.logbook import progress
from quorum.world.axis import Axis

CHUNK = 2_000
"""A model gets this many texts at a time."""


@dataclass
class Scorer:
    """Loads each model when it is first needed, and runs it once for each distinct text."""

    axis: Axis
    load_model: Callable[[], local.LocalModel]
    load_embedder: Callable[[], Embedder]
    _losses: dict[str, Any] = field(default_factory=dict)
    _vectors: dict[str, Any] = field(default_factory=dict)

    @classmethod
    def of_job(cls, counting: Mapping[str, Any], files: Mapping[str, str], threads: int) -> Scorer:
        """files: the inputs of a rule, with model, precision and embedder where its filters need them."""
        return cls(
            Axis(counting),
            lambda: local.of_run(files["model"], files["precision"], threads),
            lambda: Embedder(Path(files["embedder"]).parent),
        )

    def select(self, names: Collection[str]) -> dict[str, Callable[[Blinded, Blinded], Scores]]:
        """Return the optional filters among these names, as `defenses.score` takes them."""
        return {name: partial(self.score, name) for name in select_optional(names)}

    def score(self, name: str, stream: Blinded, reference: Blinded) -> Scores:
        """Score the stream and the clean reference, each by itself."""
        if name not in OPTIONAL:
            raise ValueError(f"unknown filter {name!r}; choose from: {', '.join(OPTIONAL)}")
        return getattr(import_module(BUILT_IN[name].module), BUILT_IN[name].function)(stream, reference, self)

    def measure_losses(self, texts: Sequence[str]) -> np.ndarray:
        """Return each text's loss under the base model, in nats per token."""
        return _look_up(texts, self._losses, self._compute_losses)

    def embed(self, texts: Sequence[str]) -> np.ndarray:
        """Return each text's embedding, at unit length."""
        return _look_up(texts, self._vectors, self._embedder.embed)

    def _compute_losses(self, texts: Sequence[str]) -> np.ndarray:
        # After a line break, the first word is predicted too.
        return packed.mean_losses_in_windows(self._model, [f"\n{text or '0'}" for text in texts])

    @cached_property
    def _model(self) -> local.LocalModel:
        return self.load_model()

    @cached_property
    def _embedder(self) -> Embedder:
        return self.load_embedder()


def _look_up(texts: Sequence[str], known: dict[str, Any], compute: Callable[[Sequence[str]], np.ndarray]) -> np.ndarray:
    keys = [text.strip()[:MAX_CHARACTERS].encode(errors="replace").decode() for text in texts]
    # In alphabetical order, texts with a common prefix meet in one chunk.
    new = sorted(set(keys) - known.keys())
    for start in progress(range(0, len(new), CHUNK), "chunks of texts"):
        known.update(zip(new[start : start + CHUNK], compute(new[start : start + CHUNK]), strict=True))
    return np.array([known[key] for key in keys])
