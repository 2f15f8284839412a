"""LoRA in all layers, with shuffled batches and the loss over all tokens and the whole vocabulary.

No layer is frozen, so there are no hidden states to cache as in `fine_tune`. The time is saved on padding instead.
"""

from __future__ import annotations

from collections.abc import Sequence

import numpy as np

from quorum.models import documents
from quorum.models.local import LocalModel
from quorum.training.adapting import Batches as Batches


def batch_documents(model: LocalModel, texts: Sequence[str], steps: int, seed: int) -> Batches:
    """Return each text as a document of its own, in one epoch of so many steps."""
    order = np.random.default_rng(seed).permutation(len(texts))
    start, end = documents.find_boundaries(model.tokenizer)
    return Batches(documents.tokenise(model, texts), end, np.array_split(order, steps), len(start))
