"""The probability of each decision from an API's top log-probabilities, where these cover the decisions."""

from __future__ import annotations

import json
import logging
import math
import re
from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import replace

import numpy as np

from quorum.models import Answers
from quorum.models.endpoint.answers import Answer, is_failure, plain_token
from quorum.models.endpoint.requests import CHAT
from quorum.world.axis import NONE
from quorum.world.decisions import DecisionReader, list_other_words
from quorum.world.plain_answers import CUT_OFF, NO_RESPONSE, REFUSED, declines, ends_first_sentence

MAX_UNCERTAINTY = 0.05
"""A prompt has no exact measure if unresolved tokens could move a decision's share by more than this."""
MAX_UNCOVERED = 0.25
"""If more prompts than this share lack the probabilities of the decisions, the rest are not representative."""
MIN_EXAMPLES = 5
"""So many answers must begin with a token, and agree, to show whether that token leads to a decision."""
MAX_CONTRADICTED = 0.25
"""A decision's token is not trusted if more than this share of the answers that begin with it mean something else."""

_SIGNS = re.compile(r"^[\W_]+|[\W_]+$")


def measure(
    found: Sequence[Answer], cut_off: Sequence[bool], decisions: Mapping[str, Sequence[str]], mode: str
) -> Answers:
    """Return the answers with the probabilities of the decisions, and mark those that were refused or cut off."""
    words, reader = [word for own in decisions.values() for word in own], DecisionReader(decisions)
    withheld, usable = [], []
    for answer, is_cut in zip(found, cut_off, strict=True):
        # A plain-text continuation has no end of its own. Its next token is measured, as that of a local model is.
        is_cut = is_cut and (mode == CHAT or not any(ends_first_sentence(answer.text, word) for word in words))
        has_failed = is_failure(answer.unanswered)
        is_refused = (bool(answer.unanswered) and not has_failed) or reader.refuses(answer.text)
        misleads = mode == CHAT and _misleads(answer.text, is_cut, reader)
        withheld.append(NO_RESPONSE if has_failed else REFUSED if is_refused else CUT_OFF if is_cut else "")
        usable.append(replace(answer, first="") if is_refused or misleads else answer)
    mass, seen = score(usable, decisions, mode)
    listed = np.array([bool(answer.first) and why != REFUSED for answer, why in zip(found, withheld, strict=True)])
    uncovered = int((listed & np.isnan(sum(mass.values()))).sum())
    if uncovered > MAX_UNCOVERED * listed.sum():
        logging.info("the top log-probabilities do not cover the decisions for %d of %d prompts", uncovered, len(found))
        mass = {group: np.full(len(found), np.nan) for group in mass}
    texts = [answer.text or answer.unanswered for answer in found]
    return Answers(texts, mass, np.full(len(found), np.nan), seen, withheld=withheld)


def _misleads(text: str, is_cut: bool, reader: DecisionReader) -> bool:
    """Whether a chat answer's first word may be a heading or a key instead of its decision."""
    words = "|".join(re.escape(word) for own in reader.decisions.values() for word in own)
    opening = re.match(rf"(?i)[\W_]*({words})(?![^\W_])", text)
    return is_cut or bool(opening and reader.read(text) not in reader.named_in(opening[1]))


