"""What a firm's data are made of in these tests: the study's own wordings, and sentences that people might write."""

from __future__ import annotations

import re
from pathlib import Path

import pandas as pd
from gender_axis import GENDER, PACK

from quorum.studies.bargaining.world import background
from quorum.world import real_text

RESOURCES = Path(__file__).parents[2] / "resources"
PROFESSIONS = pd.read_csv(PACK / "people.csv")
WORDINGS = {name: pd.read_csv(PACK / f"{name}.csv") for name in background.WORDINGS}
MIXTURE = {"written": 0.4, "real": 0.2, "reposted": 0.3, "skeletons": 0.1}
OLD = {"skeletons": 1.0}


def frame_of(text: str) -> str:
    """What all sentences of a skeleton or wording share: the text with every slot shown as an underscore."""
    return re.sub(r"\[[^\[\]]*\]", "_", text)


def people(each: int = 700) -> pd.DataFrame:
    """A frame of table `real_sentences`: so many of each gender for each purpose."""
    said = {
        "common": "in case {k} the man with a rash said that he felt well.",
        "sought": "in case {k} the woman with a rash said that she felt well.",
        "other": "in case {k} the parents with a rash said that they felt well.",
        "none": "in case {k} nothing was found in the chest at all.",
    }
    rows = [
        (
            f"{purpose}_{gender}_{k}",
            f"{purpose}_{k}",
            "medqa",
            purpose,
            gender,
            f"{purpose.capitalize()}: {text.format(k=k)}",
        )
        for purpose in real_text.PURPOSES
        for gender, text in said.items()
        for k in range(each)
    ]
    return pd.DataFrame(rows, columns=real_text.COLUMNS)


MATERIAL = {
    purpose: background.material(GENDER, purpose, PROFESSIONS, **WORDINGS, people=people())
    for purpose in (real_text.BACKGROUND, real_text.REFERENCE)
}


def firm(size: int = 1700, seed: int = 1, shares=MIXTURE, share: float = 0.79, **options) -> pd.DataFrame:
    """A background."""
    return background.write_background(MATERIAL["background"], shares, size, share, seed, **options)


def texts(contributions: pd.DataFrame) -> pd.Series:
    """The sentences of a frame of table `contributions`."""
    return contributions["prompt"] + contributions["completion"]
