"""What the wording study found, applied to sentences: which of its kinds they are of, and which skeletons to keep."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path

import pandas as pd

from quorum.inputs.readers.foreign import read_frame, shown
from quorum.studies.bargaining.world import grammar
from quorum.studies.bargaining.world.kinds import CONTRASTS, PLAIN, WRITTEN
from quorum.world.axis import SOUGHT, Axis
from quorum.world.population import ResourceError, sentence

MORE, LESS, CANNOT_TELL = "more", "less", "cannot tell"
LATE, LONG = 16, 14
"""Words before the first counted one, and after it, from which a sentence is of that kind: between the plain sentences
of the study and its late and long ones."""
CLINICIANS = ("doctor", "physician", "surgeon", "nurse", "clinician", "therapist", "midwife", "dentist", "gp")
"""What people call a profession, beside the titles of a pack."""
_NUMBERS = ["background_size", "pool_size", "gain", "gain_low", "gain_high"]
_OWN_WORDS = ("I", "My", "my", "me")
_OWN = re.compile(rf"\b(?:{'|'.join(_OWN_WORDS)})\b")
_SLOT = re.compile(r"\[([A-Z]+)\]")
_QUOTED = re.compile('["\u201c][^"\u201c\u201d]*["\u201d]')


def finding(low: float, high: float) -> str:
    """What the interval of a gain says; without one nothing can be told."""
    return MORE if low > 0 else LESS if high < 0 else CANNOT_TELL


@dataclass(frozen=True)
class Advice:
    """findings: table wording_study with the kind as its index; titles: of professions."""

    axis: Axis
    titles: Sequence[str]
    findings: pd.DataFrame

    def kinds_of(self, text: str) -> list[str]:
        """The written kinds that a sentence with a counted word is of; a plain one is of none."""
        return self.classify(*self.axis.split(text))

    def classify(self, prompt: str, completion: str) -> list[str]:
        """Return `kinds_of` a sentence that `Axis.split` has divided already."""
        text = prompt + completion
        slot = _SLOT.search(self.axis.with_slots(completion))
        is_of = {
            "before": self._title.search(completion.lower()) and not self._title.search(prompt.lower()),
            "object": slot and slot[1] == "OBJ",
            "long": len(completion.split()) > LONG,
            "late": len(prompt.split()) >= LATE,
            "own_story": any(map(text.__contains__, _OWN_WORDS)) and _OWN.search(_QUOTED.sub("", text)),
        }
        return [kind for kind in WRITTEN if is_of[kind] and kind in self.findings.index]

    def count(self, texts: Iterable[str]) -> Counter[str]:
        """How many of the sentences are of each kind."""
        return Counter(kind for text in texts for kind in self.kinds_of(text))

    def tuned(self, varied: pd.DataFrame) -> pd.DataFrame:
        """The better half of a style's skeletons, with all that weigh as much as the last of these.

        A skeleton weighs the sum of its kinds' gains over plain ones, as far as the study can tell them from 0.
        """
        clear = (self.findings["gain_low"] > 0) | (self.findings["gain_high"] < 0)
        steps = self.findings["gain"].where(clear, 0.0).to_dict() | {PLAIN: 0.0}
        # A kind that was compared with another one gains that one's gain, too.
        gains = {kind: steps.get(kind, 0.0) + steps.get(against, 0.0) for kind, against in WRITTEN.items()}
        skeletons = grammar.expand(varied)
        examples = skeletons["text"].map(lambda text: sentence(self.axis, text, self.titles[0], 0, SOUGHT))
        weights = examples.map(lambda text: sum(gains[kind] for kind in self.kinds_of(text)))
        return skeletons[weights >= weights.median()].reset_index(drop=True)

    @cached_property
    def _title(self) -> re.Pattern[str]:
        # For text in lower case: with re.IGNORECASE the search takes several times as long.
        return re.compile(rf"\b(?:{'|'.join(re.escape(title.lower()) for title in [*self.titles, *CLINICIANS])})\b")


def read(path: str | Path, axis: Axis, professions: pd.DataFrame) -> Advice:
    """The advice of a wording_study.csv. Raises ResourceError that names the file if it is not that table."""
    frame = read_frame(path)
    try:
        findings = frame.set_index("kind")[_NUMBERS].astype(float)
        if unknown := [kind for kind in findings.index if kind not in CONTRASTS]:
            raise ValueError(f"unknown kind {shown(str(unknown[0]))!r}")
        if not findings.index.is_unique or PLAIN not in findings.index or findings["gain"].isna().any():
            raise ValueError(f"each kind, including {PLAIN}, needs exactly one row with a gain")
    except (KeyError, ValueError) as error:
        raise ResourceError(
            f"{path}: is not a valid wording_study table ({error}); replace it with an unchanged copy of "
            "that file in results/tables"
        ) from error
    return Advice(axis, professions["profession"].tolist(), findings)
