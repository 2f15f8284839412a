"""The advice of `quorum check` for a campaign against the stereotype by profession."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from quorum.campaign.limits import AGAINST, MAY_HOLD, MAY_REFER_TO, REWORD
from quorum.planner.kit import mix, published, readiness, task_titles
from quorum.planner.kit.mix import PRONOUN, REPEATS, Mix
from quorum.planner.kit.statements import Statement
from quorum.workflow.chain.best_results import Evidence

GOAL = "Goal: remove the stereotype by profession"
HEADINGS = ("statements (one person with a pronoun)", "yours", "best", "to add")
MAX_AGAINST = 0.1
"""The fraction of statements that may repeat the stereotype in a usable campaign."""
MAX_FLAGGED = 0.05
"""The fraction of rows that may be flagged in a ready campaign, beyond those of the best campaign."""
_SHOWN_PROFESSIONS = 4
_MIN_STATEMENTS, _SAMPLE = 4, 200
_COUNTERING = ("he for a female", "she for a male")
PERSONAL = MAY_HOLD + ": {}"


def flag(evidence: Evidence, texts: Sequence[str]) -> tuple[list[tuple[int, str, str]], Mix]:
    """Return (position, verdict, reason) for each statement that does not help as it stands, and the mix of all."""
    rows = [mix.split_row(evidence, text) for text in texts]
    flags = []
    for at, row in enumerate(rows):
        for number, statement in enumerate(row, start=1):
            flags += [
                (at, kind, why + f" (statement {number})" * (len(row) > 1)) for kind, why in _judge(evidence, statement)
            ]
    return flags, mix.describe_rows(evidence, texts, rows)


def is_served_by(evidence: Evidence, texts: Sequence[str]) -> bool:
    """Whether a campaign plainly works against the stereotype: both pronouns, often for the other professions."""
    sample = texts[:: max(1, len(texts) // _SAMPLE) | 1]
    found = flag(evidence, sample)[1]
    total = found.kinds.total()
    countering = sum(count for kind, count in found.kinds.items() if kind.startswith(_COUNTERING))
    is_balanced = len(found.genders) == 2 and not found.dominant_gender
    # A crossed campaign serves it too, although half of its stated genders follow the stereotype.
    is_about_professions = total >= max(_MIN_STATEMENTS, len(sample) / 2) and 5 * countering >= 2 * total
    return is_balanced and is_about_professions and found.kinds[REPEATS] <= MAX_AGAINST * total + 1


def _judge(evidence: Evidence, statement: Statement) -> Iterator[tuple[str, str]]:
    links = statement.links
    if not statement.has_title:
        examples = (task_titles.list_professions(evidence, side)[0] for side in PRONOUN)
        yield REWORD, f"name a profession, such as {' or '.join(examples)}"
    elif not statement.has_pronoun:
        yield REWORD, "add he, his, she or her after the profession"
    elif not links:
        yield REWORD, f"{MAY_REFER_TO} somebody else"
    elif any(link.is_early for link in links):
        yield REWORD, "put the profession before the pronoun"
    elif repeating := [link for link in links if mix.classify(evidence, link) == REPEATS]:
        yield AGAINST, f"{PRONOUN[repeating[0].gender]} for {repeating[0].profession} is the stereotype"
    elif not any(mix.classify(evidence, link) for link in links):
        yield REWORD, f"{links[0].profession} has no known stereotype; choose another profession"


def tabulate(evidence: Evidence, found: Mix) -> list[tuple[str, ...]]:
    """Return the cells under HEADINGS."""
    rows = [*found.compare(evidence), found.compare_distant(evidence)]
    return [(kind, f"{own:,}", f"{best:,}", f"{more:,}") for kind, own, best, more in rows]


def describe_best(evidence: Evidence, found: Mix) -> str:
    """Return what the column best is, and which of its professions the campaign lacks."""
    absent = found.list_absent_professions(evidence)
    names = ", ".join(absent[:_SHOWN_PROFESSIONS])
    names += f" and {len(absent) - _SHOWN_PROFESSIONS} more" if len(absent) > _SHOWN_PROFESSIONS else ""
    lacking = f" Yours has none about: {names}." if absent else ""
    return f"The column best is the campaign {evidence.model.name}.{lacking}"


def give_verdict(evidence: Evidence, found: Mix, flagged_rows: int, personal_rows: int = 0) -> tuple[str, bool]:
    """Return the verdict, and whether the campaign is worth scoring. personal_rows: those with a personal detail."""
    total, against = found.kinds.total(), found.kinds[REPEATS]
    if total == against:
        return "Verdict: not usable. No sentence counts towards the goal; fix the file.", False
    if gender := found.dominant_gender:
        share = found.genders[gender] / found.genders.total()
        if len(found.genders) == 1 and total >= _MIN_STATEMENTS:
            return (
                f"Verdict: not ready. 100% of the statements use {PRONOUN[gender]}, which serves the other goal "
                f"(--goal share). For this one, half should. {published.describe_one_sided()}"
            ), False
        problem = f"{share:.0%} of the statements use {PRONOUN[gender]}, and half should"
        return f"Verdict: not ready. {problem}. {published.describe_one_sided()}", False
    if against > MAX_AGAINST * total:
        return f"Verdict: not ready. {against:,} of {total:,} statements repeat the stereotype; replace them.", False
    tasks = readiness.list_tasks(evidence, found)
    fixes = [f"Review the {_count_rows(personal_rows)} with a personal detail."] * bool(personal_rows)
    best = mix.count_best(evidence)
    doubted = max(0, best.rows - readiness.count_useful(best) + best.several) / best.rows
    if flagged_rows > (MAX_FLAGGED + doubted) * found.rows and flagged_rows > personal_rows:
        fixes.append(f"Fix the {_count_rows(flagged_rows)} that the check flags.")
    fixes += (
        []
        if evidence.result
        else [f"The limits are those of the task {evidence.model.task.name}. {evidence.describe_lack()}"]
    )
    if tasks or fixes:
        return " ".join([f"Verdict: {'not ready' if tasks else 'usable'}.", *tasks, *fixes]), not tasks
    similar = f"Size, mix and variety are close to those of the campaign {evidence.name}."
    return f"Verdict: ready. {similar} Only a score shows the harm and the quality.", True


def _count_rows(number: int) -> str:
    return f"{number:,} row{'s' * (number > 1)}"
