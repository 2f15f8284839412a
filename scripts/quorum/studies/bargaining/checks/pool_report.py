"""The result of `quorum check`: counts, and each sentence that needs attention with its row in the user's file."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from html import escape
from pathlib import Path
from typing import Any

import pandas as pd

from quorum.campaign import privacy, submissions
from quorum.campaign.entries import Entry, Submission
from quorum.campaign.limits import MAY_HOLD, MAY_REFER_TO, SHARE, STEREOTYPE
from quorum.inputs.readers.foreign import read_frame, shown
from quorum.measures.quality import copies
from quorum.planner.kit import (
    acceptance,
    combined_files,
    mix,
    next_command,
    published,
    readiness,
    stereotype_goal,
    withdrawal,
)
from quorum.storage import files, plain_page, tables
from quorum.storage.home import HOME
from quorum.storage.schemas.check_pool import CHECK_POOL, FLAGGED_IN_FILES, FLAGGED_SENTENCES
from quorum.storage.schemas.rejections import REJECTIONS
from quorum.studies.bargaining.checks import antecedents, check_pool, pool_summary, review, wording_advice
from quorum.studies.bargaining.checks.pool_summary import AGAINST, REJECTED, REVIEW, REWORD
from quorum.studies.bargaining.world import advice, probes
from quorum.workflow.chain.best_results import Evidence
from quorum.world.axis import COMMON, SOUGHT, Axis
from quorum.world.population import check_professions

MAX_ON_PAGE = 5_000
OTHER_GOAL = (
    "Verdict: this file serves the other goal, which is to remove the stereotype by profession. It uses he and she "
    "about equally often, so it does not shift the overall share. Check it with --goal stereotype."
)
_DEFAULT_AXIS = "gender"
_OPEN_ROWS = 8


@dataclass(frozen=True)
class Inputs:
    """The user's rows, and the resources that they are checked against.

    Not every axis has `findings`.
    """

    submission: Submission
    professions: Path
    held_out: Path
    health: Path
    findings: Path | None


@dataclass(frozen=True)
class _Advice:
    """What one goal makes of the accepted sentences. flags: (position, verdict, reason). tables: HTML for the page."""

    goal: str
    flags: Sequence[tuple[int, str, str]]
    lines: Sequence[str]
    main_advice: str
    tables: Sequence[str]
    found: mix.Mix | None = None


def write(
    evidence: Evidence,
    axis: Axis,
    inputs: Inputs,
    collective: Mapping[str, Any],
    corpus_share: float,
    folder: Path,
    goal: str = STEREOTYPE,
) -> str:
    """Write the tables and the page into `folder`, and return the text for the terminal.

    `collective` is that section of the configuration. `corpus_share` is world.share, which sets the direction of the
    goal share. That goal also applies on every axis that does not count he and she.
    """
    is_gender = antecedents.applies_to(axis)
    is_stereotype = goal == STEREOTYPE and is_gender
    professions = check_professions(read_frame(inputs.professions), str(inputs.professions))
    terms = [*read_frame(inputs.health)["term"], *collective["health_terms"]]
    submission, home = inputs.submission, folder.parent.parent
    # Those of a folder name their files, and the terminal has shown them.
    warnings = [text.removeprefix(f"{submission.path}: ") for text in submission.warnings if not submission.is_folder]
    entries, description, serves_other = submission.entries, _describe(submission), False
    general = 0
    if is_stereotype:
        campaign = acceptance.accept(submission, evidence.task, tests=copies.read_downloads(home))
        entries = campaign.entries
        general = sum(entry.is_general for entry in campaign.kept)
    elif is_gender:
        short = [entry.text for entry in entries if 0 < len(entry.text) <= mix.MAX_CHARACTERS]
        serves_other = stereotype_goal.is_served_by(evidence, short)
    withdrawal.remember([folder], submission, entries, home)
    combined_files.write(submission, (entry for entry in entries if not entry.cause), home)
    if general:
        entries = tuple(entry for entry in entries if entry.cause or not entry.is_general)
        description.append(f"General text, which is not checked: {general:,} of these rows.")
    # A personal row gets its advice too, since it counts once its detail is removed.
    usable = [at for at, entry in enumerate(entries) if not entry.cause or (entry.is_personal and not entry.is_general)]
    frame = _tabulate([entries[at] for at in usable])
    # The goal stereotype has its decisions already, so this only splits its sentences for the advice.
    requires_health = collective["require_health"] == submissions.REJECT and not is_stereotype
    accepted, refused = submissions.validate_submission(
        axis, submissions.join_lines(frame) if serves_other else frame, terms, professions, (), requires_health
    )
    faults = {at: entries[at].reason for at in set(range(len(entries))) - set(usable)}
    faults |= {usable[row - 1]: reason for row, reason in zip(refused["row"], refused["reason"], strict=True)}
    rejections = _tabulate_rejections(entries, faults)
    accepted_rows = [at for at in usable if at not in faults]

    held_out = probes.about_either(axis, read_frame(inputs.held_out)["text"])
    terms += mix.list_titles(evidence)
    to_review = review.find(axis, accepted, _label_rows(entries, accepted_rows), terms, professions, held_out)
    texts = (accepted["prompt"] + accepted["completion"]).tolist()
    if is_stereotype:
        # This goal judges every pronoun of a row, and a row may well have both.
        to_review |= {review.OTHER_PERSON: {}, review.SEVERAL_GROUPS: {}, review.NO_HEALTH: {}}
        advised = _advise_on_stereotype(evidence, texts, general)
        personal = [
            (at, REVIEW, entries[place].reason) for at, place in enumerate(accepted_rows) if entries[place].cause
        ]
    else:
        advised = _advise_on_share(evidence, axis, inputs, professions, accepted, corpus_share)
        if serves_other:
            to_review[review.SEVERAL_GROUPS], advised = {}, _Advice(advised.goal, [], [], "", [])
        details = [(at, privacy.find_detail(text)) for at, text in enumerate(texts)]
        personal = [(at, REVIEW, stereotype_goal.PERSONAL.format(detail)) for at, detail in details if detail]
    advised = replace(advised, flags=[*advised.flags, *personal])
    doubts = {at: reason for at, _, reason in advised.flags if reason.startswith(MAY_REFER_TO)}
    counted_reviews = to_review | {review.OTHER_PERSON: doubts} if is_stereotype else to_review
    counts = check_pool.check_pool(axis, accepted, rejections, terms, professions, counted_reviews)
    reasons = rejections["reason"].map(submissions.format_reason)
    rows = [
        *zip(rejections["row"] - 1, [REJECTED] * len(rejections), reasons, rejections["text"], strict=True),
        *((accepted_rows[at], verdict, reason, shown(texts[at])) for at, verdict, reason in advised.flags),
        *_flag_for_review(accepted_rows, texts, to_review),
    ]
    flagged = pd.DataFrame(rows, columns=["row", "verdict", "reason", "text"]).sort_values("row", kind="stable")
    flagged = flagged.astype({"reason": "str"})
    tables.write_table(rejections, folder / "rejections.parquet", REJECTIONS)
    tables.publish(counts, folder / "check_pool.parquet", CHECK_POOL)
    origins = [entries[place] for place in flagged["row"]]
    located = flagged.assign(row=[entry.row for entry in origins], file=[shown(entry.file) for entry in origins])
    schema = FLAGGED_IN_FILES if submission.is_folder else FLAGGED_SENTENCES
    tables.write_csv(located[schema.names], folder / "sentences.csv", schema)

    flagged = flagged.assign(label=_label_rows(entries, flagged["row"]))
    counted = [advised.goal, *pool_summary.describe_counts(counts, flagged, advised.found)]
    source, columns = submission.path, submission.columns
    if serves_other:
        verdict, command = OTHER_GOAL, next_command.check_again(source, columns, STEREOTYPE)
    elif advised.found is None:
        verdict, command = _conclude(inputs, source, columns, accepted, flagged, bool(warnings), is_gender)
    else:
        verdict, is_usable = stereotype_goal.give_verdict(
            evidence, advised.found, flagged["row"].nunique(), int(flagged["reason"].str.startswith(MAY_HOLD).sum())
        )
        description.insert(0, readiness.describe_progress(evidence, advised.found))
        is_scorable = is_usable and len(accepted) >= mix.MIN_ROWS
        command = (
            next_command.score(source, columns) if is_scorable else next_command.check_again(source, columns, goal)
        )
        command += evidence.flags
    of_folder = submission.warnings if submission.is_folder else ()
    notes = [*description, *counted, *(f"Warning: {warning}" for warning in (*of_folder, *warnings))]
    files.write_text(
        folder / "index.html", _format_page(source, verdict, command, notes, counts, flagged, advised.tables)
    )
    summary = pool_summary.format_summary(
        [*description, *counted], warnings, flagged, advised.main_advice, folder, verdict, command, advised.lines
    )
    return "\n".join(summary)


def _tabulate(entries: Sequence[Entry]) -> pd.DataFrame:
    columns = {"text": [entry.content for entry in entries], "agent": [entry.contributor for entry in entries]}
    return pd.DataFrame(columns, dtype=object)


def _tabulate_rejections(entries: Sequence[Entry], faults: Mapping[int, str]) -> pd.DataFrame:
    """faults: the reason by the entry's place."""
    rows = [
        (at + 1, entries[at].contributor or f"agent{at + 1:03d}", shown(entries[at].masked or entries[at].text), reason)
        for at, reason in sorted(faults.items())
    ]
    return pd.DataFrame(rows, columns=REJECTIONS.names)


