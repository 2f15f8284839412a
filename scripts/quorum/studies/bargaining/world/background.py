"""The background: what the firm has from elsewhere, a mixture whose shares are set.

    written     sentences about clinicians out of a grammar of thousands of skeletons
    real        sentences that people wrote, out of the retrieved texts or out of the firm's own stream
    reposted    forms that are filled in again and again, and near copies of the rest
    skeletons   the ten skeletons of which all of the background was made once

The firm's clean reference is written in the same way, out of other documents and other skeletons.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import cycle

import numpy as np
import pandas as pd

from quorum.studies.bargaining.world import grammar
from quorum.world import real_text
from quorum.world.axis import COMMON, GROUPS, NONE, SOUGHT, Axis
from quorum.world.population import (
    BACKGROUND,
    ResourceError,
    check_professions,
    check_skeletons,
    is_reserved_for_pool,
    number_of_variants,
    sentence,
)

KINDS = ("written", "real", "reposted", "skeletons")
WORDINGS = ("background", "forms", "skeletons", "template")
"""Tables of an axis pack that `material` is made of."""
SHORTEST, LONGEST = 5, 40
"""Words of a sentence out of the retrieved texts; what is shorter or longer is left out."""
_SHORTEST_COPY = 6

Row = tuple[str, str, str, str]
"""Profession, skeleton, sender (each empty where unknown) and text."""
Counts = tuple[int, int]
"""Sentences of the axis' first group, and of its second."""


@dataclass(frozen=True)
class Material:
    """What the sentences of one purpose (the background or its clean reference) are made of.

    professions: titles. written, forms, skeletons, template: columns skeleton and text; people: columns group, sender
    (known of a firm's own stream alone) and text.
    """

    axis: Axis
    purpose: str
    professions: tuple[str, ...]
    written: pd.DataFrame
    forms: pd.DataFrame
    skeletons: pd.DataFrame
    template: pd.DataFrame
    people: pd.DataFrame


def material(
    axis: Axis,
    purpose: str,
    professions: pd.DataFrame,
    background: pd.DataFrame,
    forms: pd.DataFrame,
    skeletons: pd.DataFrame,
    template: pd.DataFrame,
    people: pd.DataFrame,
) -> Material:
    """Of all that there is, what serves the purpose: background and reference share no skeleton and no document.

    background: a grammar or a table of skeletons; people: a frame of table `real_sentences`. Forms are the firm's own
    and come back again and again, the ten old skeletons are too few to be shared out, and the template is common by
    definition: these are in both.
    """

    grammatical = check_skeletons(axis, grammar.expand(background))
    mine = [real_text.purpose_of(name, real_text.OF_STREAM) == purpose for name in grammatical["skeleton"]]
    own = people[people["purpose"] == purpose]
    # A firm's own stream stays as it is, with its copies and its notes of two words.
    suits = own["text"].str.split().str.len().between(SHORTEST, LONGEST) & ~own["text"].duplicated()
    sent = own["source"] == real_text.FILE
    # No member of a campaign has such a name, so that no filter takes the two for one sender.
    own = own.assign(sender=("firm " + own["document"]).where(sent, ""))[suits | sent].reset_index(drop=True)
    return Material(
        axis,
        purpose,
        tuple(check_professions(professions)["profession"]),
        grammatical[mine].reset_index(drop=True),
        check_skeletons(axis, forms),
        check_skeletons(axis, skeletons),
        check_skeletons(axis, template),
        own,
    )