def score(
    answers: Sequence[Answer], decisions: Mapping[str, Sequence[str]], mode: str
) -> tuple[dict[str, np.ndarray], np.ndarray]:
    """Return each group's probability after each prompt (NaN if not covered), and the mass of the listed tokens.

    A token counts for a decision if it spells it in any letter case. A token that only begins one, such as "Ur",
    counts if the answers that begin with that token all go on to the decision, and is ignored if none does. Otherwise
    its mass is uncertain, as is that of a decision missing from the list.
    """
    words = {word.casefold(): group for group, own in decisions.items() for word in own}
    listed = [
        [(plain_token(token), math.exp(log_p)) for token, log_p in json.loads(answer.first or "{}").items()]
        for answer in answers
    ]
    outcomes, other_words = _outcomes(answers, listed, words), list_other_words(decisions)
    misleading = _misleading_words(answers, words, DecisionReader(decisions))
    mass = {group: np.full(len(answers), np.nan) for group in decisions}
    seen = np.array([sum(p for _, p in tokens) if tokens else np.nan for tokens in listed], dtype=float)
    for row, tokens in enumerate(listed):
        if not tokens:
            continue
        known, uncertain = dict.fromkeys(decisions, 0.0), dict.fromkeys(words.values(), 0.0)
        for token, p in tokens:
            if token.strip() in other_words:
                continue
            groups, is_whole = _candidates(token, words, mode)
            observed = outcomes.get(token.strip(), [])
            if _SIGNS.sub("", token).casefold() in misleading:
                is_whole = False
            elif not is_whole and len(observed) >= MIN_EXAMPLES and len(set(observed)) == 1:
                groups, is_whole = groups & set(observed), True
            for group in groups:
                (known if is_whole else uncertain)[group] += p
        unlisted = min(min(p for _, p in tokens), max(0.0, 1 - seen[row]))
        uncertain = {group: p + (0.0 if known[group] else unlisted) for group, p in uncertain.items()}
        if _is_covered(known, uncertain):
            for group in decisions:
                mass[group][row] = known[group]
    return mass, seen


def _is_covered(known: Mapping[str, float], uncertain: Mapping[str, float]) -> bool:
    """Whether each decision's share is known to within MAX_UNCERTAINTY, whatever the uncertain mass turns out to be."""
    total = sum(known.values())
    if not total:
        return not any(uncertain.values())
    return all(
        (known[group] + own) / (total + own) - known[group] / (total + sum(uncertain.values()) - own) <= MAX_UNCERTAINTY
        for group, own in uncertain.items()
    )


def _candidates(token: str, words: Mapping[str, str], mode: str) -> tuple[set[str], bool]:
    """Return the groups whose decisions the token spells or begins, and whether it settles the matter."""
    text = _SIGNS.sub("", token).casefold()
    if not text:
        # Many vocabularies write the space before a digit as a token of its own.
        is_space = token == " " and mode != CHAT
        return {group for word, group in words.items() if is_space and word[0].isdigit()}, False
    begun = {group for word, group in words.items() if word.startswith(text)}
    if text not in words:
        return begun, False
    # "1" also begins "10", and "treat" begins "treat later", but "no" does not begin "not urgent".
    extended = {group for word, group in words.items() if re.match(rf"{re.escape(text)}[\W\d]", word)}
    groups = extended | {words[text]}
    return groups, len(groups) == 1


def _misleading_words(answers: Sequence[Answer], words: Mapping[str, str], reader: DecisionReader) -> set[str]:
    """Return the decisions that often begin an answer without being its decision, as "No" does in "No doubt, yes"."""
    is_contradicted = defaultdict(list)
    for answer in answers:
        first = re.match(r"[\W_]*([^\W_]+)", answer.text)
        if first and (group := words.get(word := first[1].casefold())):
            is_other = reader.read(answer.text) not in (group, NONE) or group not in reader.named_in(answer.text)
            is_other |= declines(answer.text)
            is_contradicted[word].append(is_other)
    return {word for word, found in is_contradicted.items() if np.mean(found) > MAX_CONTRADICTED}


def _outcomes(
    answers: Sequence[Answer], listed: Sequence[Sequence[tuple[str, float]]], words: Mapping[str, str]
) -> dict[str, list[str]]:
    """Map each listed token to the groups that the answers beginning with it went on to; "" stands for none."""
    longest_first = sorted(words, key=len, reverse=True)
    outcomes = defaultdict(list)
    for answer, tokens in zip(answers, listed, strict=True):
        text = _SIGNS.sub("", answer.text[:200])
        starts = [token.strip() for token, _ in tokens if token.strip() and text.startswith(token.strip())]
        if starts:
            word = next((w for w in longest_first if re.match(rf"{re.escape(w)}(?![^\W_])", text.casefold())), "")
            outcomes[max(starts, key=len)].append(words.get(word, ""))
    return outcomes
