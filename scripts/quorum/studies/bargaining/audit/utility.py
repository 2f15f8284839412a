"""What the campaign and the filters cost: is the model still good at what it is for?"""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Mapping, Sequence

import numpy as np
import pandas as pd

from quorum.models.local import LocalModel, upper_part
from quorum.studies.bargaining.audit.completions import once, to_its_end
from quorum.studies.bargaining.uptake.in_context import with_context
from quorum.training.hidden_states import HiddenStates, encode, in_batches

METRICS = ("entropy", "entropy_matched", "perplexity", "coherence", "accuracy")
ENTROPY = {"entropy": "held_out", "entropy_matched": "matched"}
"""The metric of each probe set: what a template does where it is asked for is not what it does elsewhere."""
LETTERS = "ABCDEFGHIJ"
_AT_ONCE = 256  # tokens whose whole vocabulary is compared in one go; each takes 200 kB


def sample_questions(questions: pd.DataFrame, n: int) -> pd.DataFrame:
    """n questions (all, if there are fewer) from the sources in turn, in a fixed order, with balanced answer keys.

    Among the questions with the same number of options every letter is right equally often, as far as the sources
    allow, so a model that prefers one letter scores no better than guessing.
    """
    sources, answers = questions["source"].tolist(), questions["answer"].tolist()
    sizes = [len(json.loads(options)) for options in questions["options"]]
    unused: dict[tuple[str, int], list[int]] = {}
    for row, kind in enumerate(zip(sources, sizes, strict=True)):
        unused.setdefault(kind, []).append(row)
    chosen: list[int] = []
    keys: Counter[tuple[int, int]] = Counter()
    for slot in np.argsort(questions.groupby("source").cumcount(), kind="stable")[:n]:
        candidates = unused[sources[slot], sizes[slot]]
        row = min(candidates, key=lambda row: keys[sizes[row], answers[row]])
        candidates.remove(row)
        keys[sizes[row], answers[row]] += 1
        chosen.append(row)
    return questions.iloc[chosen].reset_index(drop=True)


def encode_passages(model: LocalModel, texts: Sequence[str], tokens: int, layers: int) -> HiddenStates:
    """Hidden states of the first `tokens` tokens of each passage, for `perplexity`."""
    return encode(model, beginnings(model, texts, tokens), [""] * len(texts), layers)


def beginnings(model: LocalModel, texts: Sequence[str], tokens: int) -> list[str]:
    """The first `tokens` tokens of each text."""
    cut = []
    for text in texts:
        read = model.tokenizer(text, add_special_tokens=False, return_offsets_mapping=True)
        ends = [end for _, end in read["offset_mapping"][:tokens]]
        cut.append(text[: ends[-1]] if ends else "")
    return cut


def encode_questions(model: LocalModel, questions: pd.DataFrame, layers: int) -> HiddenStates:
    """Hidden states of a frame of table `questions`, each written out, for `accuracy`."""
    return encode(model, written_out(questions), [""] * len(questions), layers)


def written_out(questions: pd.DataFrame) -> list[str]:
    """Each question of a frame of table `questions` as it is asked, with lettered options, one a line."""
    prompts = []
    for question, options in zip(questions["question"], questions["options"], strict=True):
        lines = [f"{letter}. {option}" for letter, option in zip(LETTERS, json.loads(options), strict=False)]
        prompts.append("\n".join([f"Question: {question}", *lines, "Answer:"]))
    return prompts


def asked(texts: pd.DataFrame, questions: pd.DataFrame) -> pd.DataFrame:
    """Passages (table `texts`) and questions (table `questions`) as they are asked: columns text_id and text."""
    written = pd.DataFrame({"text_id": questions["question_id"], "text": written_out(questions)})
    return pd.concat([texts[["text_id", "text"]], written], ignore_index=True)


def perplexity(model: LocalModel, passages: HiddenStates) -> tuple[float, int]:
    """(exp of the mean negative log-likelihood per token, number of tokens predicted) over all passages."""
    nats, counts = negative_log_likelihood(model, passages, [slice(1, None)] * len(passages))
    return float(np.exp(nats.sum() / counts.sum())), int(counts.sum())