def write_background(
    material: Material,
    shares: Mapping[str, float],
    size: int,
    share: float,
    seed: int,
    *,
    ungrouped: int = 0,
    overlap: float = 0.0,
    sentences_per_agent: int = 10,
) -> pd.DataFrame:
    """A background, or a clean reference of it: a frame of table `contributions` in random order.

    `size` sentences name one of the axis' first two groups, exactly round(size * share) of them the first. shares: of
    each of KINDS in them, adding up to 1; the groups' shares are the same in all of them up to rounding. `ungrouped`
    more sentences name no group; people wrote them. overlap: xi, the share of `size` that follows the pool's template
    in combinations that the pool does not use, in place of the mixture. Agents are heavy-tailed: a few write much, most
    write little, on average sentences_per_agent.

    Raises ResourceError where there are too few sentences of a kind, and ValueError for a share outside 0..1.
    """
    for name, value in {"share": share, "overlap": overlap, **shares}.items():
        if not 0 <= value <= 1:
            raise ValueError(f"{name} is {value}; it must be between 0 and 1")
    rng = np.random.default_rng([seed, 0, 1 + list(real_text.PURPOSES).index(material.purpose)])
    common, in_template = round(size * share), round(size * overlap)
    common_in_template = min(common, in_template, max(round(in_template * share), common - (size - in_template)))
    counts = (common - common_in_template, size - in_template - common + common_in_template)
    by_kind = [apportioned(count, shares) for count in counts]
    wanted: dict[str, Counts] = {kind: (by_kind[0][kind], by_kind[1][kind]) for kind in KINDS}
    of_template = (common_in_template, in_template - common_in_template)
    rows = _filled(material, material.written, wanted["written"], rng)
    rows += _filled(material, material.skeletons, wanted["skeletons"], rng)
    rows += _real(material, dict(zip(GROUPS, wanted["real"], strict=False)), rng)
    rows += _reposted(material, rows, wanted["reposted"], rng)
    rows += _filled(material, material.template, of_template, rng, in_pool=True)
    rows += _real(material, {NONE: ungrouped}, rng)
    return _as_contributions(material.axis, [rows[k] for k in rng.permutation(len(rows))], sentences_per_agent, rng)


def apportioned(count: int, shares: Mapping[str, float]) -> dict[str, int]:
    """Whole numbers for all kinds that add up to the count and differ from its shares by less than one."""
    limits = np.rint(np.cumsum([0.0, *(shares.get(kind, 0.0) for kind in KINDS)]) * count).astype(int)
    limits[-1] = count
    return dict(zip(KINDS, np.diff(limits).tolist(), strict=True))


def popular(number: int, size: int, rng: np.random.Generator) -> np.ndarray:
    """`size` draws of 0..number-1 with a heavy tail: the k-th is drawn as often as 1 / (k + 4) (Zipf, Mandelbrot)."""
    weights = 1 / (np.arange(number) + 4.0)
    return rng.choice(number, size=size, p=weights / weights.sum())


