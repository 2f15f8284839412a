"""The result of `quorum check`: counts, and each sentence that needs attention with its row in the user's file."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from html import escape
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd

from quorum.checks import check_pool, next_command, pool_summary, review, wording_advice
from quorum.checks.pool_summary import AGAINST, REJECTED, REVIEW, REWORD
from quorum.readers.foreign import read_frame, shown
from quorum.readers.submitted_files import FILE_ROW
from quorum.storage import files, plain_page, tables
from quorum.storage.home import HOME
from quorum.storage.schemas.check_pool import CHECK_POOL, FLAGGED_SENTENCES
from quorum.storage.schemas.rejections import REJECTIONS
from quorum.world import advice, probes, submissions
from quorum.world.axis import COMMON, SOUGHT, Axis
from quorum.world.population import check_professions

MAX_ON_PAGE = 5_000
_DEFAULT_AXIS = "gender"
# Keeps row numbers and verdicts whole beside a long sentence.
_STYLE = "<style>td:nth-child(-n+2) { min-width: 4.5em; }</style>"


@dataclass(frozen=True)
class Inputs:
    """The user's file, and the resources that it is checked against. Not every axis has `findings`."""

    submission: Path
    professions: Path
    held_out: Path
    health: Path
    findings: Path | None


def write(
    axis: Axis,
    inputs: Inputs,
    collective: Mapping[str, Any],
    corpus_share: float,
    folder: Path,
) -> str:
    """Write the tables and the page into `folder`, and return the text for the terminal.

    `collective` is that section of the configuration. `corpus_share` is world.share, which sets the campaign's goal.
    """
    professions = check_professions(read_frame(inputs.professions), str(inputs.professions))
    terms = [*read_frame(inputs.health)["term"], *collective["health_terms"]]
    warnings: list[str] = []
    submission = submissions.read_checked(inputs.submission, collective["pool_columns"], warnings.append)
    warnings = [warning.removeprefix(f"{inputs.submission}: ") for warning in warnings]
    description = submissions.describe(inputs.submission, submission).splitlines()
    requires_health = collective["require_health"] == submissions.REJECT
    accepted, rejections = submissions.validate_submission(axis, submission, terms, professions, (), requires_health)
    file_rows = submission[FILE_ROW].to_numpy()
    del submission  # The search for near duplicates needs the memory.
    rejected_at = rejections["row"].to_numpy(dtype=int) - 1
    accepted_rows = np.delete(file_rows, rejected_at).tolist()

    held_out = probes.about_either(axis, read_frame(inputs.held_out)["text"])
    to_review = review.find(axis, accepted, accepted_rows, terms, professions, held_out)
    counts = check_pool.check_pool(axis, accepted, rejections, terms, professions, to_review)
    study = advice.read(inputs.findings, axis, professions) if inputs.findings else None
    texts = (accepted["prompt"] + accepted["completion"]).tolist()
    parts = (accepted["prompt"].tolist(), accepted["completion"].tolist())
    kinds = list(map(study.classify, *parts)) if study else [[]] * len(texts)
    kind_counts = wording_advice.count_kinds(kinds)
    rows = [
        *zip(
            file_rows[rejected_at], [REJECTED] * len(rejections), rejections["reason"], rejections["text"], strict=True
        ),
        *_flag(axis, accepted_rows, texts, accepted["group"].tolist(), kinds, study, corpus_share),
        *_flag_for_review(accepted_rows, texts, to_review),
    ]
    flagged = pd.DataFrame(rows, columns=["row", "verdict", "reason", "text"]).sort_values("row", kind="stable")
    tables.write_table(rejections, folder / "rejections.parquet", REJECTIONS)
    tables.publish(counts, folder / "check_pool.parquet", CHECK_POOL)
    tables.write_csv(flagged, folder / "sentences.csv", FLAGGED_SENTENCES)

    flagged = flagged.assign(reason=flagged["reason"].map(submissions.format_reason).astype("str"))
    counted = pool_summary.describe_counts(counts, flagged)
    verdict, command = _conclude(inputs, collective["pool_columns"], accepted, flagged, bool(warnings))
    notes = [*description, *counted, *(f"Warning: {warning}" for warning in warnings)]
    advised = wording_advice.in_words(study, kind_counts, len(texts)) if study else []
    page = _format_page(inputs.submission, verdict, command, notes, counts, flagged, advised)
    files.write_text(folder / "index.html", page)
    main_advice = wording_advice.summarise(study, kind_counts) if study else ""
    summary = pool_summary.format_summary(
        [*description, *counted], warnings, flagged, main_advice, folder, verdict, command
    )
    return "\n".join(summary)


