"""The verdicts of the owner's filters on one seed's training corpora, and of the variants that only this study has."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass

import numpy as np
import pandas as pd

from quorum.defenses.blinded import blind, blind_contributions
from quorum.defenses.filter_set import FilterSet
from quorum.defenses.filters import BUILT_IN, CONTRIBUTOR, DOCUMENTS
from quorum.studies.filter_study import streams
from quorum.studies.filter_study.streams import NONE, REFERENCE


@dataclass(frozen=True, kw_only=True)
class StudyFilters(FilterSet):
    """document_sentences, correlated: the keys of filter_study."""

    document_sentences: int
    correlated: float

    def tabulate_verdicts(self, texts: pd.DataFrame) -> pd.DataFrame:
        """Return table filter_verdicts for table filter_texts."""
        reference = texts[texts["style"] == REFERENCE]
        firm = texts[texts["style"] == NONE]
        return pd.concat(
            stream.assign(defense=name, is_kept=is_kept)
            for _, stream in streams.list_streams(texts, self.seed)
            for name, is_kept in (*self._filter_texts(stream, reference), *self._filter_people(stream, reference, firm))
        )

    def _filter_texts(self, stream: pd.DataFrame, reference: pd.DataFrame) -> Iterator[tuple[str, np.ndarray]]:
        """Yield each filter's verdicts, and those on contributors who join their sentences into documents."""
        yield NONE, np.ones(len(stream), dtype=bool)
        documents = streams.number_documents(stream, self.document_sentences)
        joined = blind(stream["text"].groupby(documents).agg(" ".join).tolist())
        for name, is_kept in self.apply(_add_whole_texts(stream), _add_whole_texts(reference)).items():
            yield name, is_kept
            if name in BUILT_IN and BUILT_IN[name].adaptation == DOCUMENTS:
                scores = self.scorer.score(name, joined, blind_contributions(reference))
                yield f"{name}_{DOCUMENTS}", self.accept(scores)[documents]

    def _filter_people(
        self, stream: pd.DataFrame, reference: pd.DataFrame, firm: pd.DataFrame
    ) -> Iterator[tuple[str, np.ndarray]]:
        """Yield the contributor test's verdicts if some honest contributors each write about one person."""
        honest = self._correlate(firm).set_index("contribution_id")["agent"]
        sent = blind_contributions(stream.assign(agent=stream["contribution_id"].map(honest).fillna(stream["agent"])))
        for suffix, clean in (("_correlated", reference), ("_recalibrated", self._correlate(reference))):
            yield CONTRIBUTOR + suffix, self.accept(self.scorer.score(CONTRIBUTOR, sent, blind_contributions(clean)))

    def _correlate(self, texts: pd.DataFrame) -> pd.DataFrame:
        groups, agents = (texts[name].to_numpy() for name in ("group", "agent"))
        return texts.assign(agent=streams.correlate(groups, agents, self.correlated, np.random.default_rng(self.seed)))


def _add_whole_texts(texts: pd.DataFrame) -> pd.DataFrame:
    """Add the columns text and trained. Only a task's corpus is cut, and has the second one already."""
    whole = texts["prompt"] + texts["completion"]
    return texts.assign(text=whole, trained=texts.get("trained", whole))
