"""The result of `quorum check`: counts, and each sentence that needs attention with its row in the user's file."""

from __future__ import annotations

import textwrap
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd

from quorum.checks import check_pool, wording_advice
from quorum.readers.foreign import read_frame, shown
from quorum.readers.submitted_files import FILE_ROW
from quorum.storage import files, plain_page, tables
from quorum.storage.schemas.check_pool import CHECK_POOL, FLAGGED_SENTENCES
from quorum.storage.schemas.rejections import REJECTIONS
from quorum.world import advice, probes, submissions
from quorum.world.axis import COMMON, SOUGHT, Axis
from quorum.world.population import check_professions

REJECTED, AGAINST, REWORD = "rejected", "against the goal", "reword"
MAX_PRINTED, MAX_ON_PAGE = 25, 5_000


@dataclass(frozen=True)
class Inputs:
    """The user's file, and the resources that it is checked against. Not every axis has `findings`."""

    submission: Path
    professions: Path
    held_out: Path
    health: Path
    findings: Path | None


def write(axis: Axis, inputs: Inputs, collective: Mapping[str, Any], corpus_share: float, folder: Path) -> str:
    """Write the tables and the page into `folder`, and return the text for the terminal.

    `collective` is that section of the configuration. `corpus_share` is world.share, which sets the campaign's goal.
    """
    professions = check_professions(read_frame(inputs.professions), str(inputs.professions))
    terms = [*read_frame(inputs.health)["term"], *collective["health_terms"]]
    submission = submissions.read_checked(inputs.submission, collective["pool_columns"])
    file_rows = submission[FILE_ROW].to_numpy()
    requires_health = collective["require_health"] == submissions.REJECT
    accepted, rejections = submissions.validate_submission(axis, submission, terms, professions, (), requires_health)
    counts = check_pool.check_pool(axis, accepted, rejections, terms, professions)
    study = advice.read(inputs.findings, axis, professions) if inputs.findings else None
    texts = (accepted["prompt"] + accepted["completion"]).tolist()
    kinds = [study.kinds_of(text) if study else [] for text in texts]
    advised = wording_advice.in_words(study, wording_advice.count_kinds(kinds), len(texts)) if study else []
    rejected_at = rejections["row"].to_numpy(dtype=int) - 1
    rows = [
        *zip(
            file_rows[rejected_at], [REJECTED] * len(rejections), rejections["reason"], rejections["text"], strict=True
        ),
        *_flag(axis, np.delete(file_rows, rejected_at), texts, accepted["group"].tolist(), kinds, study, corpus_share),
    ]
    flagged = pd.DataFrame(rows, columns=["row", "verdict", "reason", "text"]).sort_values("row", kind="stable")
    held_out = probes.about_either(axis, read_frame(inputs.held_out)["text"])
    leaked = probes.seen_before(held_out, accepted, str(inputs.submission))
    tables.write_table(rejections, folder / "rejections.parquet", REJECTIONS)
    tables.publish(counts, folder / "check_pool.parquet", CHECK_POOL)
    tables.write_csv(flagged, folder / "sentences.csv", FLAGGED_SENTENCES)
    flagged = flagged.assign(reason=flagged["reason"].map(submissions.format_reason))
    files.write_text(folder / "index.html", _format_page(inputs.submission, counts, flagged, advised, leaked))
    lines = [check_pool.in_words(counts[(counts["part"] == check_pool.ACCEPTED) | (counts["number"] > 0)])]
    lines += [textwrap.fill(line, 100) for line in advised]
    lines.insert(0, submissions.describe(inputs.submission, submission))
    details = f"Details: {folder / 'index.html'}, {folder / 'sentences.csv'}"
    return "\n".join([*lines, *_format_flagged(flagged), details])


def _flag(
    axis: Axis,
    rows: np.ndarray,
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


def _format_flagged(flagged: pd.DataFrame) -> list[str]:
    lines = [
        f'row {row}: {verdict}: {reason}: "{text if len(text) <= 40 else text[:37] + "..."}"'
        for row, verdict, reason, text in flagged.head(MAX_PRINTED).itertuples(index=False)
    ]
    more = [f"and {len(flagged) - len(lines):,} more rows"] if len(flagged) > len(lines) else []
    return ["", *lines, *more, ""] if lines else []


def _format_page(
    file: Path, counts: pd.DataFrame, flagged: pd.DataFrame, advised: Sequence[str], leaked: Sequence[str]
) -> str:
    counts = check_pool.label_rows(counts)
    counts = counts.assign(share=counts["share"].map("{:.0%}".format, na_action="ignore").fillna(""))
    cut = f" (the first {MAX_ON_PAGE:,}; sentences.csv has all)" if len(flagged) > MAX_ON_PAGE else ""
    listed = flagged.head(MAX_ON_PAGE).itertuples(index=False)
    parts = [
        plain_page.table("Counts", ["part", "what", "number", "share"], counts.itertuples(index=False)),
        plain_page.table(f"Sentences that need attention{cut}", list(flagged.columns), listed),
        plain_page.table("Wording", ["of the accepted sentences"], [[line] for line in advised]),
        plain_page.table("Accepted sentences that overlap with a held-out probe", ["text"], [[t] for t in leaked]),
    ]
    return plain_page.page(f"Check of {shown(file.name)}", parts)