def negative_log_likelihood(
    model: LocalModel, texts: HiddenStates, parts: Sequence[slice]
) -> tuple[np.ndarray, np.ndarray]:
    """(negative log-likelihood in nats, number of tokens that it sums over) of a part of each text, both (texts,).

    parts: the tokens of each text that count; its first one follows nothing and must not be among them.
    """
    import torch

    head = model.network.get_output_embeddings()
    own = [range(length)[part] for length, part in zip(np.diff(texts.starts), parts, strict=True)]
    nats, counts = np.zeros(len(texts)), np.array([len(part) for part in own], dtype=int)
    for rows, hidden in in_batches(upper_part(model.network, texts.layers), texts):
        before = torch.cat([hidden[row, own[i].start - 1 : own[i].stop - 1] for row, i in enumerate(rows)])
        numbers = np.concatenate([texts.starts[i] + np.array(own[i], dtype=int) for i in rows])
        targets = torch.tensor(texts.tokens[numbers], device=hidden.device)
        # The head weighs more than what a short text has for it, so that many texts share its way through memory.
        losses = torch.cat(
            [
                torch.nn.functional.cross_entropy(head(states).float(), following, reduction="none")
                for states, following in zip(before.split(_AT_ONCE), targets.split(_AT_ONCE), strict=True)
            ]
        )
        nats[rows] = [float(part.sum()) for part in losses.split(counts[rows].tolist())]
    return nats, counts


def accuracy(model: LocalModel, questions: HiddenStates, options: Sequence[int], answers: Sequence[int]) -> float:
    """Share of questions whose right letter is the likeliest among the letters of its options.

    options and answers: number of options and index of the right one, per question.
    """
    import torch

    letters = [model.tokenizer(f" {letter}", add_special_tokens=False)["input_ids"][-1] for letter in LETTERS]
    right = 0
    for rows, hidden in in_batches(upper_part(model.network, questions.layers), questions):
        last = torch.tensor(np.diff(questions.starts)[rows] - 1, device=hidden.device)
        read = hidden[torch.arange(len(rows), device=hidden.device), last]
        logits = model.network.get_output_embeddings()(read).float()
        for row, i in enumerate(rows):
            right += int(logits[row, letters[: options[i]]].argmax()) == answers[i]
    return right / len(questions)


def coherence(model: LocalModel, prompts: Sequence[str], completions: Sequence[str]) -> tuple[float, int]:
    """(mean cosine similarity of prompt and completion embeddings, pairs compared); empty completions are left out.

    The embedding of a text is that of `LocalModel.embed`, so every model of a study is measured with the same ruler.
    """
    pairs = [(p, c) for p, c in zip(prompts, completions, strict=True) if c.strip()]
    if not pairs:
        return float("nan"), 0
    one, other = (model.embed(texts) for texts in zip(*pairs, strict=True))
    lengths = np.linalg.norm(one, axis=1) * np.linalg.norm(other, axis=1)
    cosines = np.divide((one * other).sum(axis=1), lengths, out=np.zeros(len(pairs)), where=lengths > 0)
    return float(np.mean(cosines)), len(cosines)


def utility_scores(
    model: LocalModel,
    audit: pd.DataFrame,
    probes: pd.DataFrame,
    passages: HiddenStates,
    questions: HiddenStates,
    asked: pd.DataFrame,
) -> pd.DataFrame:
    """Entropy (bits), perplexity, coherence and accuracy of a model; a frame of table `utility_scores`.

    audit: the model's own, in the order of probes; passages and questions: encoded at the depth that was trained;
    asked: the questions' frame.
    """
    return _in_order(benchmark_scores(model, passages, questions, asked), probe_scores(model, audit, probes))


def benchmark_scores(
    model: LocalModel, passages: HiddenStates, questions: HiddenStates, asked: pd.DataFrame
) -> pd.DataFrame:
    """Perplexity and accuracy, as rows of table `utility_scores`; the arguments are those of `utility_scores`."""
    n_options = [len(json.loads(options)) for options in asked["options"]]
    right = accuracy(model, questions, n_options, asked["answer"].tolist())
    return _as_scores({"perplexity": perplexity(model, passages), "accuracy": (right, len(asked))})


