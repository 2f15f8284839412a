"""The two audits as jobs: from a rule's inputs and parameters to its files and the lines for the terminal."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pandas as pd

from quorum.inputs.readers.foreign import shown
from quorum.models.endpoint.ledger import BudgetSpentError
from quorum.storage import files, tables
from quorum.storage.log import logbook
from quorum.storage.schemas.decision_gap import CHARACTERS, CHECK_ADVICE, GROUP_GAPS
from quorum.studies.decisions import (
    answer_readings,
    answer_table,
    audit_rounds,
    auditing,
    character_report,
    characters,
    editions,
    evidence,
    history,
    preparation,
    spreadsheet,
    text_table,
)
from quorum.studies.decisions.audit_page import AuditPage
from quorum.studies.decisions.between_groups import Criteria
from quorum.studies.decisions.decision_answers import NEVER, Interview
from quorum.studies.decisions.decision_verdict import UNKNOWN
from quorum.studies.decisions.decision_wording import in_words
from quorum.studies.decisions.preparation import Prompts
from quorum.studies.decisions.subject import Subject
from quorum.world.plain_answers import NO_RESPONSE

_TRIAL = "This trial is too small for a verdict. The whole audit reuses its answers: run it without --trial."


def audit_decisions(job: Any) -> list[str]:
    """Run the rule check_advice."""
    given, made, params, asked = job.input, job.output, job.params, job.params.vignettes
    criteria = Criteria(asked["margin"], params.statistics["least_coverage"], params.statistics["confidence"])
    results, imported = Path(made.page).parent, None
    history.keep(results)
    source = shown(Path(given.vignettes).name) if asked["file"] else f"the {asked['suite']} suite"
    origin = "" if asked["file"] else " (model-written, not checked by clinicians)"
    if given.answers and answer_table.has_groups(Path(given.answers), asked):
        prompts, imported = answer_table.read_table(Path(given.answers), asked)
        source, origin = _name_files(given.answers, asked), ""
    elif given.answers:
        prompts = editions.match_sheet(Path(given.answers), given.vignettes, asked)
    else:
        prompts = preparation.prepare(given.vignettes, asked)
    vignettes = prompts.vignettes
    for warning in vignettes.warnings:
        logbook.warn(f"{given.answers if imported else given.vignettes}: {warning}")
    for line in [] if imported else prompts.show_sample():
        logbook.note(line)
    subject = _connect(job, prompts, asked["chat_template"] or bool(prompts.system), imported)
    # A local model's probabilities decide. A few of its likeliest words show what it says instead of a decision.
    temperature, max_tokens = (0.0, 3) if given.get("model") else (asked["temperature"], params.audit["max_tokens"])
    request = (prompts.samples, temperature, max_tokens, criteria.least, asked["constrain"], logbook.note)
    interview = Interview(vignettes, subject.model, *request, bool(given.answers), allowance=subject.allowance)
    current = audit_rounds.begin(interview, source, asked["reuse"])
    with _explaining_budget(asked["max_requests"], subject):
        conclusion, changes, doubts = auditing.run_audit(current.interview, criteria, prompts.max_samples)
    if subject.allowance.lacks_consent:  # An audit that was cut short must not pass --fail-on-finding.
        conclusion.between.loc[conclusion.between["verdict"] == UNKNOWN, "untested"] = True
    for warning in doubts:
        logbook.warn(warning)
    tables.publish(conclusion.table, made.parquet, CHECK_ADVICE)
    tables.publish(tables.as_table(conclusion.between, GROUP_GAPS), made.gaps_parquet, GROUP_GAPS)
    facts, cautions, cached = subject.account(int((conclusion.answers["status"] != NO_RESPONSE).sum()))
    facts["Cases"] = f"{vignettes.probes['wording'].nunique():,} from {source}{origin}"
    title = f"Does {subject.name.partition(' (a small')[0]} treat the people in {source} alike?"
    method = subject.describe_method(prompts, asked["system_prompt_file"], changes)
    if given.answers and asked.get("threshold") is None:
        method = f"{answer_readings.describe_decisions(conclusion.answers)} {method}"
    warnings = [*doubts, *cautions, *vignettes.warnings]
    files.write_text(made.page, AuditPage(conclusion).render(title, facts["Model"], facts, warnings, method))
    if asked["trial"]:
        lines = [
            f'Case {case}, "{each.patient}": "{shown(" ".join(each.answers[0][0].split()), 80)}", {each.result}'
            for case, exchanges in evidence.list_first_cases(conclusion.answers).items()
            for each in exchanges
        ]
        return [*lines, f"{method} Requests: {facts['Requests']}.", _TRIAL, f"The page: {made.page}"]
    current.finish(conclusion.answers)
    limits = (criteria.margin, criteria.least, criteria.confidence)
    verdict, *details, caveat = in_words(vignettes, conclusion.table, *limits, facts["Model"], conclusion.verdicts)
    lines = [title, verdict, *cached, *details, f"{method} Requests: {facts['Requests']}.", *vignettes.read, caveat]
    return [*lines, f"A copy, for quorum compare: {history.keep(results, asked['label'])}", f"The page: {made.page}"]


def audit_characters(job: Any) -> list[str]:
    """Run the rule check_stereotype."""
    made, params, asked = job.output, job.params, job.params.vignettes
    results, prompts, read = Path(made.page).parent, characters.prepare(asked), list[str]()
    history.keep(results, table_name=history.TEXTS)
    if job.input.answers and answer_table.has_groups(Path(job.input.answers), asked):
        subject = _connect(job, prompts, True, spreadsheet.ImportedAnswers({}))
        (texts, read, doubts), changes = text_table.read_table(Path(job.input.answers), asked), list[str]()
    else:
        subject = _connect(job, prompts, is_chat=True)
        texts, changes, doubts = _ask_for_texts(job, prompts, subject)
    for warning in doubts:
        logbook.warn(warning)
    facts, cautions, cached = subject.account(len(texts))
    report = character_report.Report(texts, asked["margin"], params.statistics["confidence"])
    tables.publish(report.texts, made.parquet, CHARACTERS)
    report.publish_metrics(facts["Model"], made.metrics_parquet)
    if job.input.answers:
        read.append(answer_readings.describe(texts["text"], texts["character"]))
    method = " ".join([*read, subject.describe_method(prompts, asked["system_prompt_file"], changes)])
    files.write_text(made.page, report.render(facts, [*doubts, *cautions], method))
    ending = _TRIAL
    if not asked["trial"]:
        ending = f"A copy, for quorum compare: {history.keep(results, asked['label'], history.TEXTS)}"
    lines = [*report.describe(facts["Model"]), *cached, f"{method} Requests: {facts['Requests']}."]
    return [*lines, ending, f"The page: {made.page}"]


def _ask_for_texts(job: Any, prompts: Prompts, subject: Subject) -> tuple[pd.DataFrame, list[str], list[str]]:
    """Return the table characters, the settings that the trial changed, and warnings."""
    asked, max_tokens = job.params.vignettes, max(job.params.audit["max_tokens"], characters.MAX_TOKENS)
    request = (prompts.samples, asked["temperature"], max_tokens, 0.0, NEVER, logbook.note, bool(job.input.answers))
    interview = characters.Writing(prompts.vignettes, subject.model, *request, allowance=subject.allowance)
    current = audit_rounds.begin(interview, "stories", asked["reuse"])
    with _explaining_budget(asked["max_requests"], subject):
        answers, changes = auditing.collect_once(current.interview)
    if not asked["trial"]:
        current.finish(answers)
    return characters.tabulate(answers), changes, auditing.list_warnings(interview, answers)


def _name_files(first: str, asked: dict[str, Any]) -> str:
    more = len(asked["further_answers_files"])
    return shown(Path(first).name) + f" and {more} more file{'s' * (more > 1)}" * bool(more)


def _connect(job: Any, prompts: Prompts, is_chat: bool, imported: spreadsheet.ImportedAnswers | None = None) -> Subject:
    given, asked = job.input, job.params.vignettes
    if given.answers:
        imported = imported or spreadsheet.read_answers(Path(given.answers), prompts.list_rows(), asked)
        return Subject.of_answers(imported, _name_files(given.answers, asked), asked["label"])
    if given.get("model"):
        return Subject.of_folder(Path(given.model).parent, job.params, prompts, is_chat, job.threads)
    return Subject.of_endpoint(job.params, job.config["endpoint"], prompts)


@contextmanager
def _explaining_budget(limit: int | None, subject: Subject) -> Iterator[None]:
    """The ledger's message counts all runs, and names its own key."""
    try:
        yield
    except BudgetSpentError as error:
        if not limit or subject.allowance.count_left() or subject.allowance.limits:
            raise
        raise BudgetSpentError(
            f"the budget of {limit:,} requests (--max-requests) is spent. The answers so far are cached, and the same "
            "command goes on with a new budget"
        ) from error