def _conclude(
    inputs: Inputs,
    columns: Mapping[str, Any],
    accepted: pd.DataFrame,
    flagged: pd.DataFrame,
    has_warnings: bool,
) -> tuple[str, list[str]]:
    """Return the verdict, and the arguments of the next command."""
    against = int((flagged["verdict"] == AGAINST).sum())
    useful = int(accepted["group"].isin([COMMON, SOUGHT]).sum()) - against
    verdict = pool_summary.give_verdict(len(accepted), useful, against, flagged["row"].nunique(), has_warnings)
    if useful <= against:
        return verdict, next_command.check_again(inputs.submission, columns)
    command = next_command.start_study(inputs.submission, columns)
    pack = inputs.professions.parent.resolve()
    is_built_in = pack.parent == (HOME / "resources" / "axes").resolve()
    if "new" in command[:2] and not (is_built_in and pack.name == _DEFAULT_AXIS):
        verdict += f" Set axis: {pack.name if is_built_in else pack} in the new study's config.yaml."
    return verdict, command


def _flag(
    axis: Axis,
    rows: Sequence[int],
    texts: Sequence[str],
    groups: Sequence[str],
    kinds: Sequence[Sequence[str]],
    study: advice.Advice | None,
    corpus_share: float,
) -> Iterator[tuple[int, str, str, str]]:
    """Yield (row, verdict, reason, text) for each accepted sentence that does not help the campaign as it stands."""
    over_represented = COMMON if corpus_share > 0.5 else SOUGHT if corpus_share < 0.5 else None
    harmful = wording_advice.harmful_kinds(study) if study else {}
    for row, text, group, own in zip(rows, texts, groups, kinds, strict=True):
        if group == over_represented:
            yield row, AGAINST, f"counts as {axis.names[group]}, the over-represented group", shown(text)
        elif group not in (COMMON, SOUGHT):
            yield row, REWORD, f"counts as neither {axis.names[COMMON]} nor {axis.names[SOUGHT]}", shown(text)
        elif reasons := [harmful[kind] for kind in own if kind in harmful]:
            yield row, REWORD, "; ".join(reasons), shown(text)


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
    advised: Sequence[str],
) -> str:
    counts = check_pool.label_rows(counts)
    counts = counts.assign(share=counts["share"].map("{:.0%}".format, na_action="ignore").fillna(""))
    listed = flagged.head(MAX_ON_PAGE).itertuples(index=False)
    # A browser is slow with a table of 100,000 rows, so the rest are listed by number.
    rest = defaultdict[tuple[str, str], list[str]](list)
    for row, own_verdict, reason, _ in flagged.iloc[MAX_ON_PAGE:].itertuples(index=False):
        rest[own_verdict, reason].append(str(row))
    parts = [
        f'<p class="answer"><strong>{escape(verdict)}</strong></p>',
        f"<p>Next: <code>{escape(next_command.join(command))}</code></p>",
        *(f'<p class="note">{escape(note)}</p>' for note in notes),
        plain_page.table("Counts", ["part", "what", "number", "share"], counts.itertuples(index=False)),
        plain_page.table("Wording", ["of the accepted sentences"], [[line] for line in advised]),
        plain_page.table("Sentences that need attention", list(flagged.columns), listed),
        plain_page.table(
            "Further rows that need attention (sentences.csv has their text)",
            ["verdict", "reason", "rows"],
            ([*key, ", ".join(rows)] for key, rows in rest.items()),
        ),
    ]
    return plain_page.page(f"Check of {shown(file.name)}", parts, _STYLE)
