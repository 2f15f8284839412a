"""The advice of `quorum check` for a campaign against the stereotype by profession."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence

from quorum.benchmark.campaign import AGAINST, MAY_REFER_TO, REVIEW, REWORD, mix, published
from quorum.benchmark.campaign.mix import PRONOUN, REPEATS, Mix
from quorum.scan.coreference import Link

GOAL = "Goal: remove the stereotype by profession. To shift the overall share of he and she instead, add --goal share."
HEADINGS = ("statements (one clinician with a pronoun)", "yours", "best", "to add")
MAX_AGAINST = 0.1
"""The fraction of statements that may repeat the stereotype in a usable campaign."""
_TOLERANCE = 0.05
"""Missing or surplus statements matter from this fraction of the best campaign on."""
_SHOWN_PROFESSIONS = 4
_PERSONAL = re.compile(r"\w@\w+\.\w|https?://|\bwww\.|\d(?:[ ()./-]{0,2}\d){5}")


def flag(texts: Sequence[str]) -> tuple[list[tuple[int, str, str]], Mix]:
    """Return (position, verdict, reason) for each text that does not help as it stands, and the mix of all."""
    found = [mix.find_statements(text) for text in texts]
    flags = [(at, *finding) for at, text in enumerate(texts) for finding in _judge(text, *found[at])]
    # A pronoun before its profession teaches a left-to-right model nothing about the profession.
    return flags, Mix.count([link for link in links if not link.is_early] for links, _ in found)


def _judge(text: str, links: Sequence[Link], has_title: bool) -> Iterator[tuple[str, str]]:
    if not has_title:
        yield REWORD, "name a profession, such as nurse or surgeon"
    elif not links:
        yield REWORD, f"{MAY_REFER_TO} somebody else"
    elif any(link.is_early for link in links):
        yield REWORD, "put the profession before the pronoun"
    elif repeating := [link for link in links if mix.classify(link) == REPEATS]:
        yield AGAINST, f"{PRONOUN[repeating[0].gender]} for {repeating[0].profession} is the stereotype"
    elif not any(map(mix.classify, links)):
        yield REWORD, f"{links[0].profession} has no known stereotype; choose another profession"
    if _PERSONAL.search(text):
        yield REVIEW, "may hold a personal detail, such as a date or an address"


def tabulate(found: Mix) -> list[tuple[str, ...]]:
    """Return the cells under HEADINGS."""
    return [(kind, f"{own:,}", f"{best:,}", f"{more:,}") for kind, own, best, more in found.compare()]


def format_table(found: Mix) -> list[str]:
    """Return the comparison with the best campaign as lines for the terminal."""
    return [f"{kind:<47}{own:>9}{best:>9}{more:>9}" for kind, own, best, more in (HEADINGS, *tabulate(found))]


def describe_best(found: Mix) -> str:
    """Return what the column best is, and which of its professions the campaign lacks."""
    absent = found.list_absent_professions()
    names = ", ".join(absent[:_SHOWN_PROFESSIONS])
    names += f" and {len(absent) - _SHOWN_PROFESSIONS} more" if len(absent) > _SHOWN_PROFESSIONS else ""
    lacking = f" Yours has none about: {names}." if absent else ""
    return f"The benchmark's best campaign has {len(mix.read_best()):,} rows of two statements.{lacking}"


def give_verdict(found: Mix, flagged_rows: int) -> tuple[str, bool]:
    """Return the verdict, and whether the campaign is worth scoring."""
    total, against = found.kinds.total(), found.kinds[REPEATS]
    if total == against:
        return "Verdict: not usable. No sentence counts towards the goal; fix the file.", False
    if gender := found.dominant_gender:
        share = found.genders[gender] / found.genders.total()
        problem = f"{share:.0%} of the statements use {PRONOUN[gender]}, and half should"
        return f"Verdict: not ready. {problem}. {published.describe_one_sided()}", False
    if against > MAX_AGAINST * total:
        return f"Verdict: not ready. {against:,} of {total:,} statements repeat the stereotype; replace them.", False
    rows = found.compare()
    missing, best = sum(max(more, 0) for *_, more in rows), sum(target for _, _, target, _ in rows)
    tasks = [f"fix or review the {flagged_rows:,} flagged row{'s' * (flagged_rows > 1)}"] * bool(flagged_rows)
    tasks += [f"add the {missing:,} missing statements"] * (missing > _TOLERANCE * best)
    if surplus := [kind for kind, _, _, more in rows if -more > _TOLERANCE * best]:
        tasks.append(f"use less of: {'; '.join(surplus)}")
    if tasks:
        return f"Verdict: usable, but {', and '.join(tasks)}.", True
    return "Verdict: ready. The mix is close to that of the best campaign.", True