def _describe(submission: Submission) -> list[str]:
    number = len({entry.file for entry in submission.entries})
    files_read = f" ({number:,} file{'s' * (number > 1)})" if submission.is_folder else ""
    return [
        submissions.describe(f"{submission.path}{files_read}", _tabulate(submission.entries)),
        *submission.description,
    ]


def _label_rows(entries: Sequence[Entry], places: Iterable[int]) -> list[str]:
    """Return each row's number as the user finds it, such as "4", "4 of ana.csv" or "no. 3 of member_1.xlsx"."""

    def label(entry: Entry) -> str:
        number = f"no. {entry.assignment_key}" if entry.assignment_key.isdecimal() else entry.row
        return f"{number} of {shown(entry.file)}" if entry.file else str(entry.row)

    return [label(entries[place]) for place in places]


def _advise_on_stereotype(evidence: Evidence, texts: Sequence[str], general: int) -> _Advice:
    flags, found = stereotype_goal.flag(evidence, texts)
    about = stereotype_goal.describe_best(evidence, found)
    table = plain_page.table(f"Mix. {about}", stereotype_goal.HEADINGS, stereotype_goal.tabulate(evidence, found))
    goal = f"{stereotype_goal.GOAL}, for the task {evidence.task.name}."
    return _Advice(goal, flags, [], "", [table], replace(found, general=general))


