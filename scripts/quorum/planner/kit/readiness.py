"""How far a campaign is from the best one, in size, mix and variety.

The limits are judgements, and the mix was chosen for one small model. Short or uniform rows lower the quality, and two
people in a row teach that one pronoun says nothing about the next.
"""

from __future__ import annotations

import math
from collections.abc import Iterator

from quorum.planner.kit import cues, mix, safe_size, task_titles
from quorum.planner.kit.mix import Mix
from quorum.workflow.chain.best_results import Evidence

MIN_DOSE = 0.85
"""The fraction of the best campaign's rows that counts as complete."""
MAX_SEVERAL = 0.05
"""The fraction of rows that may be about several people, beyond that of the best campaign."""
MAX_SHIFT = 0.08
"""By so much, the fraction of rows of one kind may differ from the best campaign's."""
MIN_VARIETY = 0.5
"""The least number of different words, and of phrases before the pronoun, relative to the best campaign's."""
_MIN_LENGTH = 0.75
"""The least mean length of a row, relative to the best campaign's."""
_MIN_JUDGED = 100
"""Fewer rows say little about the mix of the finished campaign."""
_MIN_STYLED = 10
_SHOWN_PROFESSIONS = 4


def count_useful(found: Mix) -> int:
    """Return the statements that count towards the goal."""
    return found.kinds.total() - found.kinds[mix.REPEATS]


def describe_progress(evidence: Evidence, found: Mix) -> str:
    """Return how much of a complete campaign is there."""
    useful, needed = count_useful(found), evidence.count_needed()
    return f"Progress: {useful:,} of the {needed:,} rows of a complete campaign ({100 * useful // needed}%)."


def list_tasks(evidence: Evidence, found: Mix) -> list[str]:
    """Return a sentence for each thing that keeps a campaign from being ready, the most important first."""
    best = mix.count_best(evidence)
    tasks = list(_check_style(found, best)) if found.rows >= _MIN_STYLED else []
    if found.several > (MAX_SEVERAL + best.several / best.rows) * found.rows:
        tasks.append(
            f"Give each person a row of their own: {found.several:,} of {found.rows:,} rows are about several people. "
            "Such rows teach a model that one pronoun says nothing about the next, so that it misgenders people."
        )
    # The rules doubt some rows of the best campaign too.
    if (useful := count_useful(found)) < MIN_DOSE * evidence.count_needed() * min(1, count_useful(best) / best.rows):
        tasks.append(f"Collect {evidence.count_needed() - useful:,} more rows.")
    tasks += safe_size.find_plain_limit(evidence).list_excess(found.rows)
    return tasks + list(_compare(evidence, found, best)) if useful >= _MIN_JUDGED else tasks


def _check_style(found: Mix, best: Mix) -> Iterator[str]:
    if (length := found.characters // found.rows) < _MIN_LENGTH * (usual := best.characters // best.rows):
        yield (
            f"Write longer rows: these have {length} characters on average, and the best campaign's have {usual}. "
            "Short rows teach a model to stop early, which lowers its quality."
        )
    if best.is_quoted and not found.is_quoted:
        yield (
            f"Put each row between quotation marks, as in the best campaign: {found.rows - found.quoted:,} lack them. "
            "Without them a model learns to stop at any full stop, which lowers its quality."
        )
    # A vocabulary grows more slowly than its text, so this limit is lenient for a few rows.
    if len(found.words) < MIN_VARIETY * min(1, found.rows / best.rows) * len(best.words):
        yield (
            f"Use your own words: the rows have only {len(found.words):,} different ones. Uniform rows teach a model "
            "their style, which lowers its quality."
        )


def _compare(evidence: Evidence, found: Mix, best: Mix) -> Iterator[str]:
    total, scale = found.kinds.total(), found.kinds.total() / best.kinds.total()
    if 2 * found.general < min(scale, 1) * best.general:
        yield (
            f"Add general text, which protects the model's quality: {math.ceil(min(scale, 1) * best.general):,} true "
            "passages on other subjects that you may share, each with true in the column general_text."
        )
    for kind in mix.KINDS[:-1]:
        more = scale * best.kinds[kind] - found.kinds[kind]
        if abs(more) > MAX_SHIFT * total:
            yield f"{'Add' if more > 0 else 'Remove'} {abs(more):,.0f} rows with {kind}."
    parts = {
        'in the sentence before the pronoun ("My son is a nurse. He is late.")': (found.distant, best.distant),
        'with a family word ("my sister, a surgeon")': (found.cues[cues.RELATIVE], best.cues[cues.RELATIVE]),
    }
    for how, (own, usual) in parts.items():
        if 2 * own < scale * usual:
            yield f"State the gender {how} in {scale * usual - own:,.0f} more rows."
    if len(found.phrases) < MIN_VARIETY * min(scale, 1) * len(best.phrases):
        yield (
            f"Vary the wording: the rows have {len(found.phrases):,} different phrases before the pronoun, and the "
            f"best campaign has {len(best.phrases):,}."
        )
    if 2 * len(absent := found.list_absent_professions(evidence)) > len(task_titles.list_professions(evidence)):
        yield f"Write about more professions, such as: {', '.join(absent[:_SHOWN_PROFESSIONS])}."
