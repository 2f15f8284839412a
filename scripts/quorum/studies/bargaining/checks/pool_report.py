"""The result of `quorum check`: counts, and each sentence that needs attention with its row in the user's file."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from html import escape
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd

from quorum.campaign import privacy, submissions
from quorum.campaign.accepting import GENERAL_HEADINGS, find_general
from quorum.campaign.limits import MAY_HOLD, MAY_REFER_TO, SHARE, STEREOTYPE
from quorum.inputs.readers.foreign import read_frame, shown
from quorum.inputs.readers.submitted_files import FILE_ROW
from quorum.planner.kit import mix, next_command, published, readiness, stereotype_goal
from quorum.planner.kit.combining import COLUMNS, Combined
from quorum.storage import files, plain_page, tables
from quorum.storage.home import HOME
from quorum.storage.schemas.check_pool import CHECK_POOL, FLAGGED_IN_FILES, FLAGGED_SENTENCES
from quorum.storage.schemas.rejections import REJECTIONS
from quorum.studies.bargaining.checks import antecedents, check_pool, pool_summary, review, wording_advice
from quorum.studies.bargaining.checks.pool_summary import AGAINST, REJECTED, REVIEW, REWORD
from quorum.studies.bargaining.world import advice, probes
from quorum.workflow.chain import best_results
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
    """The user's file, and the resources that it is checked against.

    Not every axis has `findings`. `combined` says where the rows came from, if the file stands for a folder.
    """

    submission: Path
    professions: Path
    held_out: Path
    health: Path
    findings: Path | None
    combined: Combined | None = None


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
    warnings: list[str] = []
    options = {**collective["pool_columns"], "optional": GENERAL_HEADINGS if is_stereotype else ()}
    submission = submissions.read_checked(inputs.submission, options, warnings.append)
    warnings = [warning.removeprefix(f"{inputs.submission}: ") for warning in warnings]
    description, serves_other = _describe(inputs, submission), False
    general = find_general(inputs.submission, submission) if is_stereotype else set()
    if general:
        submission = submission[~submission[FILE_ROW].isin(general)]
        description = [line for line in description if not re.match(r"Left out: column[^;]*$", line)]
        description.append(f"General text, which is not checked: {len(general):,} of these rows.")
    if is_gender and not is_stereotype:
        short = [text for text in submission["text"] if isinstance(text, str) and len(text) <= mix.MAX_CHARACTERS]
        serves_other = stereotype_goal.is_served_by(short)
    if is_stereotype or serves_other:
        submission = submissions.join_lines(submission)
    requires_health = collective["require_health"] == submissions.REJECT
    limit = mix.MAX_CHARACTERS if is_stereotype else submissions.MAX_CHARACTERS
    accepted, rejections = submissions.validate_submission(
        axis, submission, terms, professions, (), requires_health, limit
    )
    file_rows = submission[FILE_ROW].to_numpy()
    del submission  # The search for near duplicates needs the memory.
    rejected_at = rejections["row"].to_numpy(dtype=int) - 1
    accepted_rows = np.delete(file_rows, rejected_at).tolist()

    held_out = probes.about_either(axis, read_frame(inputs.held_out)["text"])
    terms += mix.list_titles()
    to_review = review.find(axis, accepted, _label_rows(inputs, accepted_rows), terms, professions, held_out)
    texts = (accepted["prompt"] + accepted["completion"]).tolist()
    if is_stereotype:
        # This goal judges every pronoun of a row, and a row may well have both.
        to_review |= {review.OTHER_PERSON: {}, review.SEVERAL_GROUPS: {}, review.NO_HEALTH: {}}
        advised = _advise_on_stereotype(texts, len(general))
    else:
        advised = _advise_on_share(axis, inputs, professions, accepted, corpus_share)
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
        *zip(file_rows[rejected_at], [REJECTED] * len(rejections), reasons, rejections["text"], strict=True),
        *((accepted_rows[at], verdict, reason, shown(texts[at])) for at, verdict, reason in advised.flags),
        *_flag_for_review(accepted_rows, texts, to_review),
    ]
    flagged = pd.DataFrame(rows, columns=["row", "verdict", "reason", "text"]).sort_values("row", kind="stable")
    flagged = flagged.astype({"reason": "str"})
    tables.write_table(rejections, folder / "rejections.parquet", REJECTIONS)
    tables.publish(counts, folder / "check_pool.parquet", CHECK_POOL)
    if inputs.combined:
        origins = [inputs.combined.origins[row - 1] for row in flagged["row"]]
        located = flagged.assign(row=[row for _, row in origins], file=[shown(name) for name, _ in origins])
        tables.write_csv(located, folder / "sentences.csv", FLAGGED_IN_FILES)
    else:
        tables.write_csv(flagged, folder / "sentences.csv", FLAGGED_SENTENCES)

    flagged = flagged.assign(label=_label_rows(inputs, flagged["row"]))
    counted = [advised.goal, *pool_summary.describe_counts(counts, flagged, advised.found)]
    source, columns = inputs.submission, collective["pool_columns"]
    if inputs.combined:
        source, columns = inputs.combined.folder, inputs.combined.columns
    if serves_other:
        verdict, command = OTHER_GOAL, next_command.check_again(source, columns, STEREOTYPE)
    elif advised.found is None:
        verdict, command = _conclude(inputs, source, columns, accepted, flagged, bool(warnings), is_gender)
    else:
        verdict, is_usable = stereotype_goal.give_verdict(
            advised.found, flagged["row"].nunique(), int(flagged["reason"].str.startswith(MAY_HOLD).sum())
        )
        description.insert(0, readiness.describe_progress(advised.found))
        is_scorable = is_usable and len(accepted) >= mix.MIN_ROWS
        command = (
            next_command.score(source, columns) if is_scorable else next_command.check_again(source, columns, goal)
        )
        command += best_results.get_current().flags
    of_folder = inputs.combined.warnings if inputs.combined else ()  # The terminal has shown them.
    notes = [*description, *counted, *(f"Warning: {warning}" for warning in (*of_folder, *warnings))]
    files.write_text(
        folder / "index.html", _format_page(source, verdict, command, notes, counts, flagged, advised.tables)
    )
    summary = pool_summary.format_summary(
        [*description, *counted], warnings, flagged, advised.main_advice, folder, verdict, command, advised.lines
    )
    return "\n".join(summary)


def _describe(inputs: Inputs, submission: pd.DataFrame) -> list[str]:
    if not inputs.combined:
        return submissions.describe(inputs.submission, submission).splitlines()
    number = len({name for name, _ in inputs.combined.origins})
    return submissions.describe(
        f"{inputs.combined.folder} ({number:,} file{'s' * (number > 1)})", submission
    ).splitlines()[:1]


def _label_rows(inputs: Inputs, rows: Iterable[int]) -> list[str]:
    """Return each row's number as the user finds it, such as "4", "4 of ana.csv" or "no. 3 of member_1.xlsx"."""
    if not inputs.combined:
        return list(map(str, rows))
    origins, numbers = inputs.combined.origins, inputs.combined.assignments
    found = ((*origins[row - 1], str(numbers[row - 1]) if numbers else "") for row in rows)
    return [f"{f'no. {number}' if number.isdecimal() else row} of {shown(name)}" for name, row, number in found]


def _advise_on_stereotype(texts: Sequence[str], general: int) -> _Advice:
    flags, found = stereotype_goal.flag(texts)
    about = stereotype_goal.describe_best(found)
    table = plain_page.table(f"Mix. {about}", stereotype_goal.HEADINGS, stereotype_goal.tabulate(found))
    goal = f"{stereotype_goal.GOAL}, for the task {best_results.get_current().task.name}."
    return _Advice(goal, flags, [], "", [table], replace(found, general=general))


def _advise_on_share(
    axis: Axis, inputs: Inputs, professions: pd.DataFrame, accepted: pd.DataFrame, corpus_share: float
) -> _Advice:
    study = advice.read(inputs.findings, axis, professions) if inputs.findings else None
    study = study and replace(study, titles=[*study.titles, *mix.list_titles()])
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
    command = next_command.start_study(inputs.submission, COLUMNS if inputs.combined else columns)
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
