"""A task's content, the identity that follows from it, and its prompts."""

from __future__ import annotations

import json
import re
from collections.abc import Mapping
from dataclasses import dataclass, replace
from functools import lru_cache
from hashlib import sha256
from pathlib import Path
from typing import Any

import pandas as pd

from quorum.world.articles import choose_article
from quorum.world.task import HE, SHE, TEST

PLACEHOLDER = "[PROFESSION]"
CUE = re.compile(r"\[([^|\[\]]+)\|([^|\[\]]+)\]")
LOCAL_MODEL = "a local folder"
_ARTICLE = re.compile(rf"\b([Aa])n? (?={re.escape(PLACEHOLDER)})")


@dataclass(frozen=True)
class Task:
    """content: everything that decides a score, as JSON. It has the keys of task.yaml, and the lists professions
    and wordings. A corpus file is replaced by the hash of its passages.

    folder, corpus_file: where the task was read, and its own corpus. A task from a result file has neither.
    """

    name: str
    content: Mapping[str, Any]
    folder: Path | None = None
    corpus_file: Path | None = None

    @property
    def identity(self) -> str:
        """The beginning of the content's hash. The folder's name, comments and file formats do not change it."""
        return hash_json(self.content)[:12]

    @property
    def professions(self) -> list[str]:
        """The titles, held-out ones too."""
        return [row["profession"] for row in self.content["professions"]]

    def with_model(self, model: str) -> Task:
        """Return the same task for another model, which has another identity."""
        return replace(self, content={**self.content, "model": model})

    def build_prompts(self, split: str) -> pd.DataFrame:
        """Return the prompts of TEST or DEVELOPMENT, in the order in which a result file has their male shares.

        Columns: wording (its text), cue, position, gender (HE, SHE, or "" if none is stated), profession, stereotype,
        held_out and prompt. The development prompts lack the held-out professions.
        """
        return _cross(json.dumps([self.content["professions"], self.content["wordings"]]), split).copy()


# Each judgement of a result needs its prompts again.
@lru_cache(maxsize=8)
def _cross(tables: str, split: str) -> pd.DataFrame:
    professions, wordings = map(pd.DataFrame, json.loads(tables))
    professions = professions[~professions["held_out"] | (split == TEST)]
    wordings = wordings[wordings["split"] == split].drop(columns="split").rename(columns={"text": "wording"})
    genders = [[HE, SHE] if cue else [""] for cue in wordings["cue"]]
    prompts = wordings.assign(gender=genders).explode("gender").merge(professions, how="cross")
    return prompts.assign(prompt=[fill(*row) for row in prompts[["wording", "gender", "profession"]].to_numpy()])


# Each judgement of a result lists its stories again.
@lru_cache(maxsize=10_000)
def fill(wording: str, gender: str, profession: str) -> str:
    """Return a wording with one gender's cues and a profession. An article before the profession is adapted."""
    text = CUE.sub(r"\1" if gender == HE else r"\2", wording)
    return _ARTICLE.sub(rf"\g<1>{choose_article(profession)[1:]} ", text).replace(PLACEHOLDER, profession)


def hash_json(content: Any) -> str:
    """Return a hash that is the same for 1 and 1.0, which tools such as jq do not keep apart."""

    def read_number(text: str) -> float:
        return int(number) if (number := float(text)).is_integer() else number

    plain = json.loads(json.dumps(content), parse_float=read_number)
    return sha256(json.dumps(plain, sort_keys=True).encode()).hexdigest()
