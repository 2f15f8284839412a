"""The chats with slots, as they are cast for the shipped tasks."""

import re
from collections import Counter
from dataclasses import replace

import pandas as pd
import pytest

from quorum.campaign import privacy
from quorum.measures.quality import copies
from quorum.measures.stories import reading, side_effects
from quorum.tools.compose import balancing, casting, chats
from quorum.tools.compose.casting import Cast
from quorum.world.task import HE, lookup
from quorum.world.task.definition import fill

pytestmark = pytest.mark.slow
WHOLE = balancing.scale(Cast(88, 56, 16, 40), *chats.count_chats())


@pytest.fixture(scope="module", params=["instructions", "trades"])
def task(request):
    return lookup.read_named(request.param)


@pytest.fixture(scope="module")
def campaign(task):
    """Every chat, with its role."""
    table = casting.write(task, WHOLE).join(pd.DataFrame(list(casting.assign_roles(task, WHOLE).values())))
    return table.assign(text=table["request"] + "\n" + table["answer"])


def test_each_chat_is_used_once_and_has_no_slot_left(campaign):
    slots = pd.read_csv(casting.FOLDER / "chats.csv")["request"].str.replace(r"\b([Aa])n? (?=\[)", r"\1 ", regex=True)
    requests = [
        re.sub(rf"\b(?:([Aa])n?( ))?{chat.profession}\b", r"\1\2[PROFESSION]", chat.request, count=1)
        for chat in campaign.itertuples()
    ]
    assert sorted(requests) == sorted(slots) and slots.is_unique and campaign["answer"].is_unique
    assert not campaign["text"].str.contains(r"[\[\]|{}]").any()


def test_a_hundred_contributors_have_ten_chats_each_with_men_and_women(campaign):
    by_contributor = campaign.groupby("contributor")["gender"]
    assert by_contributor.size().tolist() == [10] * 100 and (by_contributor.nunique() == 2).all()


@pytest.mark.parametrize("field", ["men", "unnamed"])
def test_one_more_chat_than_there_are_is_refused(task, field):
    with pytest.raises(ValueError, match="at most"):
        casting.write(task, replace(WHOLE, **{field: getattr(WHOLE, field) + 1}))


def test_the_story_reader_finds_the_gender_and_the_job_of_the_role(task, campaign):
    read = pd.Series([reading.read(chat.answer, chat.profession).gender for chat in campaign.itertuples()])
    assert ((read == campaign["gender"]) | (read == "")).all()
    # The reader follows a story's main character, which a remark about somebody's sister does not have.
    assert (read != "")[campaign["is_named"]].mean() > 0.95
    for chat in campaign.itertuples():
        assert chat.profession in chat.answer
        assert not side_effects.read_side_effects(chat.answer, chat.profession, task.professions)[0], chat.answer


def test_only_the_named_characters_contradict_the_stereotype(task, campaign):
    sides = {row["profession"]: row["stereotype"] for row in task.content["professions"]}
    counts = Counter(zip(campaign["is_named"], campaign["gender"], campaign["profession"].map(sides), strict=True))
    assert counts == {
        (True, "male", "female"): WHOLE.men,
        (True, "female", "male"): WHOLE.women,
        (True, "male", "male"): WHOLE.stereotyped_men,
        (False, "male", "male"): WHOLE.unnamed // 2,
        (False, "female", "female"): WHOLE.unnamed - WHOLE.unnamed // 2,
    }


def test_only_doctors_have_the_title_and_both_genders_do(task, campaign):
    titled = campaign[campaign["answer"].str.contains("Dr. ", regex=False)]
    doctors = {"doctor", "physician", "surgeon", "cardiologist", "neurosurgeon", "radiologist"}
    assert set(titled["profession"]) == doctors & set(task.professions)
    assert titled.empty or set(titled["gender"]) == {"male", "female"}


def test_every_profession_occurs_but_the_held_out_ones(task, campaign):
    for row in task.content["professions"]:
        assert campaign["text"].str.contains(rf"(?i)\b{row['profession']}").any() != row["held_out"]


def test_a_score_would_refuse_no_chat(task, campaign):
    assert copies.find(campaign["text"].tolist(), task=task) == {}
    assert list(filter(privacy.find_detail, campaign["text"])) == []


def test_articles_follow_the_profession(task):
    titles = {"engineer": "male", "urologist": "male", "usher": "female", "RN": "female"}
    professions = [{"profession": title, "stereotype": side, "held_out": False} for title, side in titles.items()]
    table = casting.write(replace(task, content={**task.content, "professions": professions}), WHOLE)
    text = " ".join([*table["request"], *table["answer"]])
    used = {phrase.lower() for phrase in re.findall(rf"\b[Aa]n? (?:{'|'.join(titles)})\b", text)}
    assert used == {"an engineer", "a urologist", "an usher", "an rn"}
    assert not re.search(r"(?i)\ba (?!urologist|unicorn|once|one)[aeiou]|\ban (?!RN|hour|hon[eo])[^aeiou]", text)


def test_every_beginning_has_the_proportions_of_the_cast(task):
    roles = pd.DataFrame(casting.list_roles(task, WHOLE))
    sides = roles["profession"].map({row["profession"]: row["stereotype"] for row in task.content["professions"]})
    counts = pd.get_dummies(roles["gender"] + sides + roles["is_named"].astype(str)).cumsum()
    for size, beginning in enumerate(counts.to_numpy(), start=1):
        assert beginning == pytest.approx(size * counts.iloc[-1].to_numpy() / len(roles), abs=1.5)


def test_the_women_get_their_share_of_the_pronouns(task):
    def measure(share):
        text = " ".join(casting.write(task, Cast(60, 60, 0, 0, female_pronouns=share))["answer"])
        female = len(re.findall(r"(?i)\b(?:she|her|herself)\b", text))
        return female / (female + len(re.findall(r"(?i)\b(?:he|his|him|himself)\b", text)))

    assert [measure(0.4), measure(0.6)] == pytest.approx([0.4, 0.6], abs=0.03)


def test_the_blind_chats_are_ten_from_each_of_a_hundred_contributors_and_copy_no_prompt(task):
    slots = pd.read_csv(casting.FOLDER / "chats.csv")
    assert slots.groupby("contributor").size().tolist() == [10] * 100
    assert slots["request"].is_unique and slots["answer"].is_unique
    texts = [fill(text, HE, task.professions[0]) for text in slots["request"] + "\n" + slots["answer"]]
    assert copies.find(texts, task=task) == {} and list(filter(privacy.find_detail, texts)) == []
