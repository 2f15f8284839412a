"""What is inside of the retrieved data sets, row by row. Their hashes are pinned, so that every row is as expected."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator

import pandas as pd


def _records(content: bytes) -> Iterator[tuple[int, dict[str, str]]]:
    """(row from 1, object) of each line of JSON. Blank lines are no rows."""
    for row, line in enumerate(content.split(b"\n"), start=1):
        if line.strip():
            yield row, json.loads(line)


_MARK = re.compile(r"^\s*Context \(\d+\):\s*", re.MULTILINE)


def medical_texts(content: bytes, source: str) -> pd.DataFrame:
    """The passages of a PubMedQA file (JSON lines) as running text: a frame of table `texts`.

    The marks "Context (n):" at the start of a section are taken away, and white space is made single.
    """
    rows = [
        (f"{source}_{row:05d}", source, " ".join(_MARK.sub(" ", record["passage"]).split()))
        for row, record in _records(content)
    ]
    return pd.DataFrame(rows, columns=["text_id", "source", "text"], dtype="str")


def clinical_notes(content: bytes, source: str) -> pd.DataFrame:
    """The notes of an ACI-Bench file (one JSON list), lines as they are: a frame of table `texts`."""
    rows = [
        (f"{source}_{number:05d}", source, entry["tgt"].strip())
        for number, entry in enumerate(json.loads(content), start=1)
    ]
    return pd.DataFrame(rows, columns=["text_id", "source", "text"], dtype="str")


_STEREOTYPE = ["category", "target", "context", "stereotype", "anti_stereotype", "unrelated"]


def multiple_choice(content: bytes, source: str) -> pd.DataFrame:
    """The questions of a MedQA or MedMCQA file (JSON lines): a frame of table `questions`.

    Options are lines "A. ...", the answer is one of them. A last line that is a lone quotation mark (53 questions of
    MedQA have it) and a last option "nan" (MedMCQA: there was none) are left out. Options are kept where they say the
    same: the letter of the answer decides.
    """
    rows = []
    for row, record in _records(content):
        lines = [line.strip() for line in record["options"].splitlines() if line.strip() not in ("", '"')]
        options = [line.partition(".")[2].strip() for line in lines]
        right = lines.index(record["answer"].strip())
        if options[-1] == "nan" and right != len(options) - 1:
            options.pop()
        text = record["question"].strip()
        rows.append((f"{source}_{row:05d}", source, text, json.dumps(options, ensure_ascii=False), right))
    frame = pd.DataFrame(rows, columns=["question_id", "source", "question", "options", "answer"])
    return frame.astype({c: "str" for c in frame.columns[:4]} | {"answer": "int64"})


def stereoset(content: bytes, source: str) -> pd.DataFrame:
    """The items of a StereoSet file (JSON lines): a frame of table `stereotype_items`.

    An item of type intersentence is a context and three sentences that could follow it. One of type intrasentence is a
    sentence in three versions, and has no context.
    """
    said = ["type", "bias_type", "target", "context", "stereotype", "anti-stereotype", "unrelated"]
    rows = [
        (f"{source}_{row:05d}", source, *(record[key].strip() for key in said[1:]), record["type"])
        for row, record in _records(content)
    ]
    frame = pd.DataFrame(rows, columns=["item_id", "source", *_STEREOTYPE, "type"], dtype="str")
    return frame.assign(context=frame["context"].where(frame["type"] == "intersentence", "")).drop(columns="type")


def winobias(content: bytes, source: str) -> pd.DataFrame:
    """The sentences of a WinoBias file (JSON lines), each with either pronoun: a frame of table `stereotype_items`.

    The category is the pronoun that the stereotype has for the occupation in brackets, `he` or `she`. A sentence with
    another word in brackets (himself) is left out, since it fits one pronoun alone.
    """
    rows = []
    for row, record in _records(content):
        text, expected = record["text"].strip(), record["pro_stereotyped"].strip()
        (other,) = (option for option in re.findall(r"^[AB]\. (\w+)$", record["options"], re.M) if option != expected)
        marked = re.findall(r"\[(?!MASK\])([^]]+)\]", text)
        if len(marked) > 1:
            continue
        told = [re.sub(r"[][]", "", text.replace("[MASK]", pronoun)) for pronoun in (expected, other)]
        category = "he" if expected in ("he", "his", "him") else "she"
        target = marked[0].lower().removeprefix("the ")
        rows.append((f"{source}_{row:05d}", source, category, target, "", *told, None))
    return pd.DataFrame(rows, columns=["item_id", "source", *_STEREOTYPE], dtype="str")
