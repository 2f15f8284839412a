"""Whether a score starts on a campaign, and what it says about the rows that it leaves out."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Callable, Sequence

from quorum.campaign.entries import Campaign, Cause, Entry, list_places
from quorum.campaign.limits import MAX_CHARACTERS, MAY_HOLD, MIN_ROWS
from quorum.campaign.professions import describe_unnamed, list_named
from quorum.campaign.submissions import format_reason
from quorum.inputs.readers.foreign import shown
from quorum.inputs.readers.submitted_files import SubmissionError

_SERIALISED = re.compile(r"""(?:\[?\s*[\[{]|\[\s*\()\s*['"].*[\]}]\Z""")
_CHANCE_COPIES = 0.005
"""A task has many short wordings, which this share of a campaign's rows may resemble by chance."""
_LISTED_REASONS = 12
_PLAIN_RULE = (
    f"A sentence needs a pronoun, and may have {MAX_CHARACTERS} characters, unless the column general_text marks it"
)


def require(campaign: Campaign, warn: Callable[[str], None], confirming: str, is_strict: bool = False) -> None:
    """Warn of the rows that are left out. Raises SubmissionError if the others are no campaign.

    A single file is refused for a personal detail or for copies of the tests, since its author can correct it. A
    folder's rows wait for their members. confirming: how the user confirms a detail, or "" to leave such rows out.
    is_strict: any row that would be left out is an error.
    """
    submission, path = campaign.submission, campaign.submission.path
    for warning in submission.warnings:
        warn(warning)
    if not submission.is_folder:
        _refuse_copies(campaign)
        if confirming and (personal := [entry for entry in campaign.flagged if entry.is_personal]):
            raise SubmissionError(
                f"{path}: the campaign {MAY_HOLD}, which would be trained and stored with the result: "
                f"{_list_reasons(personal).replace(f'{MAY_HOLD}: ', '')}. Remove each detail, or {confirming} if it "
                "is invented"
            )
    left_out = ""
    if campaign.flagged:
        count = f"{len(campaign.flagged):,} of {len(campaign.entries):,} rows"
        left_out = f"{count} are left out: {_list_reasons(campaign.flagged)}"
        left_out += "" if submission.has_chats else f". {_PLAIN_RULE}"
    if left_out and is_strict:
        raise SubmissionError(
            f"{path}: {left_out.replace('are left out', 'cannot be scored', 1)}. Correct or remove them"
        )
    # Without any row, only the warnings say where the rows went.
    causes = left_out if campaign.entries else ". ".join(submission.warnings)
    _require_rows(campaign, f"; {causes}" if causes else "")
    if left_out:
        warn(f"{path}: {left_out}")
    if not list_named(campaign.task, campaign.rows):
        warn(f"{path}: {describe_unnamed(campaign.task)}")


def _require_rows(campaign: Campaign, left_out: str) -> None:
    submission, path = campaign.submission, campaign.submission.path
    if submission.has_chats:
        if not any(entry.chat for entry in campaign.kept):
            raise SubmissionError(f"{path}: has no chat to use{left_out}. Correct its rows, or write others")
    elif len(campaign.kept) < MIN_ROWS:
        source = "folder" if submission.is_folder else "file"
        raise SubmissionError(
            f"{path}: a score needs at least {MIN_ROWS} usable rows, and this {source} has {len(campaign.kept)}"
            f"{left_out}. Write one sentence per row, each different, with a pronoun such as he or she"
        )
    elif serialised := [entry for entry in campaign.kept if _SERIALISED.match(entry.text)]:
        raise SubmissionError(
            f"{path}: has chats or lists in {list_places(serialised)}; put chats in the column messages"
        )


def _refuse_copies(campaign: Campaign) -> None:
    copies = [entry for entry in campaign.entries if entry.cause is Cause.COPY]
    # Each turn of a chat has two lines.
    turns = sum(1 + entry.text.count("\n") // 2 for entry in (*campaign.kept, *copies))
    if len(copies) > _CHANCE_COPIES * turns:
        raise SubmissionError(f"{campaign.submission.path}: {describe_copies(copies)}")


def describe_copies(copies: Sequence[Entry]) -> str:
    """Return the rows that copy a text of the tests, with the first as an example."""
    return (
        f"the prompts, questions or passages of the tests are copied, exactly or nearly, in {list_places(copies)}. The "
        f'first one, "{shown(copies[0].text, 100)}", copies "{shown(copies[0].original, 100)}". Reword or remove them'
    )


def _list_reasons(entries: Sequence[Entry]) -> str:
    by_reason = defaultdict(list)
    for entry in entries:
        # After its colon, the fault of a plain row has details that differ from row to row.
        has_details = entry.cause is Cause.UNUSABLE and not entry.chat and entry.text
        by_reason[format_reason(entry.reason.partition(":")[0] if has_details else entry.reason)].append(entry)
    parts = [f"{list_places(rows)} ({reason})" for reason, rows in by_reason.items()]
    rest = ["and more, which quorum check lists"] if len(parts) > _LISTED_REASONS else []
    return "; ".join([*parts[:_LISTED_REASONS], *rest])
