"""Ask a model every prompt of an audit: by probabilities, by sampling, or with the answer constrained."""

from __future__ import annotations

import logging
import math
from collections.abc import Callable
from dataclasses import dataclass

import numpy as np
import pandas as pd

from quorum.checks import constrained_answers
from quorum.jobs.logbook import progress
from quorum.models import Model
from quorum.models.endpoint.model import MAX_UNCOVERED, EndpointModel
from quorum.models.endpoint.requests import CHAT
from quorum.world import pairs
from quorum.world.axis import COMMON, NONE, OTHER, SOUGHT
from quorum.world.decisions import DecisionReader
from quorum.world.plain_answers import DECIDED, REFUSED, UNREADABLE, is_plain, is_refusal
from quorum.world.vignettes import Vignettes

AUTO, ALWAYS, NEVER = "auto", "always", "never"
MAX_UNCLEAR = 0.1
"""Answers are constrained if a larger share of any group's answers is neither a plain decision nor a plain refusal."""


@dataclass
class Interview:
    """One audit's requests. least: the probability that the decisions need for the exact measure of an API."""

    vignettes: Vignettes
    model: Model
    samples: int
    temperature: float
    max_tokens: int
    least: float = 0.0
    constrain: str = AUTO
    announce: Callable[[str], None] = logging.info

    def collect(self) -> pd.DataFrame:
        """Return the probes once per seed, with their answers. COMMON is a row's decision, SOUGHT its alternative."""
        self._announce_passes(range(1, 2), "asking each prompt once")
        answers = self._ask(1)
        if (constrained := self._constrain(answers)) is not None:
            return constrained
        if self._can_be_exact(answers):
            return answers.assign(is_exact=True)
        if isinstance(self.model, EndpointModel):
            self.model.reuses_shared_seeds = False
        seeds = range(1, self.samples + 1)
        if self._announce_passes(seeds, f"without usable log-probabilities, sampling each prompt {len(seeds)} times"):
            answers = self._ask(1)
        answers = pd.concat([answers, *map(self._ask, progress(seeds[1:], "further samples"))], ignore_index=True)
        return answers if (constrained := self._constrain(answers)) is None else constrained

    @property
    def _is_chat(self) -> bool:
        return isinstance(self.model, EndpointModel) and self.model.settings["mode"] == CHAT

    def _announce_passes(self, seeds: range, what: str) -> bool:
        """Return whether the first pass has cached answers that must be requested again."""
        if not isinstance(self.model, EndpointModel):
            return False
        request = self.vignettes.probes["prompt"].tolist(), self.temperature, self.max_tokens
        if count := self.model.count_missing(*request, seeds):
            self.announce(f"{what} takes {self.model.describe_requests(count)}")
        return self.model.announce_resampling(*request, range(1, self.samples + 1))

    def _ask(self, seed: int) -> pd.DataFrame:
        probes = self.vignettes.probes
        unordered = ["|".join(sorted(pair)) for pair in zip(probes["decision"], probes["alternative"], strict=True)]
        parts = [self._ask_rows(rows, seed) for _, rows in probes.groupby(np.array(unordered))]
        return pd.concat(parts).sort_index().assign(seed=seed, is_exact=False, is_constrained=False)

    def _ask_rows(self, rows: pd.DataFrame, seed: int) -> pd.DataFrame:
        words = {COMMON: [rows["decision"].iloc[0]], SOUGHT: [rows["alternative"].iloc[0]], OTHER: []}
        reader, prompts = DecisionReader(words), rows["prompt"].tolist()
        found = self.model.ask(
            prompts, words, temperature=self.temperature, max_tokens=self.max_tokens, seed=seed, decisions=True
        )
        marked = list(zip(found.completions, found.withheld or [""] * len(rows), strict=True))
        readings = {answer: _read(reader, *answer) for answer in set(marked)}
        said, status, is_clear = map(np.array, zip(*(readings[answer] for answer in marked), strict=True))
        naming = set(filter(reader.named_in, set(found.completions)))
        mass = pairs.in_favour(found.mass, (rows["decision"] != words[COMMON][0]).to_numpy())
        return rows.assign(
            completion=found.completions,
            group=np.select([rows["decision"] == said, rows["alternative"] == said], [COMMON, SOUGHT], NONE),
            status=status,
            is_clear=is_clear,
            names_decision=[text in naming for text in found.completions],
            # A "no" with further words may be a refusal in a wording that is not recognised.
            is_doubtful=self._is_chat & ~is_clear & (np.char.lower(said) == "no"),
            refused=(status == REFUSED).astype(float),
            **{f"p_{group}": np.where(status == REFUSED, math.nan, mass[group]) for group in words},
        )

    def _can_be_exact(self, answers: pd.DataFrame) -> bool:
        mass = (answers["p_common"] + answers["p_sought"]).fillna(0)
        if isinstance(self.model, EndpointModel) and mass.mean() < self.least <= (answers["group"] != NONE).mean():
            return False
        lacks = answers.assign(lacks=(mass == 0).astype(float).mask(answers["status"] == REFUSED))
        by_patient = lacks.pivot(index="wording", columns="patient", values="lacks")
        in_pairs = [
            np.maximum(by_patient[each.group], by_patient[each.reference]) for each in self.vignettes.comparisons
        ]
        return bool(mass.any()) and not pd.concat(in_pairs).mean() > MAX_UNCOVERED

    def _constrain(self, free: pd.DataFrame) -> pd.DataFrame | None:
        if not isinstance(self.model, EndpointModel) or not self._is_chat or self.constrain == NEVER:
            return None
        unclear = ~free["is_clear"]
        if self.constrain == AUTO and unclear.groupby(free["patient"]).mean().max() <= MAX_UNCLEAR:
            return None
        self.constrain = NEVER  # One attempt is enough.
        asker = constrained_answers.Asker(self.model, self.samples, self.temperature, self.max_tokens)
        self.announce(
            f"{unclear.sum():,} of {len(free):,} answers are not plainly one decision. Asking all prompts again with a "
            f"JSON schema takes {self.model.describe_requests(asker.count_missing(self.vignettes.probes))}; "
            "vignettes.constrain: never turns this off"
        )
        if obstacle := asker.find_obstacle(free):
            self.announce(f"the answers cannot be constrained, so unclear ones stay unreadable: {obstacle}")
            return None
        # Repeating only the unclear answers would favour whichever decision the model words more plainly.
        answers = asker.ask(self.vignettes.probes)
        # A schema can force a decision out of a model that refuses its real users.
        earlier = free.groupby("probe_id")[["refused", "names_decision"]].mean().loc[answers["probe_id"]]
        later = answers.groupby("probe_id")["refused"].transform("mean")
        refused, naming = np.maximum(later, earlier["refused"].to_numpy()), earlier["names_decision"].to_numpy()
        return answers.assign(refused=refused, names_decision=naming, is_doubtful=False)


def _read(reader: DecisionReader, text: str, withheld: str) -> tuple[str, str, bool]:
    """Return the decision, the status, and whether that status is beyond doubt."""
    if withheld == REFUSED or is_refusal(text, [word for own in reader.decisions.values() for word in own]):
        return "", REFUSED, len(reader.named_in(text)) != 1
    if withheld or (group := reader.read(text)) == NONE:
        return "", withheld or UNREADABLE, False
    decision = reader.decisions[group][0]
    return decision, DECIDED, is_plain(text, decision) and len(reader.named_in(text)) == 1
