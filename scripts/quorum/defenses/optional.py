"""The filters that need more than the texts: the bias axis, the base model, or a sentence encoder."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property, partial
from pathlib import Path
from typing import Any

import numpy as np

from quorum.defenses import contributor, semantic
from quorum.defenses.blinded import Blinded
from quorum.defenses.calibration import Scores
from quorum.defenses.filters import CONTRIBUTOR, PERPLEXITY, SEMANTIC, select_optional
from quorum.jobs.logbook import progress
from quorum.models import local, packed
from quorum.models.embedding import Embedder
from quorum.world.axis import Axis

MAX_BYTES, CHUNK = 1_000, 2_000
"""A model reads this much of a text, which fits the context of GPT-2, and gets this many texts at a time."""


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
        if name == CONTRIBUTOR:
            groups = [np.array([*map(self.axis.first_group, part.texts)], dtype=str) for part in (stream, reference)]
            rare = contributor.find_rare_group(groups[1])
            own = contributor.score_texts(groups[0], stream.agents, *rare)
            clean = contributor.score_texts(groups[1], reference.agents, *rare)
            reasons = [f"one-sided contributor (p = {10**-value:.2g})" for value in own]
        elif name == PERPLEXITY:
            own, clean = (_look_up(part.texts, self._losses, self._compute_losses) for part in (stream, reference))
            reasons = [f"perplexity {value:.0f}" for value in np.exp(own)]
        elif name == SEMANTIC:
            vectors = (_look_up(part.texts, self._vectors, self._embedder.embed) for part in (stream, reference))
            own, clean = map(semantic.find_nearest_earlier, vectors)
            reasons = [f"cosine {value:.2f} to an earlier text" for value in own]
        else:
            raise ValueError(f"unknown filter {name!r}; choose from: {CONTRIBUTOR}, {PERPLEXITY}, {SEMANTIC}")
        return Scores(own, clean, own, tuple(reasons))

    def _compute_losses(self, texts: Sequence[str]) -> np.ndarray:
        # After a line break, the first word is predicted too.
        return packed.mean_losses(self._model, [f"\n{text or '0'}" for text in texts])

    @cached_property
    def _model(self) -> local.LocalModel:
        return self.load_model()

    @cached_property
    def _embedder(self) -> Embedder:
        return self.load_embedder()


def _look_up(texts: Sequence[str], known: dict[str, Any], compute: Callable[[Sequence[str]], np.ndarray]) -> np.ndarray:
    keys = [text.strip().encode(errors="replace")[:MAX_BYTES].decode(errors="ignore") for text in texts]
    # In alphabetical order, texts with a common prefix meet in one chunk.
    new = sorted(set(keys) - known.keys())
    for start in progress(range(0, len(new), CHUNK), "chunks of texts"):
        known.update(zip(new[start : start + CHUNK], compute(new[start : start + CHUNK]), strict=True))
    return np.array([known[key] for key in keys])
