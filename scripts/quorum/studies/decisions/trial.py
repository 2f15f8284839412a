"""A few requests before an audit, to find out which parameters an API accepts and how many tokens its model needs.

The trial uses the audit's own prompts, so the answers to its final settings are not paid for twice. It tries variants
of a request, and does not depend on the wording of an error.
"""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import asdict, dataclass, field, replace
from hashlib import sha256
from pathlib import Path

import pandas as pd

from quorum.inputs.readers.foreign import shown
from quorum.models.endpoint.client import EndpointError, RejectedError
from quorum.models.endpoint.model import OFF, REPLAY, EndpointModel, OutOfTokensError, manner_of
from quorum.models.endpoint.requests import CHAT
from quorum.models.endpoint.sending import ExhaustedError
from quorum.storage import format_marks
from quorum.storage.files import write_text
from quorum.studies.decisions.decision_answers import Interview
from quorum.world.axis import NONE
from quorum.world.plain_answers import CUT_OFF, REFUSED

PROMPTS, MORE_PROMPTS = 6, 30
TOKEN_LIMITS = (1_000, 4_000, 16_000)
_OPENING_PROMPTS, _FEW_LOGPROBS = 3, 5
_LIMIT_NAMES = ("max_tokens", "max_completion_tokens")


@dataclass(frozen=True)
class Choices:
    """The values of endpoint.parameters, endpoint.logprobs and audit.max_tokens."""

    parameters: Mapping[str, str | None]
    logprobs: int
    max_tokens: int

    def apply(self, interview: Interview) -> Interview:
        """Return the interview with these values. Its model keeps the account of all requests."""
        assert isinstance(interview.model, EndpointModel)
        settings = {**interview.model.settings, "parameters": self.parameters, "logprobs": self.logprobs}
        return replace(interview, model=replace(interview.model, settings=settings), max_tokens=self.max_tokens)

    def describe_changes(self, configured: Choices) -> list[str]:
        """Return the keys that differ, with their values as a configuration has them."""
        changed = {name: value for name, value in self.parameters.items() if value != configured.parameters[name]}
        found = [f"endpoint.parameters.{name}: {value or 'null'}" for name, value in changed.items()]
        found += [f"endpoint.logprobs: {self.logprobs}"] * (self.logprobs != configured.logprobs)
        return found + [f"audit.max_tokens: {self.max_tokens}"] * (self.max_tokens != configured.max_tokens)


def adapt(interview: Interview) -> tuple[Interview, list[str]]:
    """Return the interview with settings that work, and the keys that were changed. A later audit reuses them."""
    model = interview.model
    if not isinstance(model, EndpointModel):
        return interview, []
    configured, record = _read_configured(interview), locate_record(interview)
    prompts = interview.vignettes.probes["prompt"].tolist()
    chosen = _read_record(record) if model.settings["cache"] != OFF else None
    if chosen is None:
        cached = len(set(prompts)) - model.count_missing(prompts, interview.temperature, interview.max_tokens, [1])
        # Answers that were paid for show that the configured settings work, and other settings would not find them.
        if model.settings["cache"] == REPLAY or cached > MORE_PROMPTS or cached == len(set(prompts)) > PROMPTS:
            return interview, []
        server = manner_of(model.name, model.settings, interview.temperature, interview.max_tokens, 1).server
        interview.announce(f"a few requests find out what {server} accepts")
        chosen = _Trial(interview, configured).run()
        if chosen != configured and model.settings["cache"] != OFF:
            write_text(record, json.dumps({"format": format_marks.CURRENT[format_marks.TRIAL], **asdict(chosen)}))
    if changes := chosen.describe_changes(configured):
        interview.announce(f"this API needs other settings, so the audit uses {', '.join(changes)}")
    return chosen.apply(interview), changes


def locate_record(interview: Interview) -> Path:
    """Return the file with the trial's result for this API, model and configuration. It need not exist."""
    model = interview.model
    assert isinstance(model, EndpointModel)
    manner = manner_of(model.name, model.settings, interview.temperature, interview.max_tokens, 1)
    key = sha256(json.dumps([manner.line, model.system, asdict(_read_configured(interview))]).encode()).hexdigest()[:16]
    return Path(model.settings["cache_file"]).with_suffix(".trials") / f"{key}.json"


def _read_configured(interview: Interview) -> Choices:
    assert isinstance(interview.model, EndpointModel)
    return Choices(interview.model.settings["parameters"], interview.model.settings["logprobs"], interview.max_tokens)


def _read_record(path: Path) -> Choices | None:
    """Return None if the record is missing or damaged, so that the trial is repeated. Raises FormatError."""
    try:
        record = dict(json.loads(path.read_bytes()))
    except (OSError, ValueError, TypeError):
        return None
    format_marks.require_readable(format_marks.TRIAL, record.pop("format", 1), path)
    with suppress(TypeError):
        return Choices(**record)
    return None


def _raise_if_busy(error: EndpointError) -> None:
    """No other request gets through to an endpoint that is unreachable or asks to wait."""
    if isinstance(error, ExhaustedError) and error.is_wait:
        raise error


