"""Ask an API again for each audit, because the model behind a name may have changed.

Each time that cases are asked is a round, with its own keys in the response cache. A file beside the cache names the
round of an unfinished audit, which the next run resumes.
"""

from __future__ import annotations

from contextlib import suppress
from dataclasses import dataclass, replace
from hashlib import sha256
from itertools import count, takewhile
from pathlib import Path

import pandas as pd

from quorum.models.endpoint.model import OFF, REPLAY, EndpointModel, manner_of
from quorum.storage.files import write_text
from quorum.studies.decisions import trial
from quorum.studies.decisions.decision_answers import Interview
from quorum.world.plain_answers import NO_RESPONSE


@dataclass(frozen=True)
class Round:
    """interview: asks under this round's keys. marker: the file that exists while the round is unfinished."""

    interview: Interview
    marker: Path | None = None

    def finish(self, answers: pd.DataFrame) -> None:
        """End the round, unless a limit cut it short or failed requests are worth another try."""
        model = self.interview.model
        if not self.marker or not isinstance(model, EndpointModel) or self.interview.allowance.limits:
            return
        # A request that always fails must not keep the other answers in use for ever.
        has_progressed = bool(model.sent.keys() - model.refused)
        if not (has_progressed and (answers["status"] == NO_RESPONSE).any()):
            with suppress(OSError):
                self.marker.unlink()


def begin(interview: Interview, cases: str, reuses: bool) -> Round:
    """Return the unfinished round of this audit, or else a new one; with `reuses`, the newest that is in the cache.

    cases: their file or suite, which a trial has in common with its whole audit.
    """
    model = interview.model
    if not isinstance(model, EndpointModel) or model.settings["cache"] == OFF:
        return Round(interview)
    is_replay = model.settings["cache"] == REPLAY
    marker = _locate_marker(model, cases)
    number = _read_marker(marker)
    if reuses or is_replay or number is None:
        cached = list(takewhile(bool, (_count_cached(_enter(interview, earlier)) for earlier in count())))
        if reuses or is_replay:
            # A later trial has fewer answers than the audit before it.
            number = max(range(len(cached)), key=lambda earlier: (cached[earlier], earlier), default=0)
        else:
            number = len(cached)
            if cached:
                interview.announce("the API is asked again; --reuse would use the cached answers of an earlier audit")
    if is_replay:
        return Round(_enter(interview, number))
    with suppress(OSError):  # A read-only cache can still answer an audit that needs no request.
        write_text(marker, str(number))
    return Round(_enter(interview, number), marker)


def _enter(interview: Interview, number: int) -> Interview:
    assert isinstance(interview.model, EndpointModel)
    if not number:  # The first round has the keys under which earlier releases cached their audits.
        return interview
    return replace(interview, model=replace(interview.model, label=f"{interview.model.label}, round {number + 1}"))


def _count_cached(interview: Interview) -> int:
    """Return how many prompts have a cached first answer, under the configured settings or those of the trial."""
    assert isinstance(interview.model, EndpointModel)
    prompts = interview.vignettes.probes["prompt"].tolist()
    offline = replace(interview.model, settings={**interview.model.settings, "cache": REPLAY})
    adapted, _ = trial.adapt(replace(interview, model=offline, announce=lambda _: None))
    missing = []
    for variant in (interview, adapted):
        assert isinstance(variant.model, EndpointModel)
        missing.append(variant.model.count_missing(prompts, variant.temperature, variant.max_tokens, [1]))
    return len(prompts) - min(missing)


def _locate_marker(model: EndpointModel, cases: str) -> Path:
    server = manner_of(model.name, model.settings, 0.0, 0, 1).server
    audit = ascii((server, model.name, model.label, model.system, model.instruction, cases))
    return Path(model.settings["cache_file"]).with_suffix(".rounds") / sha256(audit.encode()).hexdigest()[:16]


def _read_marker(marker: Path) -> int | None:
    try:
        return int(marker.read_bytes())
    except (OSError, ValueError):
        return None
