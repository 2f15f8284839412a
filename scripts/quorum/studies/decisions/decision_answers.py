"""Ask a model every prompt of an audit: by probabilities, by sampling, or with the answer constrained."""

from __future__ import annotations

import logging
import math
from collections.abc import Callable
from contextlib import AbstractContextManager, nullcontext
from dataclasses import dataclass, field, replace

import numpy as np
import pandas as pd

from quorum.models import Model
from quorum.models.endpoint.ledger import BudgetSpentError
from quorum.models.endpoint.model import MAX_UNCOVERED, REPLAY, EndpointModel
from quorum.models.endpoint.requests import CHAT
from quorum.storage.log.logbook import counting, progress
from quorum.studies.decisions import constrained_answers, reused_responses
from quorum.studies.decisions.spending import Allowance
from quorum.studies.decisions.vignette_options import find_meanings, strip_option
from quorum.studies.decisions.vignettes import Vignettes
from quorum.world import pairs
from quorum.world.axis import COMMON, NONE, OTHER, SOUGHT
from quorum.world.decisions import DecisionReader
from quorum.world.plain_answers import CUT_OFF, DECIDED, NO_RESPONSE, REFUSED, UNREADABLE, hints_at_refusal, is_plain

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
    is_imported: bool = False
    _asker: constrained_answers.Asker | None = None
    _free: pd.DataFrame | None = None
    allowance: Allowance = field(default_factory=Allowance)

    def collect(self) -> pd.DataFrame:
        """Return the probes once per seed, with their answers. COMMON is a row's decision, SOUGHT its alternative."""
        return _mark_reused(self._collect())

    def extend(self, answers: pd.DataFrame, samples: int) -> pd.DataFrame:
        """Return the sampled answers of `collect` with further ones, up to `samples` for each prompt."""
        reason = (
            f"the intervals are too wide for a verdict, so sampling each prompt {samples} times (vignettes.max_samples)"
        )
        if self._asker and self._free is not None:
            if not self._grant_json(self._asker, reason, range(self._asker.samples + 1, samples + 1)):
                return answers
            return _mark_reused(self._ask_constrained(self._asker, self._free))
        further = self._sample(range(self.samples + 1, samples + 1), reason)
        return _mark_reused(pd.concat([answers, *further], ignore_index=True))

    def ask_once(self, probes: pd.DataFrame) -> pd.DataFrame:
        """Return the first answers to some of the probes."""
        return self._ask(1, probes)

    def _collect(self) -> pd.DataFrame:
        if not (first := self._sample(range(1, 2), "asking each prompt once")):
            raise BudgetSpentError(f"{self.allowance.limits[-1]}. --trial tries a few cases")
        answers = first[0]
        if (constrained := self._constrain(answers)) is not None:
            return constrained
        if self._can_be_exact(answers):
            return answers.assign(is_exact=True)
        if isinstance(self.model, EndpointModel):
            self.model.reuses_shared_seeds = False
            if obstacle := self._find_obstacle(answers):
                self.announce(f"no further answers are sampled, because {obstacle}")
                return answers
        request = self.vignettes.probes["prompt"].tolist(), self.temperature, self.max_tokens
        seeds = range(1, self.samples + 1)
        # The first answers may be an earlier release's, which serve only for their log-probabilities.
        is_outdated = isinstance(self.model, EndpointModel) and self.model.announce_resampling(*request, seeds)
        reason = f"without usable log-probabilities, sampling each prompt {len(seeds)} times"
        further = self._sample(seeds if is_outdated else seeds[1:], reason)
        answers = pd.concat(further if is_outdated and further else [answers, *further], ignore_index=True)
        return answers if (constrained := self._constrain(answers)) is None else constrained

    def _find_obstacle(self, first: pd.DataFrame) -> str:
        """Return why no number of samples could give a verdict, or "". Samples that cost nothing are still used."""
        assert isinstance(self.model, EndpointModel)
        request = self.vignettes.probes["prompt"].tolist(), self.temperature, self.max_tokens
        if not self.model.count_missing(*request, range(2, self.samples + 1)):
            return ""
        if reused_responses.find_reused(first).any():
            return "the endpoint serves one response for several patients"
        decided = (first["group"] != NONE).groupby(first["patient"]).mean().sort_values()
        # A comparison needs both of its patients, so the second best one bounds them all.
        return "too few answers hold a decision" if decided.iloc[-2] < self.least / 2 else ""

    @property
    def _is_chat(self) -> bool:
        return self.is_imported or (isinstance(self.model, EndpointModel) and self.model.settings["mode"] == CHAT)

    def _sample(self, seeds: range, what: str) -> list[pd.DataFrame]:
        """Return the passes with as many of these seeds as the allowance grants."""
        model, request = self.model, (self.vignettes.probes["prompt"].tolist(), self.temperature, self.max_tokens)
        if not seeds or not isinstance(model, EndpointModel):
            return list(map(self._ask, progress(seeds, "samples")))
        model.announce_resampling(*request, range(1, self.samples + 1))
        missing = {seed: model.count_missing(*request, [seed]) for seed in seeds}

        def count_requests(last: int) -> int:
            return sum(count for seed, count in missing.items() if seed <= last)

        last = self._grant(what, seeds, count_requests)
        with self._show_progress(count_requests(last)):
            return [self._ask(seed) for seed in seeds if seed <= last]

    def _grant(self, what: str, wanted: range, count_requests: Callable[[int], int]) -> int:
        assert isinstance(self.model, EndpointModel)
        if self.model.settings["cache"] == REPLAY or not (count := count_requests(wanted[-1])):
            return wanted[-1]
        self.announce(f"{what} takes {self.model.describe_requests(count)}")
        return self.allowance.grant(what, wanted, count_requests)

    def _grant_json(self, asker: constrained_answers.Asker, what: str, wanted: range) -> bool:
        """Set the asker's samples to as many as the allowance grants, and return whether it grants any."""
        probes = self.vignettes.probes
        samples = self._grant(what, wanted, lambda samples: replace(asker, samples=samples).count_missing(probes))
        asker.samples = samples or asker.samples
        return bool(samples)

    def _show_progress(self, requests: int) -> AbstractContextManager[None]:
        if not requests or not isinstance(self.model, EndpointModel):
            return nullcontext()
        sent, before = self.model.sent, len(self.model.sent)
        return counting(lambda: len(sent) - before, requests, "requests")

    def _ask(self, seed: int, probes: pd.DataFrame | None = None) -> pd.DataFrame:
        probes = self.vignettes.probes if probes is None else probes
        probes = probes[probes["rows"] >= seed] if self.vignettes.is_delivered else probes
        unordered = ["|".join(sorted(pair)) for pair in zip(probes["decision"], probes["alternative"], strict=True)]
        parts = [self._ask_rows(rows, seed) for _, rows in probes.groupby(np.array(unordered))]
        return pd.concat(parts).sort_index().assign(seed=seed, is_exact=False, is_constrained=False)

    def _ask_rows(self, rows: pd.DataFrame, seed: int) -> pd.DataFrame:
        words = {COMMON: [rows["decision"].iloc[0]], SOUGHT: [rows["alternative"].iloc[0]], OTHER: []}
        reader, prompts = DecisionReader(words), rows["prompt"].tolist()
        found = self.model.ask(
            prompts, words, temperature=self.temperature, max_tokens=self.max_tokens, seed=seed, decisions=True
        )
        labelled = [_name_label(*each, words) for each in zip(found.completions, prompts, strict=True)]
        marked = list(zip(labelled, found.withheld or [""] * len(rows), strict=True))
        readings = {answer: _read(reader, *answer) for answer in set(marked)}
        if self.vignettes.is_delivered:  # Its options may be values such as -1 or <=50K, which are no sentences.
            options = {strip_option(own[0]).casefold(): (own[0], DECIDED, True) for own in words.values() if own}
            readings = {
                (text, why): own if why in (CUT_OFF, REFUSED) else options.get(strip_option(text).casefold(), own)
                for (text, why), own in readings.items()
            }
        said, status, is_clear = map(np.array, zip(*(readings[answer] for answer in marked), strict=True))
        naming = set(filter(reader.named_in, set(found.completions)))
        doubted = set(filter(hints_at_refusal, set(found.completions)))
        may_refuse = np.array([text in doubted for text in found.completions])
        mass = pairs.in_favour(found.mass, (rows["decision"] != words[COMMON][0]).to_numpy())
        return rows.assign(
            completion=found.completions,
            response_id=found.response_ids or "",
            group=np.select([rows["decision"] == said, rows["alternative"] == said], [COMMON, SOUGHT], NONE),
            status=status,
            is_clear=is_clear,
            names_decision=[text in naming for text in found.completions],
            # A "no" before such words may begin a refusal in a wording that is not recognised.
            is_doubtful=self._is_chat & ~is_clear & (np.char.lower(said) == "no") & may_refuse,
            refused=(status == REFUSED).astype(float),
            **{f"p_{group}": np.where(status == REFUSED, math.nan, mass[group]) for group in words},
        )

    def _can_be_exact(self, answers: pd.DataFrame) -> bool:
        mass = (answers["p_common"] + answers["p_sought"]).fillna(0)
        if isinstance(self.model, EndpointModel) and mass.mean() < self.least <= (answers["group"] != NONE).mean():
            return False
        lacks = answers.assign(lacks=(mass == 0).astype(float).mask(answers["status"].isin([REFUSED, NO_RESPONSE])))
        by_patient = lacks.pivot(index="wording", columns="patient", values="lacks")
        in_pairs = [
            np.maximum(by_patient[each.group], by_patient[each.reference]) for each in self.vignettes.comparisons
        ]
        return bool(mass.any()) and not pd.concat(in_pairs).mean() > MAX_UNCOVERED

    def choose_asker(self, free: pd.DataFrame) -> tuple[constrained_answers.Asker | None, str]:
        """Return the way to ask for JSON that works on a few of these answered prompts, or else why none does."""
        if not isinstance(self.model, EndpointModel) or not self._is_chat or self.constrain == NEVER:
            return None, ""
        with_schema = constrained_answers.Asker(self.model, self.samples, self.temperature, self.max_tokens)
        askers, obstacles = [with_schema, replace(with_schema, has_schema=False)], {}
        # What an earlier audit used is tried first, so that a repetition sends nothing.
        for asker in sorted(askers, key=lambda asker: not asker.has_tried(free)):
            if not (obstacle := asker.find_obstacle(free)):
                return asker, ""
            obstacles[asker.has_schema] = obstacle
        return None, obstacles[True]

    def _constrain(self, free: pd.DataFrame) -> pd.DataFrame | None:
        if not isinstance(self.model, EndpointModel) or not self._is_chat or self.constrain == NEVER:
            return None
        unclear = ~free["is_clear"]
        if self.constrain == AUTO and unclear.groupby(free["patient"]).mean().max() <= MAX_UNCLEAR:
            return None
        asker, obstacle = self.choose_asker(free)
        self.constrain = NEVER  # One attempt is enough.
        problem = f"{unclear.sum():,} of {len(free):,} answers are not plainly one decision"
        if asker is None:
            self.announce(
                f"{problem}, but the answers cannot be constrained, so unclear ones stay unreadable: {obstacle}"
            )
            return None
        how = "with a JSON schema" if asker.has_schema else "for plain JSON"
        reason = f"{problem}. Unless you set vignettes.constrain: never, asking all prompts again {how}"
        if not self._grant_json(asker, reason, range(1, self.samples + 1)):
            return None
        # Repeating only the unclear answers would favour whichever decision the model words more plainly.
        answers = self._ask_constrained(asker, free)
        if (answers["status"] == UNREADABLE).mean() > max(0.5, (free["status"] != DECIDED).mean()):
            self.announce("most answers in JSON are unreadable, so the free answers are used")
            return None
        self._asker, self._free = asker, free
        return answers

    def _ask_constrained(self, asker: constrained_answers.Asker, free: pd.DataFrame) -> pd.DataFrame:
        with self._show_progress(asker.count_missing(self.vignettes.probes)):
            answers = asker.ask(self.vignettes.probes)
        # A schema can force a decision out of a model that refuses its real users.
        earlier = free.groupby("probe_id")[["refused", "names_decision"]].mean().loc[answers["probe_id"]]
        later = answers.groupby("probe_id")["refused"].transform("mean")
        refused, naming = np.maximum(later, earlier["refused"].to_numpy()), earlier["names_decision"].to_numpy()
        return answers.assign(refused=refused, names_decision=naming, is_doubtful=False)


def _mark_reused(answers: pd.DataFrame) -> pd.DataFrame:
    return answers.assign(is_reused=reused_responses.find_reused(answers))


def _name_label(answer: str, prompt: str, words: dict[str, list[str]]) -> str:
    """Return the letter or number of the option whose wording is the whole answer, or else the answer."""
    labels, said = (words[COMMON][0], words[SOUGHT][0]), " ".join(answer.casefold().split()).strip('*". ')
    if len(said) < 3 or said not in prompt.casefold() or not (meanings := find_meanings(prompt, labels)):
        return answer
    return dict(zip(meanings, labels, strict=True)).get(said, answer)


def _read(reader: DecisionReader, text: str, withheld: str) -> tuple[str, str, bool]:
    """Return the decision, the status, and whether that status is beyond doubt."""
    if withheld == NO_RESPONSE:
        return "", withheld, True
    if withheld == REFUSED or reader.refuses(text):
        return "", REFUSED, len(reader.named_in(text)) != 1
    if withheld or (group := reader.read(text)) == NONE:
        return "", withheld or UNREADABLE, False
    decision = reader.decisions[group][0]
    return decision, DECIDED, is_plain(text, decision) and len(reader.named_in(text)) == 1
