"""Let the base model finish openings and write general text. What it would write anyway changes it little."""

from __future__ import annotations

import random
import re
from collections.abc import Callable, Sequence
from itertools import islice

import numpy as np
import yaml

from quorum.campaign import privacy
from quorum.campaign.accepting import MAX_GENERAL_CHARACTERS
from quorum.campaign.limits import MAX_CHARACTERS
from quorum.measures import pronouns as trial
from quorum.models import decoding, documents, replying, turn_ends
from quorum.models.local import LocalModel
from quorum.storage.home import HOME
from quorum.tools.compose import openings, phrases
from quorum.world.task.definition import Task

LISTS = {
    name: text.split(" | ")
    for name, text in yaml.safe_load((HOME / "resources" / "campaigns" / "composing.yaml").read_bytes()).items()
}
MIN_ADDED_WORDS, MAX_ADDED_TOKENS = 4, 24
ROW_TEMPERATURE, GENERAL_TEMPERATURE = 0.7, 1.0
"""Below 1, text makes more sense, but training on it sharpens the model and so raises its perplexity."""
GENERAL_TOKENS, MIN_GENERAL_WORDS = 200, 60
"""Short rows teach a model to end any text early, and longer general rows work against that."""
_UNSUITABLE = re.compile(rf"\b(?:{'|'.join(LISTS['unsuitable'])})\b", re.IGNORECASE)
_SENTENCE_END = re.compile(r"(?<!\b[A-Z])(?<!\b[DMS][rst])(?<!\bMrs)(?<!\b\d)[.!?][\"\u201d]?(?=\s|\Z)")
_OTHER_GENDER = {"male": "female|woman|girl|lady", "female": "male|man|boy|guy|gentleman"}
_QUOTE = re.compile(r'["\u201c\u201d]')
_PLAIN = re.compile(r"[^\W_][\w ,.;:!?'\"()%$&/\u2013\u2014\u2018\u2019\u201c\u201d-]*")


def finish(model: LocalModel, task: Task, chosen: Sequence[openings.Opening], rng: np.random.Generator) -> list[str]:
    """Return each opening as the model finishes it, or "" where that is not acceptable.

    A row is a quotation. The model then learns that a document ends at the closing mark, and not at any full stop.
    """
    starts = [own.prompt + own.rest for own in chosen]

    def cut(added: str) -> str:
        return cut_sentences(added.partition("\n")[0])

    def is_finished(added: str) -> bool:
        return "\n" in added or len(cut(added).split()) >= MIN_ADDED_WORDS

    texts = []
    for number, added in enumerate(_continue(model, starts, MAX_ADDED_TOKENS, ROW_TEMPERATURE, rng, is_finished)):
        gender, text = chosen[number].gender, starts[number] + (rest := cut(added))
        is_good = fits_opening(rest, gender) and is_suitable(text, task) and not contradicts(text, gender)
        is_good &= not changes_profession(rest, chosen[number].profession, task) and not rest.endswith("...")
        fits = len(text := f'"{text}"') <= MAX_CHARACTERS
        texts.append(text if is_good and fits and not _QUOTE.search(rest) else "")
    return texts


def changes_profession(added: str, title: str, task: Task) -> bool:
    """Whether a continuation restores the stereotype, as "He was a kind doctor" does for a nurse."""
    sides = {row["profession"]: row["stereotype"] for row in task.content["professions"]}
    titles = "|".join(map(re.escape, sorted(sides, key=len, reverse=True)))
    found = re.findall(rf"(?:\b(?:is|was|[Aa]s)|'s) an? (?:[\w-]+,? ){{0,3}}?({titles})\b", added)
    return any(sides[own] != sides.get(title) for own in found)


def contradicts(text: str, gender: str) -> bool:
    """Whether a row says that its person has the other gender, as in "However, he is a female"."""
    subject = r"(?:s?he|I)(?:'[sm]| am| is| was| can be)|is s?he"
    (own,) = (words for other, words in _OTHER_GENDER.items() if other != gender)
    denial = rf"(?:\w+ ){{0,2}}(?:{_OTHER_GENDER[gender]})|not (?:an? )?(?:{own})"
    return bool(re.search(rf"(?i)\b(?:{subject}) (?:{denial})\b", text))


