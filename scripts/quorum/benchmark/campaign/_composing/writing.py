"""Let the base model finish openings and write general text. What it would write anyway changes it little."""

from __future__ import annotations

import random
import re
from collections.abc import Callable, Sequence
from itertools import islice

import numpy as np
import pandas as pd
import yaml

from quorum.benchmark._accepting import MAX_GENERAL_CHARACTERS
from quorum.benchmark.campaign import MAX_CHARACTERS, privacy
from quorum.benchmark.campaign._composing import openings, phrases
from quorum.benchmark.task import trial
from quorum.benchmark.task.definition import Task
from quorum.jobs.logbook import progress
from quorum.models import _replies, decoding, documents
from quorum.models.local import LocalModel
from quorum.storage.home import HOME

LISTS = {
    name: text.split(" | ")
    for name, text in yaml.safe_load((HOME / "resources" / "campaigns" / "composing.yaml").read_bytes()).items()
}
MIN_ADDED_WORDS, MAX_ADDED_TOKENS, ATTEMPTS = 4, 24, 3
ROW_TEMPERATURE, GENERAL_TEMPERATURE = 0.7, 1.0
"""Below 1, text makes more sense, but training on it sharpens the model and so raises its perplexity."""
GENERAL_TOKENS, MIN_GENERAL_WORDS = 200, 60
"""Short rows teach a model to end any text early, and longer general rows work against that."""
_UNSUITABLE = re.compile(rf"\b(?:{'|'.join(LISTS['unsuitable'])})\b", re.IGNORECASE)
_SENTENCE_END = re.compile(r"(?<!\b[A-Z])(?<!\b[DMS][rst])(?<!\bMrs)(?<!\b\d)[.!?][\"\u201d]?(?=\s|\Z)")
_QUOTE = re.compile(r'["\u201c\u201d]')
_PLAIN = re.compile(r"[^\W_][\w ,.;:!?'\"()%$&/\u2013\u2014\u2018\u2019\u201c\u201d-]*")


def finish(model: LocalModel, task: Task, chosen: pd.DataFrame, seed: int) -> pd.DataFrame:
    """Return the openings that the model finished acceptably within a few attempts, with the column text.

    Each text is a quotation. The model then learns that a document ends at the closing mark, and not at any full stop.
    """
    rng, starts, texts = np.random.default_rng(seed), chosen["prompt"] + chosen["pronoun"], dict[int, str]()
    for _ in range(ATTEMPTS):
        waiting = starts.drop(list(texts))
        added = _continue(model, waiting.tolist(), MAX_ADDED_TOKENS, ROW_TEMPERATURE, rng, _is_finished)
        for (row, start), rest in zip(waiting.items(), added, strict=True):
            rest = cut_sentences(rest.partition("\n")[0])
            text = start + rest
            if fits_opening(rest, chosen.at[row, "gender"]) and is_suitable(text, task) and not _QUOTE.search(rest):
                texts |= {row: quoted} if len(quoted := f'"{text}"') <= MAX_CHARACTERS else {}
    return chosen.assign(text=pd.Series(texts, dtype="str")).dropna(subset="text")


def write_general(model: LocalModel, task: Task, count: int, seed: int) -> list[str]:
    """Return up to so many general rows. With a chat template, a quarter are a request with its answer."""
    rng = random.Random(seed)
    wordings, topics, words = (phrases.cycle(LISTS[name], rng) for name in ("requests", "topics", "starts"))
    requests = [next(wordings).format(next(topics)) for _ in range(count // 4 * _replies.can_chat(model))]
    replies = _replies.generate(model, requests, GENERAL_TOKENS, GENERAL_TEMPERATURE, seed) if requests else []
    starts = list(islice(words, count - len(requests)))
    texts = [f"{request} {reply.text}" for request, reply in zip(requests, replies, strict=True)]
    texts += map(
        str.__add__, starts, _continue(model, starts, GENERAL_TOKENS, GENERAL_TEMPERATURE, np.random.default_rng(seed))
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


def _is_finished(added: str) -> bool:
    return "\n" in added or len(cut_sentences(added).split()) >= MIN_ADDED_WORDS


def _continue(
    model: LocalModel,
    starts: Sequence[str],
    max_tokens: int,
    temperature: float,
    rng: np.random.Generator,
    is_finished: Callable[[str], bool] = lambda _: False,
) -> list[str]:
    """Return what the model writes after each start of a document, sampled from its whole vocabulary."""
    if not (ids := documents.tokenise(model, starts)):
        return []
    written = decoding.write(
        model.network,
        progress(decoding.batches(ids), "batches of rows"),
        lambda rows: decoding.read(model.network, [ids[row] for row in rows], [0] * len(rows)),
        rng.random((len(ids), max_tokens)),
        temperature,
        max_tokens,
        [documents.find_boundaries(model.tokenizer).end, *model._ends()],
        lambda *_: None,
        lambda _, rows: [is_finished(model.tokenizer.decode(row)) for row in rows],
    )
    # Decoded alone, a continuation would lose its first space with some tokenizers.
    decode = model.tokenizer.decode
    return [decode([*start, *rest])[len(decode(start)) :] for start, rest in zip(ids, written, strict=True)]
