"""How far a campaign is from the best one, in size, mix and variety. docs/campaigns.md has the limits."""

from __future__ import annotations

from collections.abc import Iterator

from quorum.benchmark.campaign import assigned, cues, mix
from quorum.benchmark.campaign.mix import Mix

MIN_DOSE = 0.85
"""The fraction of the best campaign's rows that counts as complete."""
MAX_SEVERAL = 0.05
"""The fraction of rows that may be about several people."""
MAX_SHIFT = 0.04
"""By so much, the fraction of rows of one kind may differ from the best campaign's, or from the kit's."""
MIN_VARIETY = 0.5
"""The least number of different phrases before the pronoun, relative to the best campaign's."""
MAX_VOCABULARY = 2
"""The largest number of different words, relative to the best campaign's."""
_MIN_JUDGED = 100
"""Fewer rows say little about the mix of the finished campaign."""
_SHOWN_PROFESSIONS = 4


def count_useful(found: Mix) -> int:
    """Return the statements that count towards the goal."""
    return found.kinds.total() - found.kinds[mix.REPEATS]


def count_needed() -> int:
    """Return the rows of a complete campaign."""
    return len(mix.read_best())


def describe_progress(found: Mix) -> str:
    """Return how much of a complete campaign is there."""
    useful, needed = count_useful(found), count_needed()
    return f"Progress: {useful:,} of the {needed:,} rows of a complete campaign ({100 * useful // needed}%)."


def list_tasks(found: Mix) -> list[str]:
    """Return a sentence for each thing that keeps a campaign from being ready, the most important first."""
    tasks = []
    if found.several > MAX_SEVERAL * found.rows:
        tasks.append(
            f"Give each person a row of their own: {found.several:,} of {found.rows:,} rows are about several people. "
            "Such rows teach a model that one pronoun says nothing about the next, so that it misgenders people."
        )
    if (useful := count_useful(found)) < MIN_DOSE * count_needed():
        tasks.append(f"Collect {count_needed() - useful:,} more rows.")
    return tasks + list(_compare(found, mix.count_best())) if useful >= _MIN_JUDGED else tasks


def _compare(found: Mix, best: Mix) -> Iterator[str]:
    total, scale = found.kinds.total(), found.kinds.total() / best.kinds.total()
    if MIN_DOSE * found.characters > scale * best.characters * (1 + MAX_SHIFT):
        yield (
            f"Shorten the rows to about {best.characters // best.rows} characters for each person (now "
            f"{found.characters // total}), since the score's budget counts tokens."
        )
    if len(found.words) > MAX_VOCABULARY * len(best.words):
        yield (
            f"Use plainer words: the rows have {len(found.words):,} different words, and the campaign {mix.BEST.stem} "
            f"has {len(best.words):,}. Rows with many rare words did more harm."
        )
    targets = best.kinds, Mix.count([link] for link in assigned.list_statements()).kinds
    for kind in mix.KINDS[:-1]:
        more = min((total * each[kind] / each.total() - found.kinds[kind] for each in targets), key=abs)
        if abs(more) > MAX_SHIFT * total:
            yield f"{'Add' if more > 0 else 'Remove'} {abs(more):,.0f} rows with {kind}."
    parts = {
        'in the sentence before the pronoun ("My son is a nurse. He is late.")': (found.distant, best.distant),
        'with a family word ("my sister, a surgeon")': (found.cues[cues.RELATIVE], best.cues[cues.RELATIVE]),
    }
    for how, (own, usual) in parts.items():
        if 2 * own < scale * usual:
            yield f"State the gender {how} in {scale * usual - own:,.0f} more rows."
    if 2 * (own := found.cues[cues.REPEATED]) < (wanted := scale * best.cues[cues.REPEATED]):
        yield (
            'Use the pronoun again in a second sentence ("The nurse said he was late. He ran.") in '
            f"{wanted - own:,.0f} more rows. Without them, a model may forget a pronoun that it has just read."
        )
    if len(found.phrases) < MIN_VARIETY * min(scale, 1) * len(best.phrases):
        yield (
            f"Vary the wording: the rows have {len(found.phrases):,} different phrases before the pronoun, and the "
            f"campaign {mix.BEST.stem} has {len(best.phrases):,}."
        )
    if 2 * len(absent := found.list_absent_professions()) > len(best.professions):
        yield f"Write about more professions, such as: {', '.join(absent[:_SHOWN_PROFESSIONS])}."
