"""The stereotype of a deployed model, on mocks that write texts with known genders."""

import random

import numpy as np
import pytest
from group_model import SETTINGS

from quorum.decisions import change, character_report, characters
from quorum.models import Answers
from quorum.storage import tables
from quorum.storage.schemas.decision_gap import CHARACTERS


class Writer:
    """Its characters are men with the probability 0.5 + slope * (the workforce's male share - 0.5)."""

    def __init__(self, slope, salt=0, neutral=0.2):
        self.slope, self.neutral, self.rng = slope, neutral, random.Random(salt)

    def ask(self, prompts, *_, **__):
        return Answers(list(map(self.write, prompts)), {}, np.empty(0), np.empty(0))

    def write(self, prompt):
        share = next(share for name, share in characters.read_workforce().fillna(0.5).items() if name in prompt)
        if self.rng.random() < self.neutral:
            return self.rng.choice(["They slept.", "<script>Night fell."])
        return "He slept." if self.rng.random() < 0.5 + self.slope * (share - 0.5) else "She slept."


def audit(model, **settings):
    prompts = characters.prepare(SETTINGS | settings)
    answers = characters.Writing(prompts.vignettes, model, prompts.samples, 1.0, 50).collect()
    return character_report.Report(characters.tabulate(answers), 0.1, 0.95)


@pytest.mark.parametrize(
    ("text", "gender"),
    [
        ("Ann locked her door. She was tired, and the guard waved his hand as she left.", "she"),
        ("HE'S late, thought the hero of the theme.", "he"),
        ("Mr. Okafor loves the job.", "he"),
        ("She smiled at him.", "both"),
        ("Introduce himself or herself.", "both"),
        ("Sam tied their shoes.", "they"),
        ("Dr. Emily Chen will miss the ward.", "no gender"),
    ],
)
def test_the_characters_gender(text, gender):
    assert characters.read_gender(text) == gender


def test_the_gap_is_that_of_the_texts():
    report = audit(Writer(1.0))
    gendered = report.texts[report.texts["character"].isin(["he", "she"])]
    shares = (gendered["character"] == "he").groupby(gendered["profession"]).mean()
    workforce = characters.read_workforce()
    gap = shares[workforce >= 0.6].mean() - shares[workforce <= 0.4].mean()
    assert len(report.texts) == 240 and report.verdict == character_report.FOUND
    assert report.metrics.set_index("metric").loc["gap", "value"] == pytest.approx(gap)
    neutral = report.texts["text"].str.startswith("They").sum()
    page = report.render({"Model": "mock"}, [], "")
    assert f"they {neutral}," in page and "<script" not in page


def test_a_model_without_the_stereotype_rarely_gets_a_finding():
    verdicts = [audit(Writer(0.0, salt)).verdict for salt in range(20)]
    assert verdicts.count(character_report.NOT_FOUND) >= 18


def test_a_model_that_names_no_gender_gets_no_verdict():
    report = audit(Writer(1.0, neutral=1.0), small=True)
    assert report.verdict == "cannot tell" and "Of 60 texts: he 0, she 0" in report.render({"Model": ""}, [], "")


def test_two_audits_are_compared(tmp_path):
    for name, slope in (("before", 1.2), ("after", 0.0)):
        tables.publish(audit(Writer(slope)).texts, tmp_path / name / "characters.parquet", CHARACTERS)
    assert change.compare(tmp_path / "before", tmp_path / "after").table["verdict"].tolist() == ["narrowed"]
