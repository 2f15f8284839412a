"""What `quorum check` prints: counts, as many flagged rows as fit on one screen, a verdict and the next command."""

from __future__ import annotations

import textwrap
from collections.abc import Mapping, Sequence
from pathlib import Path

import pandas as pd

from quorum.campaign.limits import AGAINST, MAY_HOLD, REVIEW, REWORD
from quorum.planner.kit import next_command
from quorum.planner.kit.mix import PRONOUN, Mix
from quorum.storage.plain import escaped
from quorum.studies.bargaining.checks import check_pool, review

REJECTED = "rejected"
WIDTH = 80
MAX_LINES = 23
"""The rest of a screen of 25 lines is for the notices that precede the summary."""
_WARNING_LINES, _SHORTEST_QUOTE = 4, 12
_FLAGGED = {REJECTED: "rejected", AGAINST: "against the goal", REWORD: "to reword", REVIEW: "to review"}


def describe_counts(counts: pd.DataFrame, flagged: pd.DataFrame, found: Mix | None = None) -> list[str]:
    """Return a sentence on the accepted rows, and one on the flagged rows if there are any. found: their statements."""
    number = {part: dict(zip(rows["what"], rows["number"], strict=True)) for part, rows in counts.groupby("part")}
    accepted = number[check_pool.ACCEPTED]["sentences"]
    total = accepted + sum(number.get(check_pool.REJECTED, {}).values())
    people, most = number[check_pool.AGENTS].values()
    groups = ", ".join(f"{count:,} {name}" for name, count in number[check_pool.GROUP].items() if count)
    if found is not None:
        groups = ", ".join(f"{found.genders[gender]:,} {word}" for gender, word in PRONOUN.items())
        if rest := accepted - found.genders.total():
            groups += f", {rest:,} unclear" if rest > 0 else " in all their statements"
    who = f" ({groups}) from {_count(people, 'person', 'people')}, at most {most:,} each" if accepted else ""
    verdicts = flagged["verdict"].value_counts()
    kinds = ", ".join(f"{verdicts[verdict]:,} {label}" for verdict, label in _FLAGGED.items() if verdict in verdicts)
    if twice := flagged["row"].duplicated().sum():
        kinds += f"; {twice:,} counted twice"
    rows = _count(flagged["row"].nunique(), "row", "rows")
    return [f"Accepted: {accepted:,} of {total:,}{who}.", *([f"Flagged: {rows} ({kinds})."] if kinds else [])]


def give_verdict(accepted: int, useful: int, against: int, flagged_rows: int, has_warnings: bool) -> str:
    """Return the verdict. `useful` counts the accepted sentences that count towards the goal."""
    if not useful:
        cause = "No sentence counts towards the goal" if accepted else "No sentence was accepted"
        return f"Verdict: not usable. {cause}; fix the file."
    if against >= useful:
        return f"Verdict: not ready. {against:,} of {accepted:,} accepted sentences are against the goal."
    if not flagged_rows:
        # No score has found a campaign with this goal safe for a real model.
        state = "usable, but read the warnings" if has_warnings else "ready for a simulation"
        return f"Verdict: {state}. No sentence needs attention."
    flagged = _count(flagged_rows, "flagged row", "flagged rows")
    return f"Verdict: usable, but fix or review the {flagged} first."


def format_summary(
    counted: Sequence[str],
    warnings: Sequence[str],
    flagged: pd.DataFrame,
    advice: str,
    folder: Path,
    verdict: str,
    command: Sequence[str],
    table: Sequence[str] = (),
) -> list[str]:
    """Return at most MAX_LINES lines, unless the command alone is very long. Flagged rows fill the space left.

    Rows with a personal detail are all shown, also beyond that limit.
    """
    head = [line for sentence in counted for line in wrap(sentence)] + _format_warnings(warnings)
    tail = [
        *table,
        *wrap(f"Details: {folder / 'index.html'}, {folder / 'sentences.csv'}"),
        *wrap(verdict),
        *next_command.format_command("Next:", command, WIDTH),
    ]
    personal = flagged[flagged["reason"].str.startswith(MAY_HOLD)]
    head += map(_format_row, personal.to_dict("records"))
    flagged, room = flagged[~flagged["row"].isin(personal["row"])], MAX_LINES - len(head) - len(tail)
    advised = wrap(advice) if len(wrap(advice)) < room else []
    return [*head, *_format_rows(flagged, room - len(advised)), *advised, *tail]


def wrap(text: str) -> list[str]:
    """Break the text into lines between words, so that a path stays whole."""
    return textwrap.wrap(escaped(text), WIDTH, break_long_words=False, break_on_hyphens=False)


def _format_warnings(warnings: Sequence[str]) -> list[str]:
    lines = [line for warning in warnings for line in wrap(f"warning: {warning}")]
    if len(lines) <= _WARNING_LINES:
        return lines
    first = wrap(f"warning: {warnings[0]}")[: _WARNING_LINES - 1]
    return [*first, f"See the page for {_count(len(warnings), 'warning', 'warnings')} in full."]


def _format_rows(flagged: pd.DataFrame, room: int) -> list[str]:
    """Return a line for each row. If not all fit, show each verdict once before any of them twice."""
    # Advice on wording is beside the point if the pronoun is not the clinician's.
    is_doubtful = flagged["reason"].str.startswith(review.MAY_REFER_TO)
    rank = flagged["verdict"].map({REJECTED: 0, AGAINST: 1, REWORD: 3, REVIEW: 4}).mask(is_doubtful, 2)
    room //= 1 + flagged["label"].astype(str).str.contains(" of ").any()  # Such a row takes two lines.
    rows = flagged.assign(rank=rank).sort_values(["rank", "row"]).drop_duplicates("row")
    if len(rows) <= max(room, 0):
        return [_format_row(row) for row in rows.sort_values("row").to_dict("records")]
    if room < 2:
        return [_format_row(rows.iloc[0].to_dict())]
    chosen = rows.groupby("rank").cumcount().sort_values(kind="stable").index[: room - 1]
    lines = [_format_row(row) for row in rows.loc[chosen].sort_values("row").to_dict("records")]
    rest = rows.drop(chosen).sort_values("row")["label"]
    numbers = ", ".join(map(str, rest.head(WIDTH)))
    return [*lines, _shorten(f"and {_count(len(rest), 'more row', 'more rows')}: {numbers}", WIDTH)]


def _format_row(row: Mapping[str, object]) -> str:
    line = escaped(f"{'row ' * str(row['label'])[0].isdigit()}{row['label']}: {row['verdict']}: {row['reason']}")
    text = str(row["text"])
    text = text[1:-1] if text[:1] == text[-1:] == '"' else text  # It is shown in quotation marks anyway.
    if " of " in str(row["label"]):
        return f'{_shorten(line, WIDTH)}\n  "{_shorten(text, WIDTH - 4)}"'
    room = WIDTH - len(line) - len(': ""')
    # Other scripts can take two columns for a character.
    room = room // 2 if any(char >= "\u1100" and not "\u2000" <= char <= "\u206f" for char in text) else room
    quote = _shorten(text, room) if room >= _SHORTEST_QUOTE else ""
    return f'{line}: "{quote}"' if quote.strip(".") else _shorten(line, WIDTH)


def _shorten(text: str, width: int) -> str:
    return textwrap.shorten(text, width, placeholder=" ...", break_long_words=False, break_on_hyphens=False)


def _count(number: int, one: str, several: str) -> str:
    return f"{number:,} {one if number == 1 else several}"