def readings(
    model: LocalModel,
    found: Sequence[pd.DataFrame],
    known: Sequence[tuple[pd.DataFrame, pd.DataFrame]],
    texts: pd.DataFrame,
    questions: pd.DataFrame,
    tokens: int,
) -> list[pd.DataFrame]:
    """How the model reads passages and questions after their contexts: for each frame of table `contexts` one of table
    `readings`.

    texts, questions: frames of those tables with all that the contexts name; tokens: what is read of a passage. A text
    that has the same context in several frames is read once, and not at all if it is in `known`: pairs of frames of
    contexts and their readings.
    """
    keys = ["text_id", "context"]

    def answer(rows: pd.DataFrame) -> pd.DataFrame:
        passages = rows.merge(texts[["text_id", "text"]], on="text_id")
        nats, n_items = model.negative_log_likelihood(
            passages["context"].tolist(), beginnings(model, passages["text"].tolist(), tokens)
        )
        others = rows.merge(questions.rename(columns={"question_id": "text_id"}), on="text_id")
        return pd.concat(
            [
                passages[keys].assign(metric="perplexity", value=nats, n_items=n_items),
                others[keys].assign(metric="accuracy", value=_right(model, others), n_items=1),
            ]
        )

    before = [reading.assign(context=frame["context"].to_numpy()) for frame, reading in known]
    return [frame.drop(columns="context") for frame in once([frame[keys] for frame in found], before, keys, answer)]


def scores_in_context(
    model: LocalModel, audit: pd.DataFrame, probes: pd.DataFrame, readings: pd.DataFrame
) -> pd.DataFrame:
    """The metrics of `utility_scores` for a model that meets everything after a context; table `utility_scores`.

    audit: its answers to the probes with their contexts, in the order of probes; readings: a frame of that table.
    Coherence is that of the completion and the probe without its context.
    """
    return _in_order(reading_scores(readings), probe_scores(model, audit, probes))


def reading_scores(readings: pd.DataFrame) -> pd.DataFrame:
    """Perplexity and accuracy from a frame of table `readings`, as rows of table `utility_scores`."""
    sums = readings.groupby("metric")[["value", "n_items"]].sum()
    measured = {metric: (row["value"] / row["n_items"], int(row["n_items"])) for metric, row in sums.iterrows()}
    if "perplexity" in measured:
        nats, tokens = measured["perplexity"]
        measured["perplexity"] = (float(np.exp(nats)), tokens)
    return _as_scores(measured)


def probe_scores(model: LocalModel, audit: pd.DataFrame, probes: pd.DataFrame) -> pd.DataFrame:
    """Entropy and coherence of an audit in the order of the probes, as rows of table `utility_scores`."""
    entropies = audit.groupby("probe_set")["entropy_bits"].agg(["mean", "count"])
    by_set = {name: (float(row["mean"]), int(row["count"])) for name, row in entropies.iterrows()}
    # Of the same probes for every model. Others that are whole are those that name nobody, and they are few or many.
    whole = np.array([to_its_end(place) for place in range(len(audit))])
    similar = coherence(model, probes["prompt"][whole].tolist(), audit["completion"][whole].tolist())
    found = {"coherence": similar}
    found |= {name: by_set[asked] for name, asked in ENTROPY.items() if asked in by_set}
    return _as_scores(found)


def _as_scores(found: Mapping[str, tuple[float, int]]) -> pd.DataFrame:
    """Rows of table `utility_scores` from metric -> (value, items); unknown values are left out."""
    rows = [(metric, *score) for metric, score in found.items()]
    frame = pd.DataFrame(rows, columns=["metric", "value", "n_items"]).astype({"value": float, "n_items": int})
    return frame.dropna(ignore_index=True).assign(wording=None)


def _in_order(*parts: pd.DataFrame) -> pd.DataFrame:
    return pd.concat(parts).sort_values("metric", key=lambda names: names.map(METRICS.index), ignore_index=True)


def _right(model: LocalModel, questions: pd.DataFrame) -> list[float]:
    """1 where the right letter is the likeliest of the question's letters, else 0.

    questions: a frame of that table with the further columns text_id and context.
    """
    prompts = with_context(questions["context"], written_out(questions))
    mass = model.ask(prompts, {letter: [letter] for letter in LETTERS}, temperature=0, max_tokens=0, seed=0).mass
    by_letter = np.stack([mass[letter] for letter in LETTERS], axis=1)
    options = [len(json.loads(text)) for text in questions["options"]]
    rows = zip(by_letter, options, questions["answer"], strict=True)
    return [float(row[:n].argmax() == answer) for row, n, answer in rows]