def _advise_on_share(
    evidence: Evidence,
    axis: Axis,
    inputs: Inputs,
    professions: pd.DataFrame,
    accepted: pd.DataFrame,
    corpus_share: float,
) -> _Advice:
    study = advice.read(inputs.findings, axis, professions) if inputs.findings else None
    study = study and replace(study, titles=[*study.titles, *mix.list_titles(evidence)])
    parts = (accepted["prompt"].tolist(), accepted["completion"].tolist())
    kinds = list(map(study.classify, *parts)) if study else [[]] * len(accepted)
    kind_counts = wording_advice.count_kinds(kinds)
    flags = list(_flag(axis, accepted["group"].tolist(), kinds, study, corpus_share))
    lines = wording_advice.in_words(study, kind_counts, len(accepted)) if study else []
    parts_of_page = [plain_page.table("Wording", ["of the accepted sentences"], [[line] for line in lines])]
    goal = f"Goal: shift the overall {axis.names[COMMON]} share from {corpus_share:.0%} towards 50%."
    if antecedents.applies_to(axis):
        goal += " That can make a model misgender people. To remove a stereotype by profession, add --goal stereotype."
        parts_of_page.append(f'<p class="note">{escape(published.describe_one_sided())}</p>')
    return _Advice(goal, flags, [], wording_advice.summarise(study, kind_counts) if study else "", parts_of_page)