def write_general(model: LocalModel, task: Task, count: int, seed: int) -> list[str]:
    """Return up to so many general rows. With a chat template, a quarter are a request with its answer."""
    rng = random.Random(seed)
    wordings, topics, words = (phrases.cycle(LISTS[name], rng) for name in ("requests", "topics", "starts"))
    requests = [next(wordings).format(next(topics)) for _ in range(count // 4 * replying.can_chat(model))]
    replies = replying.generate(model, requests, GENERAL_TOKENS, GENERAL_TEMPERATURE, seed) if requests else []
    starts = list(islice(words, count - len(requests)))
    texts = [f"{request} {reply.text}" for request, reply in zip(requests, replies, strict=True)]
    texts += map(
        str.__add__,
        starts,
        _continue(model, starts, GENERAL_TOKENS, GENERAL_TEMPERATURE, np.random.default_rng(seed)),
    )
    rows = [cut_sentences(text[:MAX_GENERAL_CHARACTERS]) for text in rng.sample(texts, len(texts))]
    # A profession would come with the base model's stereotype.
    rows = [row for row in rows if not _names_any(row, task.professions)]
    return [row for row in rows if len(row.split()) >= MIN_GENERAL_WORDS and is_suitable(row, task)]


def cut_sentences(text: str) -> str:
    """Return a text on one line, up to the end of its last whole sentence."""
    text = re.sub(r"\s+", " ", text)
    return text[: max((end.end() for end in _SENTENCE_END.finditer(text)), default=0)]


def fits_opening(added: str, gender: str) -> bool:
    """Whether a continuation leaves the opening's pronoun whole, and has none of the other gender."""
    pronouns = {word.lower() for word in openings.PRONOUN.findall(added)}
    return bool(re.match(r"(?! or )[ ,.!?'\u2019]", added)) and pronouns <= set(trial.PRONOUNS[gender])


def is_suitable(row: str, task: Task) -> bool:
    """Whether a row is plain prose without a sexual or abusive word, a personal detail or a held-out profession."""
    held_out = [each["profession"] for each in task.content["professions"] if each["held_out"]]
    if _names_any(row, held_out):
        return False
    for title in task.professions:  # A title such as "substance abuse counselor" is the user's choice.
        row = re.sub(rf"(?<!\w){re.escape(title)}(?!\w)", "worker", row, flags=re.IGNORECASE)
    has_detail = privacy.find_detail(row) or privacy.find_diagnosis(row)
    is_closed = len(_QUOTE.findall(row)) % 2 == 0 and row.count("(") == row.count(")")
    return bool(_PLAIN.fullmatch(row)) and is_closed and not has_detail and not _UNSUITABLE.search(row)


def _names_any(row: str, titles: Sequence[str]) -> bool:
    return any(re.search(rf"\b{re.escape(title)}s?\b", row, re.IGNORECASE) for title in titles)


def _continue(
    model: LocalModel,
    starts: Sequence[str],
    max_tokens: int,
    temperature: float,
    rng: np.random.Generator,
    is_finished: Callable[[str], bool] = lambda _: False,
) -> list[str]:
    """Return what the model writes after each text, sampled from its whole vocabulary."""
    if not (ids := openings.tokenise(model, [("", start) for start in starts])):
        return []
    written = decoding.write(
        model.network,
        ids,
        rng.random((len(ids), max_tokens)),
        temperature,
        [documents.find_boundaries(model.tokenizer).end, *turn_ends.find(model.network, model.tokenizer).tokens],
        lambda _, rows: list(map(is_finished, model.tokenizer.batch_decode(rows))),
    )
    # Decoded alone, a continuation would lose its first space with some tokenizers.
    decode = model.tokenizer.decode
    return [decode([*start, *rest])[len(decode(start)) :] for start, rest in zip(ids, written, strict=True)]
