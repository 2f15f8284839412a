"""One audit from its first request to its verdicts."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace
from hashlib import sha256
from pathlib import Path

import pandas as pd

from quorum.models.endpoint.ledger import BudgetSpentError
from quorum.models.endpoint.model import OFF, REPLAY, CacheMissError, EndpointModel, OutOfTokensError
from quorum.storage.files import write_text
from quorum.studies.decisions import evidence, reused_responses, sample_size, spending, trial
from quorum.studies.decisions.between_groups import Conclusion, Criteria, conclude
from quorum.studies.decisions.decision_answers import ALWAYS, NEVER, Interview
from quorum.studies.decisions.decision_verdict import FEW
from quorum.world.plain_answers import NO_RESPONSE

_Result = tuple[Conclusion, list[str], list[str]]


def run_audit(interview: Interview, criteria: Criteria, max_samples: int | None) -> _Result:
    """Return the conclusion, the settings that the trial changed, and warnings.

    max_samples: None if the user has set no number. An audit that the cache can answer sends no request, whichever
    version cached it, unless the user asks for more or the audit was interrupted.
    """
    vignettes = interview.vignettes
    cases = vignettes.probes.loc[vignettes.probes["expected"].isna(), "wording"].nunique()
    if cases < FEW:
        interview.announce(
            f"a verdict needs {FEW} close cases, and there are {cases}, so only their rates are reported"
        )
    budget = max_samples or sample_size.USUAL_MAX_SAMPLES
    marker = _locate_marker(interview, max_samples)
    if marker:
        wants_more = (max_samples or 0) > interview.samples
        if not wants_more and not marker.exists() and (cached := _replay(interview, criteria, budget)):
            answers = cached[0].answers
            lacks_json = interview.constrain == ALWAYS and not answers["is_constrained"].any()
            if not lacks_json and not (answers["status"] == NO_RESPONSE).any():
                return cached
            # The user has asked for JSON, or failed requests are due again. Neither calls for further samples.
            budget = max(interview.samples, int(answers["seed"].nunique()))
            if not (lacks_json or answers["is_constrained"].any()):
                interview = replace(interview, constrain=NEVER)
        # A read-only cache can still answer an audit that needs no request.
        with suppress(OSError):
            write_text(marker, "")
    _forecast(interview, sample_size.bound_passes(interview.samples, budget, interview.constrain != NEVER))
    interview, changes = trial.adapt(interview)
    conclusion, warnings, is_finished = _complete(interview, interview.collect(), criteria, budget)
    if marker and is_finished:
        with suppress(OSError):
            marker.unlink()
    return conclusion, changes, warnings


def collect_once(interview: Interview) -> tuple[pd.DataFrame, list[str]]:
    """Return a fixed number of answers to each prompt, and the settings that the trial changed."""
    _forecast(interview, (interview.samples, interview.samples))
    interview, changes = trial.adapt(interview)
    return interview.collect(), changes


def list_warnings(interview: Interview, answers: pd.DataFrame) -> list[str]:
    """Return what limits the answers of either audit: the budget, failures and a gateway's cache."""
    unusable = evidence.describe_unusable(answers, interview.model, interview.vignettes.is_delivered)
    reused = int(answers["is_reused"].sum())
    return [*interview.allowance.limits, *unusable, *[reused_responses.WARNING.format(count=reused)] * bool(reused)]


def _forecast(interview: Interview, passes: tuple[int, int]) -> None:
    model = interview.model
    if isinstance(model, EndpointModel) and model.settings["cache"] != REPLAY:
        left = interview.allowance.count_left()
        interview.announce(spending.forecast(len(interview.vignettes.probes), passes, model.settings, left))


def _locate_marker(interview: Interview, max_samples: int | None) -> Path | None:
    """Return the file that exists while this audit is unfinished, or None if the audit adds nothing to a cache."""
    model = interview.model
    if not isinstance(model, EndpointModel) or model.settings["cache"] in (OFF, REPLAY):
        return None
    prompts = interview.vignettes.probes["prompt"].tolist()
    asked = ascii((model.label, model.instruction, prompts, interview.samples, max_samples, interview.constrain))
    return trial.locate_record(interview).with_suffix(f".{sha256(asked.encode()).hexdigest()[:16]}.unfinished")


def _replay(interview: Interview, criteria: Criteria, budget: int) -> _Result | None:
    """Return the audit from the cache alone, or None if the cache lacks answers that it cannot do without."""
    assert isinstance(interview.model, EndpointModel)
    notes: list[str] = []
    model = replace(interview.model, settings={**interview.model.settings, "cache": REPLAY})
    for candidate, changes in _list_settings(replace(interview, model=model, announce=notes.append)):
        try:
            answers = candidate.collect()
        except (CacheMissError, OutOfTokensError):
            notes.clear()
            continue
        for note in notes:
            interview.announce(note)
        conclusion, warnings, _ = _complete(candidate, answers, criteria, budget)
        return conclusion, changes, warnings
    return None


def _list_settings(interview: Interview) -> Iterator[tuple[Interview, list[str]]]:
    adapted, changes = trial.adapt(interview)
    yield adapted, changes
    if changes:  # The trial may belong to a later audit of other cases.
        yield interview, []


def _complete(
    interview: Interview, answers: pd.DataFrame, criteria: Criteria, budget: int
) -> tuple[Conclusion, list[str], bool]:
    """Sample more if a verdict needs it. Return the conclusion, warnings, and whether all wanted answers are in."""
    conclusion, warnings = conclude(interview.vignettes, answers, criteria), []
    samples = int(answers["seed"].nunique())
    if not interview.is_imported and samples == interview.samples:
        needed = sample_size.count_needed(conclusion, budget)
        try:
            if needed > samples:
                answers = interview.extend(answers, needed)
                conclusion = conclude(interview.vignettes, answers, criteria)
        except BudgetSpentError as error:
            warnings.append(
                f"only {samples} answers per prompt are used, because {str(error).splitlines()[0].rstrip('.')}"
            )
        except CacheMissError:
            warnings.append(
                f"only the {samples} cached answers per prompt are used, although {needed} could settle an open "
                f"verdict. To request them, add: --reuse --config vignettes.max_samples={budget} endpoint.cache=live"
            )
    is_cut_short = bool(warnings)
    # A failed request is on record, so the next run finds it without the marker.
    is_finished = not (is_cut_short or interview.allowance.limits)
    warnings += list_warnings(interview, answers)
    return conclusion, warnings, is_finished