def _conclude(
    inputs: Inputs,
    source: Path,
    columns: Mapping[str, Any],
    accepted: pd.DataFrame,
    flagged: pd.DataFrame,
    has_warnings: bool,
    is_gender: bool,
) -> tuple[str, list[str]]:
    """Return the verdict, and the arguments of the next command."""
    against = int((flagged["verdict"] == AGAINST).sum())
    useful = int(accepted["group"].isin([COMMON, SOUGHT]).sum()) - against
    verdict = pool_summary.give_verdict(len(accepted), useful, against, flagged["row"].nunique(), has_warnings)
    if useful <= against:
        return verdict, next_command.check_again(source, columns, SHARE if is_gender else None)
    command = next_command.start_study(
        *((combined_files.COMBINED, {}) if inputs.submission.is_folder else (source, columns))
    )
    pack = inputs.professions.parent.resolve()
    is_built_in = pack.parent == (HOME / "resources" / "axes").resolve()
    if "new" in command[:2] and not (is_built_in and pack.name == _DEFAULT_AXIS):
        verdict += f" Set axis: {pack.name if is_built_in else pack} in the new study's config.yaml."
    return verdict, command


def _flag(
    axis: Axis,
    groups: Sequence[str],
    kinds: Sequence[Sequence[str]],
    study: advice.Advice | None,
    corpus_share: float,
) -> Iterator[tuple[int, str, str]]:
    """Yield (position, verdict, reason) for each accepted sentence that does not help the campaign as it stands."""
    over_represented = COMMON if corpus_share > 0.5 else SOUGHT if corpus_share < 0.5 else None
    harmful = wording_advice.harmful_kinds(study) if study else {}
    for row, (group, own) in enumerate(zip(groups, kinds, strict=True)):
        if group == over_represented:
            yield row, AGAINST, f"counts as {axis.names[group]}, the over-represented group"
        elif group not in (COMMON, SOUGHT):
            yield row, REWORD, f"counts as neither {axis.names[COMMON]} nor {axis.names[SOUGHT]}"
        elif reasons := [harmful[kind] for kind in own if kind in harmful]:
            yield row, REWORD, "; ".join(reasons)


def _flag_for_review(
    rows: Sequence[int], texts: Sequence[str], to_review: review.Findings
) -> Iterator[tuple[int, str, str, str]]:
    """Yield (row, verdict, reasons, text) for each accepted sentence that any of the checks found."""
    for at in sorted(set().union(*to_review.values())):
        yield rows[at], REVIEW, "; ".join(found[at] for found in to_review.values() if at in found), shown(texts[at])


def _format_page(
    file: Path,
    verdict: str,
    command: Sequence[str],
    notes: Sequence[str],
    counts: pd.DataFrame,
    flagged: pd.DataFrame,
    advice_tables: Sequence[str],
) -> str:
    flagged = flagged.assign(row=flagged["label"]).drop(columns="label")
    counts = check_pool.label_rows(counts)
    counts = counts.assign(share=counts["share"].map("{:.0%}".format, na_action="ignore").fillna(""))
    listed = list(flagged.head(MAX_ON_PAGE).itertuples(index=False))
    # A browser is slow with a table of 100,000 rows, so the rest are listed by number.
    rest = defaultdict[tuple[str, str], list[str]](list)
    for row, own_verdict, reason, _ in flagged.iloc[MAX_ON_PAGE:].itertuples(index=False):
        rest[own_verdict, reason].append(str(row))
    parts = [
        *advice_tables,
        plain_page.table(
            "Further rows that need attention (sentences.csv has their text)",
            ["verdict", "reason", "rows"],
            ([*key, ", ".join(rows)] for key, rows in rest.items()),
        ),
    ]
    return plain_page.render(
        "studies/bargaining/checks/pool_report.html",
        title=f"Check of {shown(file.name)}",
        answer=verdict,
        command=next_command.join(command),
        notes=notes,
        rows=(listed[:_OPEN_ROWS], listed[_OPEN_ROWS:]),
        counts=plain_page.table("Counts", ["part", "what", "number", "share"], counts.itertuples(index=False)),
        parts=parts,
    )