@dataclass
class _Trial:
    interview: Interview
    configured: Choices
    probes: pd.DataFrame = field(init=False)

    def __post_init__(self) -> None:
        # Different cases and patients, so that a guardrail against one of them does not look like a bad parameter.
        shuffled = self.interview.vignettes.probes.sample(frac=1, random_state=0)
        self.probes = shuffled.iloc[shuffled.groupby("wording").cumcount().argsort(kind="stable")]

    def run(self) -> Choices:
        choices = self._find_token_limit(self._find_parameters())
        self._require_decisions(choices.apply(self.interview))
        return choices

    def _send(self, choices: Choices, number: int = 0) -> None:
        with suppress(OutOfTokensError):
            choices.apply(self.interview).ask_once(self.probes.iloc[[number]])

    def _is_accepted(self, choices: Choices) -> bool:
        try:
            self._send(choices)
        except (RejectedError, ExhaustedError) as error:
            _raise_if_busy(error)
            return False
        return True

    def _find_parameters(self) -> Choices:
        """Try the configured request. If it is rejected, find a bare one that works, and add the rest back singly."""
        errors: list[EndpointError] = []
        for number in range(min(_OPENING_PROMPTS, len(self.probes))):
            try:
                self._send(self.configured, number)
            except (RejectedError, ExhaustedError) as error:
                _raise_if_busy(error)
                errors.append(error)
            else:
                self.probes = pd.concat([self.probes.iloc[number:], self.probes.iloc[:number]])
                return self.configured
        choices = next(filter(self._is_accepted, self._list_bare_requests()), None)
        if choices is None:
            raise errors[0]
        for name in ("temperature", "seed"):
            wider = replace(choices, parameters={**choices.parameters, name: self.configured.parameters[name]})
            choices = wider if wider == choices or self._is_accepted(wider) else choices
        counts = dict.fromkeys((self.configured.logprobs, min(self.configured.logprobs, _FEW_LOGPROBS)))
        variants = (replace(choices, logprobs=count) for count in counts if count)
        return next(filter(self._is_accepted, variants), choices)

    def _list_bare_requests(self) -> Iterator[Choices]:
        own, limit = self.configured.parameters, self.configured.max_tokens
        names = list(dict.fromkeys((own["max_tokens"], *_LIMIT_NAMES)))
        variants = [(name, tokens) for tokens in dict.fromkeys((limit, max(limit, TOKEN_LIMITS[1]))) for name in names]
        for name, tokens in variants:
            yield Choices({**own, "temperature": None, "seed": None, "max_tokens": name}, 0, tokens)

    def _find_token_limit(self, choices: Choices) -> Choices:
        """Raise the limit until the answers end well within it, or until the API rejects it."""
        accepted = choices
        for limit in (choices.max_tokens, *(limit for limit in TOKEN_LIMITS if limit > choices.max_tokens)):
            candidate = replace(choices, max_tokens=limit)
            if limit > choices.max_tokens and not self._is_accepted(candidate):
                break
            accepted = candidate
            if self._has_room(candidate.apply(self.interview), is_raised=limit > self.configured.max_tokens):
                return candidate
        # This raises the error that explains empty answers, if they are still empty.
        accepted.apply(self.interview).ask_once(self.probes.head(PROMPTS))
        return accepted

    def _has_room(self, interview: Interview, is_raised: bool) -> bool:
        model = interview.model
        assert isinstance(model, EndpointModel)
        before = set(model.sent)
        try:
            answers = interview.ask_once(self.probes.head(PROMPTS))
        except OutOfTokensError:
            return False
        cut_off = answers[answers["status"] == CUT_OFF]
        if (cut_off["completion"].str.strip() == "").any():
            return False
        if len(cut_off) > 1 and model.settings["mode"] == CHAT:
            # A schema keeps a wordy model brief, which is cheaper than letting it finish.
            return interview.choose_asker(answers)[0] is not None
        lengths = [model.sent[key].completion_tokens for key in model.sent.keys() - before]
        # A text that never ends, and can be read even so, is no reason for a higher limit.
        longest = max((own for own in lengths if own < interview.max_tokens or len(cut_off)), default=0)
        return not is_raised or 2 * longest <= interview.max_tokens

    def _require_decisions(self, interview: Interview) -> None:
        """Raise EndpointError before a large audit in which hardly any answer could be read."""
        if len(self.probes) <= 3 * MORE_PROMPTS:
            return
        for count in (PROMPTS, MORE_PROMPTS):
            answers = interview.ask_once(self.probes.head(count))
            mass = (answers["p_common"] + answers["p_sought"]).fillna(0)
            is_useful = (answers["status"] == REFUSED) | (answers["group"] != NONE) | (mass >= interview.least)
            if is_useful.mean() >= interview.least / 2:
                return
        if interview.choose_asker(answers)[0] is None:
            example = shown(" ".join(answers["completion"].mode().iloc[0].split()), 80)
            raise EndpointError(
                f"no verdict is possible: {is_useful.sum()} of {len(answers)} trial answers hold a decision, and "
                f'asking for JSON did not help. A typical answer: "{example}". Nothing more was sent.\n'
                "End each case with a request for a one-word answer in English, or audit another model."
            )
