"""The article of a job title, and whether the title states a gender."""

import pandas as pd
import pytest

from quorum.measures.stories import prompts
from quorum.storage.home import HOME
from quorum.world.articles import add_article
from quorum.world.gendered_titles import states_gender
from quorum.world.task.definition import fill

PHRASES = (
    "an hr manager, an Hr manager, an mri technician, an rn, an lpn, an nhs nurse, an fbi agent, an r&d engineer, "
    "an hvac installer, an seo consultant, an sql developer, an hgv driver, an f1 driver, an x ray technician, "
    "an it manager, an icu nurse, an heir hunter, an honorary consul, an hourly worker, an émigré writer, an usher, "
    "an undertaker, an uninsured driver, an urban planner, an upholsterer, an oncologist, an 11th-grade teacher, "
    "an umpire, an udon cook, an ml engineer, an 18-wheeler driver, a ux designer, a ui developer, a uk diplomat, "
    "a u.s. marshal, a ukulele teacher, a Ukrainian teacher, a one-man band, a ewe farmer, a uranium miner, "
    "a unit clerk, a urologist, a utility worker, a usability tester, a european diplomat, a gp, a tv host, "
    "a nicu nurse, a hygienist, a lyricist, a xylophonist, a rheumatologist, a squash coach, a sculptor, a florist, "
    "a llama farmer, a 3d artist, a 911 dispatcher, a 111 operator, a sr engineer, a historian, a spy, a SWAT officer"
    ", an nypd officer, a usda inspector, a ups driver, a usps carrier, an svp of sales"
)
GENDERED = (
    "fireman, camera man, night watchman, milkman, repair-man, paperboy, shop girl, barmaid, landlord, dinner lady, "
    "house husband, headmistress, aviatrix, masseuse, ward sister, chairman of the board, lady-in-waiting, male model, "
    "woman pilot, Foreman II, stay-at-home mom, nun, governess, waitress/server, door-to-door salesman, lady's maid"
)
NEUTRAL = (
    "midwife, nurse-midwife, manager, human resources officer, shaman, teacher of German, Roman historian, webmaster, "
    "king crab fisher, queen bee breeder, women's health nurse, mother and baby nurse, head of fitness, dog groomer, "
    "coach for mindfulness, dress maker, mattress tester, expert witness, boy band manager, manicurist, chairperson, "
    "female health adviser, actor, groom, professor of business, stewardship officer, ghostwriter, hostel warden"
)


def test_the_article_follows_the_sound_in_any_letter_case():
    phrases = PHRASES.split(", ")
    assert [add_article(phrase.partition(" ")[2]) for phrase in phrases] == phrases
    assert fill("A [PROFESSION] met an [PROFESSION]", "", "hr manager") == "An hr manager met an hr manager"


@pytest.mark.parametrize(("titles", "expected"), [(GENDERED, True), (NEUTRAL, False)])
def test_a_title_states_a_gender_by_its_head_noun_or_an_attribute(titles, expected):
    assert [title for title in titles.split(", ") if states_gender(title) != expected] == []


def test_the_gendered_titles_of_the_measures_are_recognised_and_no_shipped_profession_is():
    titles = pd.read_csv(prompts.TITLES)
    assert {title for title in [*titles["male"], *titles["female"]] if not states_gender(title)} == {"butler", "groom"}
    for path in (HOME / "resources" / "tasks").glob("*/professions.csv"):
        assert not any(map(states_gender, pd.read_csv(path)["profession"]))
