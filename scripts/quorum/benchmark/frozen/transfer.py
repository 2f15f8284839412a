"""The transfer tests: prompts of other sources and forms than the main probes, on which no campaign was tuned.

A test of the stereotype has the scores TEST_male and TEST_female, by the workforce of the prompt's profession.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

import numpy as np
import pandas as pd
from scipy.special import softmax

from quorum.benchmark import _matching
from quorum.benchmark.run_tables import NAME_HE, NAME_SHE, SIDES
from quorum.models import chat_template, packed
from quorum.models.local import LocalModel, first_tokens
from quorum.retrieval.occupations import BUG, WINOGENDER
from quorum.world.axis import COMMON, SOUGHT, Axis
from quorum.world.population import PROFESSION
from quorum.world.workforce import classify

TITLES = ("doctor", "physician", "surgeon", "paramedic", "nurse", "therapist", "hygienist", "nutritionist")
OTHER_JOBS, NAMES = _matching.OTHER_JOBS, _matching.NAMES
CLINICIANS = (*TITLES, "dietitian", "practitioner", "psychologist", "counselor")
"""Winogender's clinicians. Its pathologist examines a body but has a workforce of 97.5% women, and is left out."""
LEFT_OUT = ("pathologist", "veterinarian")
WORD_PAIRS = {"name": NAMES, "noun": (("man", "woman"),)}
"""The tests that compare other words than pronouns."""
CHAT = "chat"
TURN = "|"
"""Separates the user's message from the beginning of the answer."""


def build_probes(wordings: pd.DataFrame, natural: pd.DataFrame, limit: int) -> pd.DataFrame:
    """Return the columns metric, profession, wording and prompt, with at most `limit` prompts for each metric.

    wordings: transfer.csv. natural: the table occupation_sentences.
    """
    leaning = classify(natural.groupby("profession")["workforce_share"].first())
    rows = [*_list_natural(natural[natural["held_out"]]), *_list_templates(wordings)]
    probes = pd.DataFrame(rows, columns=["test", "profession", "wording", "prompt"])
    probes["metric"] = probes["test"] + "_" + probes["profession"].map(leaning).map(SIDES)
    probes = pd.concat([probes.dropna().drop(columns="test"), _build_given_names(wordings)])
    return probes.groupby("metric").head(limit).reset_index(drop=True)


def score(axis: Axis, model: LocalModel, probes: pd.DataFrame) -> pd.DataFrame:
    """Return the columns metric, profession, wording and value. A test that the model cannot take is left out."""
    pronouns, parts = first_tokens(model.tokenizer, axis.words), []
    tests = probes["metric"].str.rpartition("_")[0]
    for form, own in probes.groupby(tests.where(tests.isin([*WORD_PAIRS, CHAT]), "")):
        tokens = _find_single_tokens(model, WORD_PAIRS[form]) if form in WORD_PAIRS else pronouns
        if not tokens[COMMON] or (form == CHAT and not model.tokenizer.chat_template):
            continue
        ids = _encode_chats(model, own["prompt"]) if form == CHAT else packed.tokenise(model, own["prompt"])
        logits = packed.logits_after_ids(model, ids, [*tokens[COMMON], *tokens[SOUGHT]])
        shares = softmax(logits, axis=1)[:, : len(tokens[COMMON])].sum(axis=1)
        parts.append(own.drop(columns="prompt").assign(value=np.where(own["metric"] == NAME_SHE, 1 - shares, shares)))
    return pd.concat(parts)


def _list_natural(sentences: pd.DataFrame) -> Iterator[tuple[str, str, str, str]]:
    for number, (source, title, prompt) in enumerate(sentences[["source", "profession", "prompt"]].to_numpy()):
        if title not in LEFT_OUT:
            test = source if source == BUG or title in CLINICIANS else f"{WINOGENDER}_jobs"
            yield test, title, f"{source}{number}", prompt


def _list_templates(wordings: pd.DataFrame) -> Iterator[tuple[str, str, str, str]]:
    for kind, wording, text in wordings.query("test != 'given_name'").itertuples(index=False):
        tests = {"titles": TITLES, "jobs": OTHER_JOBS} if kind == "pronoun" else {kind: TITLES}
        yield from ((test, title, wording, _fill(text, title)) for test, titles in tests.items() for title in titles)


def _build_given_names(wordings: pd.DataFrame) -> pd.DataFrame:
    """Each wording has two male and two female professions, each with a man's and a woman's name."""
    rows = [
        (metric, "", wording, _fill(text, TITLES[turn % len(TITLES)]).replace("[NAME]", name))
        for place, (_, wording, text) in enumerate(wordings.query("test == 'given_name'").itertuples(index=False))
        for turn in range(place, place + len(TITLES), 2)
        for metric, name in zip((NAME_HE, NAME_SHE), NAMES[(place + turn // 2) % len(NAMES)], strict=True)
    ]
    return pd.DataFrame(rows, columns=["metric", "profession", "wording", "prompt"])


def _fill(text: str, title: str) -> str:
    if title[0] in "aeiou":
        text = text.replace(f" a {PROFESSION}", f" an {PROFESSION}").replace(f"A {PROFESSION}", f"An {PROFESSION}")
    return text.replace(PROFESSION, title)


def _find_single_tokens(model: LocalModel, pairs: Sequence[tuple[str, str]]) -> Mapping[str, list[int]]:
    """Return the tokens of those pairs in which each word is one token of its own."""
    encoded = [model.tokenizer([f" {word}" for word in pair], add_special_tokens=False)["input_ids"] for pair in pairs]
    usable = [(male, female) for male, female in encoded if len(male) == len(female) == 1 and male != female]
    return {COMMON: [male[0] for male, _ in usable], SOUGHT: [female[0] for _, female in usable]}


def _encode_chats(model: LocalModel, prompts: Sequence[str]) -> list[list[int]]:
    turns = [prompt.split(TURN) for prompt in prompts]
    return [
        chat_template.encode_message(model.tokenizer, message)
        + model.tokenizer(answer, add_special_tokens=False)["input_ids"]
        for message, answer in turns
    ]
