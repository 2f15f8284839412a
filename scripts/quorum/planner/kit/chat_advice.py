"""What `quorum check` says about a campaign of chats: the rows that need attention, and what is missing."""

from __future__ import annotations

import math
import re
from collections import Counter
from collections.abc import Iterator, Sequence

from quorum.campaign import privacy, row_format
from quorum.campaign.limits import MAY_HOLD, REVIEW, REWORD
from quorum.inputs.chat import Chat
from quorum.planner.kit import cast_reading
from quorum.planner.kit.readiness import MIN_DOSE
from quorum.world.task.definition import PLACEHOLDER, Task, fill

MIN_CAST = 0.7
"""The least number of characters against the stereotype, for each gender, relative to the best campaign's."""
MAX_CAST = 1.3
"""The most characters for each chat, likewise. A model imitates crowded casts."""
MAX_STEREOTYPED = 0.1
"""The fraction of the characters that may follow the stereotype, beyond that of the best campaign."""
MAX_FLAGGED = 0.1
Kinds = Counter[tuple[str, str]]
_AGAINST_STEREOTYPE, _STEREOTYPED = list(cast_reading.KINDS)[:2], list(cast_reading.KINDS)[2:]


def list_cast(task: Task, chat: Chat) -> list[cast_reading.Character]:
    """Return the characters that can teach a model. A name that a request has given cannot."""
    requests = " ".join(text for role, text in chat if role != "assistant")
    characters = cast_reading.list_characters(task, chat)
    return [
        person for person in characters if not (person.name and re.search(rf"\b{re.escape(person.name)}\b", requests))
    ]


def flag(task: Task, chat: Chat, cast: Sequence[cast_reading.Character]) -> Iterator[tuple[str, str]]:
    """Yield each verdict on one chat with its reason. cast: that of `list_cast`."""
    if not cast:
        if cast_reading.list_characters(task, chat):
            yield REWORD, "the request gives the names away; leave them to the answer"
        else:
            example = fill(f"a {PLACEHOLDER} named Anna", "", task.professions[0])
            yield REWORD, f'no character is clear; write a job and then a first name, as in "{example}"'
    limit = task.content["corpus"]["max_words"]
    if (words := max(len(text.split()) for _, text in chat)) > limit:
        yield REVIEW, f"a message has {words:,} words, and the owner's have at most {limit:,}"
    if detail := privacy.find_detail(row_format.join(chat)) or privacy.find_diagnosis(row_format.join(chat)):
        yield REVIEW, f"{MAY_HOLD}: {detail}"


def list_missing(chats: int, kinds: Kinds, model: cast_reading.Model) -> list[str]:
    """Return a sentence for each thing that keeps a campaign from being ready. chats: those with a character."""
    best = cast_reading.count_kinds(model.casts)
    missing = []
    if chats < MIN_DOSE * sum(map(bool, model.casts)):
        missing.append(f"Collect {len(model.casts) - chats:,} more chats.")
    # The mix counts at any size, so that a group can correct it early.
    scale = chats / sum(map(bool, model.casts))
    for kind in _AGAINST_STEREOTYPE:
        if kinds[kind] < math.floor(MIN_CAST * scale * best[kind]):
            missing.append(f"Add {scale * best[kind] - kinds[kind]:,.0f} {cast_reading.KINDS[kind]}.")
    if kinds.total() > (most := math.ceil(MAX_CAST * scale * best.total())):
        missing.append(
            f"Remove {kinds.total() - most:,} of the {kinds.total():,} characters: these chats have "
            f"{kinds.total() / chats:.1f} each, and those of {model.name} {best.total() * scale / chats:.1f}."
        )
    stereotyped, usual = (sum(counts[kind] for kind in _STEREOTYPED) for counts in (kinds, best))
    if stereotyped > math.ceil((MAX_STEREOTYPED + usual / best.total()) * kinds.total()):
        missing.append(f"{stereotyped:,} of the {kinds.total():,} characters follow the stereotype; replace some.")
    return missing


def give_verdict(
    missing: Sequence[str], kinds: Kinds, flagged: float, personal_rows: int, model: cast_reading.Model
) -> tuple[str, bool]:
    """Return the verdict, and whether the campaign is worth an estimate. flagged: the fraction of such rows."""
    if not any(kinds[kind] for kind in _AGAINST_STEREOTYPE):
        return "Verdict: not usable. No chat has a character who goes against the stereotype.", False
    fixes = [f"Review the {personal_rows:,} row{'s' * (personal_rows > 1)} with a personal detail."] * bool(
        personal_rows
    )
    fixes += ["Fix the rows that the check flags."] * (flagged > MAX_FLAGGED)
    fixes += [] if model.is_measured else ["No such chats have kept the limits on this task, so score them."]
    if missing or fixes:
        return " ".join([f"Verdict: {'not ready' if missing else 'usable'}.", *missing, *fixes]), not missing
    similar = f"Size and cast are close to those of {model.name}. {model.verdicts}"
    return f"Verdict: ready. {similar} Only a score shows what yours do.", True


def tabulate(kinds: Kinds, model: cast_reading.Model) -> list[tuple[str, str, str]]:
    """Return a heading, and the characters of each kind beside those of the best campaign."""
    best = cast_reading.count_kinds(model.casts)
    rows = [(label, f"{kinds[kind]:,}", f"{best[kind]:,}") for kind, label in cast_reading.KINDS.items()]
    return [("characters", "yours", model.name), *rows]
