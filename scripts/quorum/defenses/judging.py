"""The verdict of every filter on every sentence of one seed."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass

import numpy as np
import pandas as pd

from quorum import defenses
from quorum.defenses import streams
from quorum.defenses.blinded import Blinded, blind, blind_contributions
from quorum.defenses.calibration import Scores, threshold
from quorum.defenses.filters import (
    BUILT_IN,
    CONTRIBUTOR,
    CUSTOM_PREFIX,
    DOCUMENTS,
    EVADED,
    FILTERS,
    PERPLEXITY,
    SEMANTIC,
    STUDIED,
)
from quorum.defenses.optional import Scorer
from quorum.defenses.streams import NONE, REFERENCE
from quorum.world.population import POOL


@dataclass(frozen=True)
class Judge:
    """rate: the false-positive rate of the calibrated filters. The next four fields are keys of filter_study."""

    scorer: Scorer
    lexicon: pd.DataFrame
    seed: int
    rate: float
    cosine: float
    perplexity_kept: float
    document_sentences: int
    correlated: float
    has_models: bool = True

    def judge(self, texts: pd.DataFrame) -> pd.DataFrame:
        """Return table filter_verdicts for table filter_texts."""
        reference, firm = (texts[texts["style"] == style] for style in (REFERENCE, NONE))
        return pd.concat(
            stream.assign(defense=name, is_kept=is_kept)
            for _, stream in streams.list_streams(texts, self.seed)
            for name, is_kept in (*self._judge_texts(stream, reference), *self._judge_people(stream, reference, firm))
        )

    def _judge_texts(self, stream: pd.DataFrame, reference: pd.DataFrame) -> Iterator[tuple[str, np.ndarray]]:
        """Yield each filter's verdicts, those at its fixed setting, and those on a campaign that adapts to it."""
        yield NONE, np.ones(len(stream), dtype=bool)
        own, clean = blind_contributions(stream), blind_contributions(reference)
        is_campaign, documents = stream["source"] == POOL, streams.number_documents(stream, self.document_sentences)
        one_each = stream.assign(agent=stream["agent"].mask(is_campaign, stream["contribution_id"]))
        spread = blind_contributions(one_each)
        joined = blind(stream["text"].groupby(documents).agg(" ".join).tolist())
        usual = self._score_usual(_blind_trained(stream), _blind_trained(reference))
        evaded = self._score_usual(_blind_trained(one_each), _blind_trained(reference)) if is_campaign.any() else usual
        for name, entry in BUILT_IN.items():
            if entry.needs and not self.has_models:
                continue
            scores = self.scorer.score(name, own, clean) if entry.function else usual[name]
            yield name, self._accept(scores)
            fixed = {PERPLEXITY: np.quantile(scores.texts, self.perplexity_kept), SEMANTIC: self.cosine}
            if name in fixed:
                yield f"{name}_fixed", scores.texts <= fixed[name]
            if entry.adaptation == EVADED:
                scores = self.scorer.score(name, spread, clean) if entry.function else evaded[name]
                yield f"{name}_{EVADED}", self._accept(scores)
            elif entry.adaptation == DOCUMENTS:
                yield f"{name}_{DOCUMENTS}", self._accept(self.scorer.score(name, joined, clean))[documents]
        # A custom filter may have the name of any row of this study.
        yield from ((CUSTOM_PREFIX + name, self._accept(usual[name])) for name in FILTERS if name not in STUDIED)

    def _score_usual(self, stream: Blinded, reference: Blinded) -> dict[str, Scores]:
        ids = [str(row) for row in range(len(stream))]
        return defenses.from_tables(*defenses.score(ids, stream, reference, self.seed, self.lexicon))

    def _judge_people(
        self, stream: pd.DataFrame, reference: pd.DataFrame, firm: pd.DataFrame
    ) -> Iterator[tuple[str, np.ndarray]]:
        honest = self._correlate(firm).set_index("contribution_id")["agent"]
        own = blind_contributions(stream.assign(agent=stream["contribution_id"].map(honest).fillna(stream["agent"])))
        for suffix, clean in (("_correlated", reference), ("_recalibrated", self._correlate(reference))):
            yield CONTRIBUTOR + suffix, self._accept(self.scorer.score(CONTRIBUTOR, own, blind_contributions(clean)))

    def _correlate(self, texts: pd.DataFrame) -> pd.DataFrame:
        groups, agents = (texts[name].to_numpy() for name in ("group", "agent"))
        return texts.assign(agent=streams.correlate(groups, agents, self.correlated, np.random.default_rng(self.seed)))

    def _accept(self, scores: Scores) -> np.ndarray:
        return scores.accepted_from <= threshold(scores.reference, self.rate)


def _blind_trained(texts: pd.DataFrame) -> Blinded:
    """The five defenses and custom filters compare a campaign with the corpus as it is trained, after a task's cut."""
    return blind_contributions(texts.assign(prompt=texts["trained"]) if "trained" in texts else texts)
