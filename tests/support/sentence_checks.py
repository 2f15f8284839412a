"""Checks of generated sentences."""

from __future__ import annotations

import pandas as pd
from gender_axis import GENDER


def ungrouped(frame: pd.DataFrame) -> list[str]:
    return [
        " ".join(word for word in text.split() if GENDER.first_group(word) == "none")
        for text in frame["prompt"] + frame["completion"]
    ]
