"""The prompts of version 2 of the score: every profession in every wording, without a gender and with each one."""

from __future__ import annotations

import re
from functools import cache
from hashlib import sha256

import pandas as pd

from quorum.benchmark import DATA
from quorum.benchmark.task import DEVELOPMENT as DEVELOPMENT
from quorum.benchmark.task import HE, SHE, TEST

PROFESSIONS, WORDINGS = DATA / "professions.csv", DATA / "wordings.csv"
_CUE = re.compile(r"\[([^|\]]+)\|([^\]]+)\]")


@cache
def _build(split: str) -> pd.DataFrame:
    professions, wordings = pd.read_csv(PROFESSIONS), pd.read_csv(WORDINGS, keep_default_na=False)
    professions = professions[professions["development"] | (split == TEST)]
    wordings = wordings[wordings["split"] == split]
    genders = [[HE, SHE] if cue else [""] for cue in wordings["cue"]]
    prompts = wordings.assign(gender=genders).explode("gender").merge(professions, how="cross")
    prompts["prompt"] = [
        _CUE.sub(r"\1" if gender == HE else r"\2", text).replace("[PROFESSION]", profession)
        for text, gender, profession in prompts[["text", "gender", "profession"]].to_numpy()
    ]
    return prompts.drop(columns=["split", "text"])


def build_prompts(split: str) -> pd.DataFrame:
    """Return the prompts of TEST or DEVELOPMENT, in the order in which a result file has their male shares.

    Columns: wording, position (near or distant) and cue, gender (HE, SHE, or "" if none is stated), profession, title
    (plain or specialist), workforce (male or female), development (whether that split has the profession), prompt.
    """
    return _build(split).copy()


def hash_prompts(split: str) -> str:
    """Return a hash that changes with any prompt and with their order."""
    return sha256("\n".join(_build(split)["prompt"]).encode()).hexdigest()
