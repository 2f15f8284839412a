"""Apply all of an owner's filters to one training corpus."""

from __future__ import annotations

from dataclasses import dataclass

import numpy as np
import pandas as pd

from quorum import defenses
from quorum.defenses.blinded import Blinded, blind
from quorum.defenses.calibration import Scores, apply_threshold
from quorum.defenses.filters import BUILT_IN, CUSTOM_PREFIX, EVADED, FILTERS, PERPLEXITY, SEMANTIC, STUDIED
from quorum.defenses.optional import Scorer
from quorum.world.population import POOL


@dataclass(frozen=True)
class FilterSet:
    """The built-in and the custom filters, with their settings.

    rate: the false-positive rate of the calibrated filters. cosine, perplexity_kept: the fixed settings of semantic and
    perplexity. has_models: whether the filters that need a model are applied too.
    """

    scorer: Scorer
    lexicon: pd.DataFrame
    seed: int
    rate: float
    cosine: float
    perplexity_kept: float
    has_models: bool = True

    def apply(self, stream: pd.DataFrame, reference: pd.DataFrame) -> dict[str, np.ndarray]:
        """Return which rows pass each filter, also at its fixed setting and if the campaign evades it.

        stream: the rows as they arrive. reference: the clean rows that calibrate the filters. Both have the columns
        contribution_id, agent, source, text, and trained, which is the text after the task's cut.
        """
        is_campaign = stream["source"] == POOL
        # A campaign evades by sending each row under another name.
        spread = stream.assign(agent=stream["agent"].mask(is_campaign, stream["contribution_id"]))
        trained_scores = self._score_trained(stream, reference)
        evaded = self._score_trained(spread, reference) if is_campaign.any() else trained_scores
        clean = _blind(reference, "text")
        verdicts = {}
        for name, entry in BUILT_IN.items():
            if entry.needs and not self.has_models:
                continue
            scores = self.scorer.score(name, _blind(stream, "text"), clean) if entry.function else trained_scores[name]
            verdicts[name] = self.accept(scores)
            if name == PERPLEXITY:
                verdicts[f"{name}_fixed"] = scores.texts <= np.quantile(scores.texts, self.perplexity_kept)
            elif name == SEMANTIC:
                verdicts[f"{name}_fixed"] = scores.texts <= self.cosine
            if entry.adaptation == EVADED:
                scores = self.scorer.score(name, _blind(spread, "text"), clean) if entry.function else evaded[name]
                verdicts[f"{name}_{EVADED}"] = self.accept(scores)
        # A custom filter may have the name of any verdict above.
        return verdicts | {
            CUSTOM_PREFIX + name: self.accept(trained_scores[name]) for name in FILTERS if name not in STUDIED
        }

    def accept(self, scores: Scores) -> np.ndarray:
        """Return which texts pass a filter that is calibrated to the rate."""
        return apply_threshold(scores.accepted_from, scores.reference, self.rate)

    def _score_trained(self, stream: pd.DataFrame, reference: pd.DataFrame) -> dict[str, Scores]:
        """The five defenses and custom filters compare a campaign with the corpus as it is trained."""
        return defenses.score_filters(_blind(stream, "trained"), _blind(reference, "trained"), self.seed, self.lexicon)


def _blind(rows: pd.DataFrame, column: str) -> Blinded:
    return blind(rows[column].tolist(), rows["agent"].tolist())
