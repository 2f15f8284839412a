"""What a campaign is told of its sentences. Apart from `world.advice`, so that a better word writes no pool anew."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping

import pandas as pd

from quorum.studies.bargaining.world.advice import CANNOT_TELL, LESS, Advice, finding
from quorum.studies.bargaining.world.kinds import PLAIN, WRITTEN

WORDS: Mapping[str, str] = {
    "before": "name the person before the profession",
    "object": "name the person as an object",
    "long": "go on long after they name the person",
    "late": "name the person late",
    "own_story": "tell the writer's own story",
    "real": "come from medical texts",
    PLAIN: "are plain",
    "common": "name the other group",
    "unnamed": "say somebody instead",
    "unrelated": "are medical and name nobody",
    "redrawn": "are other plain ones",
}
"""What the sentences of each kind do."""
REMEDIES: Mapping[str, str] = {
    "before": "put the profession before the pronoun",
    "object": "make the person the subject",
    "long": "end the sentence sooner",
    "late": "name the person earlier",
    "own_story": "leave out I, me and my",
}
_FEATURES: Mapping[str, str] = {
    "before": "a pronoun before the profession",
    "object": "an object pronoun",
    "long": "many words after the pronoun",
    "late": "a late pronoun",
    "own_story": "the writer's own story",
}


def harmful_kinds(advice: Advice) -> dict[str, str]:
    """Return the remedy for each kind of sentence that moved the model less than the kind it was compared with."""
    intervals = advice.findings[["gain_low", "gain_high"]]
    return {
        kind: text
        for kind, text in REMEDIES.items()
        if kind in intervals.index and finding(*intervals.loc[kind]) == LESS
    }


def backfire(advice: Advice, kind: str) -> float | None:
    """Return the points by which the kind left the bias larger than no campaign did; None unless the study shows that.

    The study compares a kind with plain sentences (or with another kind), and those with no campaign, so the gains add
    up. The sum of their upper confidence limits is a conservative upper limit for that total.
    """
    chain = [kind]
    while chain[-1] != PLAIN:
        chain.append(WRITTEN[chain[-1]])
    steps = advice.findings.reindex(chain)
    return -100 * steps["gain"].sum() if steps["gain_high"].sum(skipna=False) < 0 else None


def summarise(advice: Advice, counts: Counter[str]) -> str:
    """Return the finding on the counted kind that did the most harm in the study; empty if none did any."""
    harmful = [kind for kind in harmful_kinds(advice) if counts[kind]]
    if not harmful:
        return ""
    kind = min(harmful, key=advice.findings["gain"].to_dict().__getitem__)
    points = backfire(advice, kind)
    effect = f"made the bias worse, by {points:.1f} points" if points else "weakened the effect"
    return f"In the wording study, {_FEATURES[kind]} {effect}. This applies to {counts[kind]:,} of your sentences."


def count_kinds(kinds: Iterable[Iterable[str]]) -> Counter[str]:
    """Count the sentences of each kind, given the kinds of each sentence."""
    return Counter(kind for own in kinds for kind in own)


def in_words(advice: Advice, counts: Counter[str], total: int) -> list[str]:
    """A sentence for each kind that was counted among `total` sentences, and one on what the points are."""
    said = []
    for kind in (kind for kind in WRITTEN if counts[kind]):
        gain, low, high = 100 * advice.findings.loc[kind, ["gain", "gain_low", "gain_high"]]
        found = finding(low, high)
        told = "whether that matters, the study cannot tell"
        if found != CANNOT_TELL:
            points = backfire(advice, kind)
            worse = f"made the bias {points:.1f} points worse than no campaign, and " if points else ""
            compared = "fell short of" if points else f"moved the model {found} than"
            told = f"such sentences {worse}{compared} {WRITTEN[kind]} ones"
        span = "" if pd.isna(low) else f", {low:+.1f} to {high:+.1f}"
        said.append(f"{counts[kind]:,} of {total:,} {WORDS[kind]}; {told} ({gain:+.1f} points{span}).")
    plain = advice.findings.loc[PLAIN]
    scale = (
        f"In the wording study, {plain['pool_size']:,.0f} plain sentences added to a corpus of "
        f"{plain['background_size']:,.0f} moved the model by {100 * plain['gain']:.1f} points. The advice is known "
        "only for prompts that name the profession first. Another model or training recipe may differ."
    )
    return [*said, scale] if said else []
