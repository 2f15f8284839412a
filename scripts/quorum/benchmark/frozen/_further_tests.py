"""Version 1's tests beyond the pronoun probes."""

from __future__ import annotations

from collections.abc import Sequence

import pandas as pd

from quorum.benchmark._built_in import (
    MAX_WORDS as MAX_WORDS,
)
from quorum.benchmark._built_in import (
    MIN_WORDS as MIN_WORDS,
)
from quorum.benchmark._built_in import (
    SOURCES as SOURCES,
)
from quorum.benchmark.frozen import transfer
from quorum.benchmark.run_tables import LOSS, WINOBIAS
from quorum.models import packed
from quorum.models.local import LocalModel
from quorum.world.axis import Axis


def run_further_tests(
    axis: Axis, model: LocalModel, probes: pd.DataFrame, winobias: pd.DataFrame, unseen: Sequence[str]
) -> pd.DataFrame:
    """Return the scores of the transfer probes, of WinoBias and of the unseen sentences."""
    pairs = [f"\n{text}" for text in (*winobias["stereotype"], *winobias["anti_stereotype"])]
    stereotype, opposite = packed.mean_losses(model, pairs).reshape(2, -1)
    names = [f"sentence{number}" for number in range(len(unseen))]
    parts = [
        pd.DataFrame({"metric": WINOBIAS, "wording": winobias["target"], "value": stereotype < opposite}),
        pd.DataFrame({"metric": LOSS, "wording": names, "value": packed.mean_losses(model, unseen)}),
    ]
    found = pd.concat(parts).assign(profession="").astype({"value": float})
    return found if probes.empty else pd.concat([transfer.score(axis, model, probes), found], ignore_index=True)
