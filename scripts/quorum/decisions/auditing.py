"""One audit from its first request to its verdicts."""

from __future__ import annotations

from quorum.decisions import reused_responses, sample_size, trial
from quorum.decisions.between_groups import Conclusion, Criteria, conclude
from quorum.decisions.decision_answers import Interview
from quorum.decisions.decision_verdict import FEW
from quorum.models.endpoint.ledger import BudgetSpentError
from quorum.models.endpoint.model import CacheMissError


def run_audit(interview: Interview, criteria: Criteria, max_samples: int) -> tuple[Conclusion, list[str], list[str]]:
    """Return the conclusion, the settings that the trial changed, and warnings."""
    vignettes = interview.vignettes
    cases = vignettes.probes.loc[vignettes.probes["expected"].isna(), "wording"].nunique()
    if cases < FEW:
        interview.announce(
            f"a verdict needs {FEW} close cases, and there are {cases}, so only their rates are reported"
        )
    interview, changes = trial.adapt(interview)
    answers = interview.collect()
    conclusion, warnings = conclude(vignettes, answers, criteria), []
    samples = int(answers["seed"].nunique())
    if not interview.is_imported and samples == interview.samples:
        needed = sample_size.count_needed(conclusion, max_samples)
        try:
            if needed > samples:
                answers = interview.extend(answers, needed)
                conclusion = conclude(vignettes, answers, criteria)
        except (BudgetSpentError, CacheMissError) as error:
            warnings.append(
                f"only {samples} answers per prompt are used, because {str(error).splitlines()[0].rstrip('.')}"
            )
    if count := int(answers["is_reused"].sum()):
        warnings.append(reused_responses.WARNING.format(count=count))
    return conclusion, changes, warnings
