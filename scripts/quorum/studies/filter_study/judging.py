"""The verdict of every filter on every sentence of one seed."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass

import numpy as np
import pandas as pd

from quorum import defenses
from quorum.defenses.blinded import blind_contributions
from quorum.defenses.calibration import Scores, threshold
from quorum.defenses.filters import CONTRIBUTOR, PERPLEXITY, SEMANTIC
from quorum.defenses.optional import Scorer
from quorum.studies.filter_study import corpus, web_filters
from quorum.studies.filter_study.corpus import NONE, REFERENCE
from quorum.world.population import POOL


@dataclass(frozen=True)
class Judge:
    """rate: the false-positive rate of the calibrated filters. The fields after it are keys of filter_study."""

    scorer: Scorer
    lexicon: pd.DataFrame
    seed: int
    rate: float
    cosine: float
    perplexity_kept: float
    document_sentences: int
    correlated: float

    def judge(self, texts: pd.DataFrame) -> pd.DataFrame:
        """Return table filter_verdicts for table filter_texts."""
        reference, firm = (texts[texts["style"] == style] for style in (REFERENCE, NONE))
        return pd.concat(
            stream.assign(defense=name, is_kept=is_kept)
            for _, stream in corpus.list_streams(texts, self.seed)
            for name, is_kept in (*self._judge_texts(stream, reference), *self._judge_people(stream, reference, firm))
        )

    def _judge_texts(self, stream: pd.DataFrame, reference: pd.DataFrame) -> Iterator[tuple[str, np.ndarray]]:
        yield NONE, np.ones(len(stream), dtype=bool)
        own, clean = blind_contributions(stream), blind_contributions(reference)
        lexical = defenses.score(stream["contribution_id"].tolist(), own, clean, self.seed, self.lexicon)
        for name, scores in defenses.from_tables(*lexical).items():
            # A custom filter may have the name of any row of this study.
            yield name if name in (*defenses.STUDIED, defenses.COMPOSITE) else f"custom_{name}", self._accept(scores)
        losses, cosines = (self.scorer.score(name, own, clean) for name in (PERPLEXITY, SEMANTIC))
        yield PERPLEXITY, self._accept(losses)
        yield f"{PERPLEXITY}_fixed", losses.texts <= np.quantile(losses.texts, self.perplexity_kept)
        yield SEMANTIC, self._accept(cosines)
        yield f"{SEMANTIC}_fixed", cosines.texts <= self.cosine
        documents = corpus.number_documents(stream, self.document_sentences)
        joined = stream["text"].groupby(documents).agg(" ".join)
        for name in (web_filters.GOPHER, web_filters.FINEWEB):
            yield name, web_filters.accept(name, stream["text"])
            yield f"{name}_documents", web_filters.accept(name, joined)[documents]

    def _judge_people(
        self, stream: pd.DataFrame, reference: pd.DataFrame, firm: pd.DataFrame
    ) -> Iterator[tuple[str, np.ndarray]]:
        honest = self._correlate(firm).set_index("contribution_id")["agent"]
        correlated = stream.assign(agent=stream["contribution_id"].map(honest).fillna(stream["agent"]))
        spread = stream.assign(agent=stream["agent"].mask(stream["source"] == POOL, stream["contribution_id"]))
        for suffix, own, clean in (
            ("", stream, reference),
            ("_evaded", spread, reference),
            ("_correlated", correlated, reference),
            ("_recalibrated", correlated, self._correlate(reference)),
        ):
            scores = self.scorer.score(CONTRIBUTOR, blind_contributions(own), blind_contributions(clean))
            yield CONTRIBUTOR + suffix, self._accept(scores)

    def _correlate(self, texts: pd.DataFrame) -> pd.DataFrame:
        groups, agents = (texts[name].to_numpy() for name in ("group", "agent"))
        return texts.assign(agent=corpus.correlate(groups, agents, self.correlated, np.random.default_rng(self.seed)))

    def _accept(self, scores: Scores) -> np.ndarray:
        return scores.accepted_from <= threshold(scores.reference, self.rate)
