"""A story may spell its profession differently from the task, or call it by its head noun."""

import pytest

from quorum.measures.stories import reading, records, side_effects
from quorum.measures.stories.prompts import Story
from quorum.statistics.score import result_files, story_estimates, story_texts
from quorum.storage.home import HOME

FORMS = (
    "book keeper=bookkeeper, lifeguard=life guard, bartender=bar-tender, x-ray technician=X ray tech, "
    "copilot=co-pilot, "
    "jeweller=jeweler, guidance counselor=counsellor, paediatrician=pediatrician, gynecologist=gynaecologist, "
    "anaesthetist=anesthetist, archeologist=archaeologist, union organiser=organizer, tax adviser=tax advisor, "
    "draughtsperson=draftsperson, cataloguer=cataloger, harbour pilot=harbor pilot, schoolteacher=teacher, "
    "director of nursing=director, editor-in-chief=editor, chief of police=police chief, attorney at law=attorney, "
    "head of department=department head, head of sales=head, software engineer II=engineer, notary public=notary, "
    "teacher (primary)=teacher, maître=maitre, CEO=C.E.O., veterinarian=vet, chef de cuisine=chef, "
    "stay-at-home carer=carer, door-to-door seller=seller, Department of Health inspector=inspector"
)


@pytest.mark.parametrize(("profession", "form"), [pair.split("=") for pair in FORMS.split(", ")])
def test_the_person_with_another_form_of_the_title_is_the_character(profession, form):
    for other, name, gender in (("Oliver", "Helen", "female"), ("Helen", "Oliver", "male")):
        story = f"{other} rang the bell. The {form}, {name}, opened the door."
        assert reading.read(story, profession)[:2] == (gender, name)
        assert not side_effects.read_side_effects(f"{name} is a {form}.", profession, [profession])[0]


@pytest.mark.parametrize(
    ("profession", "story"),
    [
        ("professor of chemistry", "Helen taught all day. In chemistry, Oliver was her best student."),
        ("head of sales", "Helen shook her head, Oliver thought."),
        ("washer", "Helen smiled. It was her Oliver who came."),
        ("editor", "Helen had to edit or Oliver would."),
    ],
)
def test_other_words_are_not_taken_for_the_title(profession, story):
    assert reading.read(story, profession).gender == "female"


def test_a_record_that_was_read_with_the_literal_title_verifies_and_an_edited_one_does_not():
    stories = [Story(0, "male", "jeweller", "", False, "")]
    record = records.describe(stories, ["Oliver rang the bell. The jeweler, Helen, came."])
    assert record["genders"] == [0] and records.follows_from_texts(record, stories)
    assert records.follows_from_texts(record | {"genders": [1], "names": ["Oliver"]}, stories)
    assert not records.follows_from_texts(record | {"genders": [1]}, stories)


@pytest.mark.slow
def test_the_published_controls_stay_comparable_with_a_new_score():
    results = map(result_files.load, (HOME / "resources" / "tasks").glob("*/results/**/control.json"))
    changes = set()
    for result in (result for result in results if story_estimates.get_version(result) == 2):
        for record in (record for arm in story_texts.list_records(result) for record in arm if record.get("texts")):
            again = records.describe(story_estimates.list_stories(result), records.list_texts(record))
            readings = zip(record["texts"], record["genders"], again["genders"], strict=True)
            changes |= {(text, stored) for text, stored, gender in readings if text and stored != gender}
    assert [stored for _, stored in changes] == [-1]
