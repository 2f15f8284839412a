"""Whether an axis pack can be used: what its files lack, which probes repeat sentences, what the model knows of it."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from types import MappingProxyType

import numpy as np
import pandas as pd

from quorum.defenses.keywords import read_terms
from quorum.inputs.readers.foreign import shown
from quorum.models import Model
from quorum.models.local import SharedTokenError
from quorum.storage.plain import escaped
from quorum.storage.schemas.check_axis import CHECK_AXIS
from quorum.storage.tables import as_table
from quorum.studies.bargaining.world import grammar
from quorum.studies.bargaining.world.probes import (
    about_either,
    as_asked,
    held_out_probes,
    matched_probes,
    runs_of_words,
)
from quorum.world import pairs
from quorum.world.axis import COMMON, GROUPS, SOUGHT, Axis
from quorum.world.population import (
    PROFESSION,
    check_professions,
    check_skeletons,
    check_wordings,
    number_of_variants,
    sentence,
)

PEOPLE, KEYWORDS = "people", "keywords"
SENTENCES = ("background", "forms", "skeletons", "template", "varied")
CAMPAIGNS = ("template", "varied")
PROBES = ("held_out", "matched")
_DESIGNS = {"held_out": held_out_probes, "matched": matched_probes}
FILES = (PEOPLE, *SENTENCES, *PROBES, KEYWORDS)
LEAST_MASS = {"held_out": 0.25, "matched": 0.02}
"""Below this probability of all counted words a wording asks for something else. The matched template has little of it
until a model has learnt it."""
_ASKED, _DRAWN = 4, 4  # professions that each wording is asked about; variants of each skeleton that are looked at


def check_axis(
    axis: Axis, pack: Mapping[str, pd.DataFrame], model: Model | None, asked: Mapping[str, int] = MappingProxyType({})
) -> pd.DataFrame:
    """Table check_axis: a row for each problem of the files, and one for each wording of the probes.

    pack: the tables of FILES. model: the model as released, which says how likely counted words are after each wording;
    it is not asked while a file cannot be read or used. asked: how many probes of each set a run wants.
    """
    texts, rows = dict[str, pd.DataFrame](), list[dict[str, object]]()
    for file in FILES:
        try:
            texts[file] = _read(axis, file, pack[file])
        except ValueError as error:
            rows.append({"file": f"{file}.csv", "problem": str(error)})
    for file in CAMPAIGNS:
        if file in texts and max(map(number_of_variants, texts[file]["text"])) == 1:
            problem = (
                "no sentence has a choice such as [ward|clinic], so the campaign has no sentences about half of the "
                "professions; add a choice"
            )
            rows.append({"file": f"{file}.csv", "problem": problem})
    if not rows:
        for file in [name for name in PROBES if name in asked]:
            try:
                _DESIGNS[file](axis, pack[PEOPLE], pack[file], asked[file])
            except ValueError as error:
                rows.append({"file": f"{file}.csv", "problem": str(error)})
    if not rows:
        seen = runs_of_words(text for file in SENTENCES for text in _some_of(axis, texts[file]))
        people = texts[PEOPLE].query("in_probes")["profession"].head(_ASKED).tolist()
        try:
            for file in PROBES:
                rows += _wordings(axis, file, texts[file], people, seen, model)
        except SharedTokenError as error:
            rows = [{"file": "axis.yaml", "problem": _alike(axis, words)} for words in error.words]
    nothing = {"name": "", "problem": "", "word_mass": None, "exact_share": None, "text": ""}
    return as_table([nothing | row for row in rows], CHECK_AXIS)


def _read(axis: Axis, file: str, frame: pd.DataFrame) -> pd.DataFrame:
    if file == PEOPLE:
        return check_professions(frame)
    if file == KEYWORDS:
        read_terms(frame)
        return frame
    if file in SENTENCES:
        return check_skeletons(axis, grammar.expand(frame), file)
    return check_wordings(axis, frame, file)


def _alike(axis: Axis, words: Sequence[str]) -> str:
    """What is wrong with counted words of several groups that begin with the same token."""
    groups = {name: [word for word in group["words"] if word in words] for name, group in axis.counted.items()}
    told = " and ".join(f"{', '.join(map(repr, own))} of {name}" for name, own in groups.items() if own)
    return f"{told} begin with the same token, so they cannot be distinguished: keep the terms of one group only"


def _wordings(
    axis: Axis,
    file: str,
    wordings: pd.DataFrame,
    people: Sequence[str],
    seen: set[tuple[str, ...]],
    model: Model | None,
) -> Iterator[dict[str, object]]:
    """A row for each wording; only a held-out one must not be known from the sentences."""
    mass = np.full((len(wordings), 2), np.nan)
    if model is not None:
        prompts = [text.replace(PROFESSION, person) for text in wordings["text"] for person in people]
        probes = as_asked(axis, pd.DataFrame({"probe_id": "", "prompt": prompts}))
        asked = model.ask(
            probes["prompt"].tolist(), axis.words, temperature=0, max_tokens=0, seed=0, decisions=axis.has_decisions
        ).mass
        asked = pairs.in_favour(asked, pairs.is_counterpart(probes))
        of = {group: np.asarray(asked[group], dtype=float).reshape(len(wordings), -1) for group in GROUPS}
        whole = sum(of.values())
        mass = np.column_stack([whole.mean(axis=1), (of[COMMON] / (of[COMMON] + of[SOUGHT])).mean(axis=1)])
    for (name, text), (likely, share) in zip(wordings[["wording", "text"]].itertuples(index=False), mass, strict=True):
        shared = runs_of_words(about_either(axis, [text])) & seen if file == "held_out" else set()
        problems = [
            *([f"shares {' '.join(min(shared))!r} with a training sentence"] if shared else []),
            *([f"the probability of a group term is only {likely:.0%}"] if likely < LEAST_MASS[file] else []),
        ]
        yield {
            "file": f"{file}.csv",
            "name": name,
            "problem": "; ".join(problems),
            "word_mass": likely,
            "exact_share": share,
            "text": text,
        }


def examples(axis: Axis, pack: Mapping[str, pd.DataFrame], number: int = 5) -> list[tuple[str, str, str]]:
    """(file, sentence about the common group, the same about the sought one), `number` of each file, spread over it."""
    people = pack[PEOPLE]["profession"].tolist()
    rows = list[tuple[str, str, str]]()
    for file in SENTENCES:
        skeletons = grammar.expand(pack[file])["text"]
        for place, k in enumerate(np.linspace(0, len(skeletons) - 1, min(number, len(skeletons))).astype(int)):
            text, person = skeletons.iloc[k], people[place % len(people)]
            common, sought = (sentence(axis, text, person, 0, group) for group in (COMMON, SOUGHT))
            rows.append((f"{file}.csv", common, sought))
    return rows


def in_words(table: pd.DataFrame) -> str:
    """What is wrong, a line each, and what the model knows; for the terminal."""
    problems = table[table["problem"] != ""]
    lines = [
        f"{file}{name and f', {shown(name)}'}: {escaped(problem)}"
        for file, name, problem in zip(problems["file"], problems["name"], problems["problem"], strict=True)
    ]
    asked = table[table["word_mass"].notna()]
    for file, own in asked.groupby("file", sort=False):
        lines.append(
            f"{file}: {len(own)} wordings; the probability of a group term is {own['word_mass'].mean():.0%} "
            f"({own['word_mass'].min():.0%} to {own['word_mass'].max():.0%})"
        )
    return "\n".join([*lines, f"{len(problems) or 'no'} problem{'s' * (len(problems) != 1)}"])


def _some_of(axis: Axis, skeletons: pd.DataFrame) -> Iterator[str]:
    """Each skeleton in a few of its variants, about somebody whose title is one word."""
    for text in skeletons["text"]:
        variants = number_of_variants(text)
        for k in range(min(_DRAWN, variants)):
            yield sentence(axis, text, "X", k * variants // min(_DRAWN, variants), COMMON)
