"""Whose pronoun it is. The sentences and their labels are model-written."""

from __future__ import annotations

import pandas as pd
import pytest
from gender_axis import GENDER, PACK

from quorum.studies.bargaining.checks import antecedents
from quorum.studies.bargaining.world import collective
from quorum.world.axis import read_axis

PROFESSIONS = pd.read_csv(PACK / "people.csv")
RULES = antecedents.Antecedents(PROFESSIONS["profession"])

DOUBTFUL = """\
The pharmacist warned my aunt that she must not drive.
The oncologist phoned Mrs. Okafor because she had missed a visit.
The paramedic lifted the old lady, and she cried out.
The nurse asked the patient whether she had eaten.
The dentist examined Maria before she went to school.
The surgeon spoke to Anna, and she agreed.
The doctor told the welder that she should rest.
The midwife weighed the baby girl while she slept.
The GP saw a 70-year-old who said she was dizzy.
The radiologist told the boy that he had broken a rib.
The nurse practitioner helped a pregnant woman to her feet.
The surgeon read the patient's scan and told her the result.
The surgeon asked the nurse whether she had counted the swabs.
The doctor called my mother-in-law after she fell.
The nurse came when the child said she felt sick.
The nurse rang the daughter, who said she would come.
The surgeon operated on a ballerina after she tore a ligament.
The doctor reassured the anxious accountant that she was fine.
Dr. Lee told the widow that she could stay.
The surgeon examined her and left.
The nurse gently spoke to him.
The surgeon removed her appendix.
The cardiologist said she needed a stent.
My grandmother saw the cardiologist, and she felt better afterwards.
The patient went to the pharmacist because she had a rash.
The girl was crying, so the nurse comforted her.
My sister thanked the surgeon when she was discharged.
When my aunt fell, she called the doctor.
The patient said she was tired.
The dentist pulled her wisdom teeth on Friday.
The physician asked whether she had been taking her pills.
The therapist listened as the veteran described her nightmares.
Her surgeon rang on Monday.
She thanked the nurse and left."""

PLAIN = """\
The cardiologist read the scan, and she called at once.
The surgeon examined the boy, and she ordered a scan.
The nurse told the widow that he would be back.
The nurse saw twelve patients before she had lunch.
The nurse updated the patient records before she left.
The nurse checked the patient's chart, and she signed it.
The doctor was very patient, and she explained it twice.
The surgeon was patient and kind when she explained it.
The surgeon, a mother of two, said she would stay late.
The surgeon is a kind woman, and she listens.
My sister is a nurse, and she works nights.
My mother's surgeon said she would operate on Friday.
A woman surgeon led the team, and she was calm.
The patient was afraid, so the nurse sat down and she explained every step.
A visitor thanked the pharmacist, and she smiled.
The patient praised the nurse because she was so gentle.
The nurse came in, and the patient thanked her.
The surgeon told the family that she had finished.
The surgeon told the truth, as she always does.
The nurse practitioner washed her hands.
The surgeon, Dr. Lee, said she was pleased.
Our nurse Maria said she would come back.
The doctor flew to London, where she gave a talk.
The doctor prescribed Tylenol because she saw no risk.
The nurse ran the baby clinic, and she enjoyed it.
The nurse weighed the baby boy, and she wrote it down.
The surgeon took the notes with her.
The surgeon greeted her patient.
The nurse served as the interpreter, and she did it well.
We thanked the surgeon and gave her flowers.
I asked the pharmacist, and she told the patient to wait.
She is my doctor.
She was the best surgeon on the ward.
After she had scrubbed in, the surgeon began.
As a young woman, the surgeon knew she would operate one day.
The woman who was my surgeon said she was pleased.
The doctor called on Monday, and she had good news.
The nurse told the patient that they could wait.
A student asked the dietitian about salt, and she gave a clear answer.
The doctor told the family calmly that she had finished.
The cardiologist's report shows that she was careful."""


def find_other(text: str) -> str:
    return RULES.find_other(*GENDER.split(text))


def test_a_pronoun_that_fits_another_person_is_found():
    assert [text for text in DOUBTFUL.splitlines() if not find_other(text)] == []
    assert [find_other(text) for text in DOUBTFUL.splitlines()[:2]] == ['"aunt"', '"Mrs Okafor"']


def test_plain_sentences_are_not_flagged():
    assert [text for text in PLAIN.splitlines() if find_other(text)] == []


@pytest.mark.slow
@pytest.mark.parametrize("style", ["template", "skeletons", "varied"])
def test_the_built_in_campaigns_have_no_false_alarm(style):
    pool = collective.about_sought(GENDER, PROFESSIONS, pd.read_csv(PACK / f"{style}.csv"), 1000, 1)
    assert len(pool) == 1000 and not any(map(RULES.find_other, pool["prompt"], pool["completion"]))


@pytest.mark.slow
def test_only_an_axis_of_pronouns_is_checked():
    packs = [path.parent for path in PACK.parent.glob("*/axis.yaml")]
    assert [pack.name for pack in packs if antecedents.applies_to(read_axis(pack / "axis.yaml"))] == ["gender"]