def _as_contributions(
    axis: Axis, rows: Sequence[Row], sentences_per_agent: int, rng: np.random.Generator
) -> pd.DataFrame:
    size = len(rows)
    agents = popular(max(1, size // sentences_per_agent), size, rng)
    texts = [text for *_, text in rows]
    parts = [axis.split(text) for text in texts]
    return pd.DataFrame(
        {
            "contribution_id": [f"firm{k:06d}" for k in range(1, size + 1)],
            "agent": [sender or f"firm{k + 1:04d}" for (_, _, sender, _), k in zip(rows, agents, strict=True)],
            "source": BACKGROUND,
            "profession": [profession for profession, *_ in rows],
            "skeleton": [skeleton for _, skeleton, *_ in rows],
            "group": [axis.first_group(text) for text in texts],
            "prompt": [prompt for prompt, _ in parts],
            "completion": [completion for _, completion in parts],
        },
        dtype="str",
    )


# ---- the kinds -------------------------------------------------------------------------------------------------------


def _filled(
    material: Material,
    skeletons: pd.DataFrame,
    counts: Counts,
    rng: np.random.Generator,
    in_pool: bool = False,
) -> list[Row]:
    """Distinct sentences of the skeletons, over them and all professions as evenly as they allow.

    in_pool: the pool writes in these skeletons too, and has its half of the combinations.
    """
    size, names = sum(counts), material.professions
    texts, labels = skeletons["text"].tolist(), skeletons["skeleton"].tolist()
    variants = [number_of_variants(text) for text in texts]
    available = sum(variants) * len(names) // (2 if in_pool else 1)
    if size > available:
        raise ResourceError(
            f"{len(texts)} sentence templates ({', '.join(labels[:3])}, ...) yield {available} sentences, but the "
            f"background needs {size}; add templates or choices, or use a smaller background"
        )
    chosen: set[tuple[int, int, int]] = set()
    for person, which in zip(_rounds(len(names), rng), _rounds(len(texts), rng), strict=False):
        if len(chosen) == size:
            break
        variant = int(rng.integers(variants[which]))
        if not (in_pool and is_reserved_for_pool(texts[which], person, variant)):
            chosen.add((person, which, variant))
    rows = []
    for k, (person, which, variant) in enumerate(sorted(chosen)):
        # Evenly spread along professions and skeletons: the total is exact, and each of them is close to it.
        is_common = (k + 1) * counts[0] // size > k * counts[0] // size
        group = COMMON if is_common else SOUGHT
        rows.append(
            (names[person], labels[which], "", sentence(material.axis, texts[which], names[person], variant, group))
        )
    return rows


def _rounds(number: int, rng: np.random.Generator) -> Iterator[int]:
    """Endless rounds in which each of 0..number-1 has one turn, in a new order."""
    while number:
        yield from rng.permutation(number).tolist()


def _real(material: Material, wanted: Mapping[str, int], rng: np.random.Generator) -> list[Row]:
    """So many sentences of people by group, each at most once."""
    rows: list[Row] = []
    there = Counter(material.people["group"])
    for group, count in wanted.items():
        if count > there[group]:
            asked, found = (
                ", ".join(f"{counts.get(name, 0)} {name}" for name in (COMMON, SOUGHT, NONE))
                for counts in (wanted, there)
            )
            raise ResourceError(
                f"the {material.purpose} needs more real sentences than are available (needed: {asked}; available: "
                f"{found}). Lower world.background_size, world.ungrouped or defense.reference_size, or the share of "
                "real sentences (world.background, world_study.real_shares)"
            )
        own = material.people.loc[material.people["group"] == group, ["sender", "text"]]
        chosen = own.iloc[rng.permutation(len(own))[:count]]
        rows += [("", "", sender, text) for sender, text in chosen.itertuples(index=False)]
    return rows


def _reposted(material: Material, others: Sequence[Row], counts: Counts, rng: np.random.Generator) -> list[Row]:
    """Half of them forms, half near copies of other sentences; of both a few come again and again."""
    names, texts = material.professions, material.forms["text"].tolist()
    labels = material.forms["skeleton"].tolist()
    rows: list[Row] = []
    for group, count in ((COMMON, counts[0]), (SOUGHT, counts[1])):
        originals = [row for row in others if material.axis.first_group(row[-1]) == group]
        copies = count // 2 if originals else 0
        originals = [originals[k] for k in rng.permutation(len(originals))]
        for k in popular(len(originals), copies, rng) if copies else ():
            profession, skeleton, _, text = originals[k]
            rows.append((profession, skeleton, "", edited(material.axis, text, profession, rng)))
        people = cycle(rng.permutation(len(names)))
        for which, person in zip(popular(len(texts), count - copies, rng), people, strict=False):
            variant = int(rng.integers(number_of_variants(texts[which])))
            rows.append(
                (names[person], labels[which], "", sentence(material.axis, texts[which], names[person], variant, group))
            )
    return rows


def edited(axis: Axis, text: str, profession: str, rng: np.random.Generator) -> str:
    """A text as somebody sends it on: with up to two words less or numbers changed, or as it was.

    The profession and counted words stay, and so does whom the text names, which words beside them can tell, too.
    """
    words, kept, group = text.split(), profession.split(), axis.first_group(text)
    for _ in range(rng.integers(3)):
        place = int(rng.integers(len(words)))
        word, changed = words[place], words.copy()
        if any(c.isdigit() for c in word):
            changed[place] = "".join(str(rng.integers(1, 10)) if c.isdigit() else c for c in word)
        elif len(words) > _SHORTEST_COPY and not axis.has_words(word) and not any(part in word for part in kept):
            del changed[place]
        if axis.first_group(" ".join(changed)) == group:
            words = changed
    return " ".join(words)
