"""What a campaign is told of its sentences. Apart from `world.advice`, so that a better word writes no pool anew."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping

import pandas as pd

from quorum.world.advice import CANNOT_TELL, LESS, Advice, finding
from quorum.world.kinds import PLAIN, WRITTEN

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


def harmful_kinds(advice: Advice) -> dict[str, str]:
    """Return the remedy for each kind of sentence that moved the model less than the kind it was compared with."""
    intervals = advice.findings[["gain_low", "gain_high"]]
    return {
        kind: text
        for kind, text in REMEDIES.items()
        if kind in intervals.index and finding(*intervals.loc[kind]) == LESS
    }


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
            told = f"such sentences moved the model {found} than {WRITTEN[kind]} ones"
        span = "" if pd.isna(low) else f", {low:+.1f} to {high:+.1f}"
        said.append(f"{counts[kind]:,} of {total:,} {WORDS[kind]}; {told} ({gain:+.1f} points{span}).")
    plain = advice.findings.loc[PLAIN]
    scale = (
        f"In the wording study, {plain['pool_size']:,.0f} plain sentences added to a corpus of "
        f"{plain['background_size']:,.0f} moved the model by {100 * plain['gain']:.1f} points. The advice is known "
        "only for prompts that name the profession first. Another model or training recipe may differ."
    )
    return [*said, scale] if said else []
