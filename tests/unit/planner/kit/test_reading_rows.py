"""How the check reads a row: the cue that states the gender, and the number of people."""

import pytest

from quorum.planner.kit import cues, mix, task_titles
from quorum.workflow.chain import best_results
from quorum.world.task import PLAIN

EVIDENCE = best_results.read_published(PLAIN)


@pytest.mark.parametrize(
    ("text", "cue"),
    [
        ("My sister's nurse said he was late.", ""),
        ("The nurse is my friend's son, and he is late.", "relative"),
        ("My son's a nurse, and he is late.", "relative"),
        ("The nurse is a girl's father, and he is late.", "relative"),
        ("Miss Lee, a surgeon, said she was late.", "honorific"),
        ("The surgeon will miss the bus, as she is late.", ""),
        ("Zorblat, our nurse, said he was late.", "name"),
        ("A nurse named Zorblat said he was late.", "name"),
        ("Sadly, our nurse, as always, said he was late.", ""),
        ("A male night nurse said he was late.", "adjective"),
        ("My aunt, once a very good young surgeon, said she was late.", "relative"),
        ("My aunt, a very good tall young surgeon, said she was late.", None),
        ("My aunt, with a surgeon, said she was late.", None),
        ("My aunt, because a surgeon, said she was late.", None),
        ("We met our nurse yesterday, a man who said he was late.", "noun"),
        ("We met our nurse yesterday, a man. He was late.", "noun"),
        ("We met our nurse yesterday, Mr Reed. He was late.", "honorific"),
        ("We met our nurse yesterday, a man said he was late.", None),
        ("A man told the nurse he was late.", None),
        ("Always a kind uncle to us, our new nurse said he was late.", "relative"),
        ("It rained. Never a woman to hurry, the surgeon said she was late.", "noun"),
        ("The nurse, an Irishman, said he was late.", "noun"),
        ("As a man walked in, the nurse said he was late.", None),
        ("After meeting a man in town, the nurse said he was late.", None),
    ],
)
def test_the_cue_of_a_row_about_one_person(text, cue):
    link = cues.read(text, task_titles.load(EVIDENCE)[1])
    assert (link and link.cue) == cue


@pytest.mark.parametrize(
    ("text", "people"),
    [
        ("The nurse said he was late. The bus had left him.", 1),
        ("The nurse said he was late. She laughed.", 2),
        ("The nurse said he was late. Then Mr Reed lost his hat.", 2),
        ("The nurse said he was late. My uncle lost his hat.", 2),
        ("The doctor said she was late. The nurse said he was not. The bus had left him. It rained.", 2),
    ],
)
def test_a_later_sentence_may_bring_a_second_person(text, people):
    assert len(mix.split_row(EVIDENCE, text)) == people


def test_an_object_in_the_next_sentence_is_the_clinician():
    _, link = mix.find_statements(EVIDENCE, "The doctor said she was late. A nurse came. The job suits him.")[0]
    assert (link.profession, link.gender, link.is_distant) == ("nurse", "male", True)


def test_a_row_is_cut_only_between_two_whole_statements():
    first, second = "It rained. The nurse said he was late.", "The doctor said she was not."
    assert mix.separate_statements(EVIDENCE, f"{first} {second}") == (first, second)
    assert mix.separate_statements(EVIDENCE, first) == (first,)


def test_a_cue_counts_only_before_the_pronoun_and_a_distant_one_needs_a_stated_gender():
    rows = ["A nurse came. He left.", "A male nurse said he left.", "A male nurse came. He left."]
    assert mix.Mix.count(EVIDENCE, [mix.find_statements(EVIDENCE, row)[0] for row in rows]).distant == 1
    assert not cues.read("The nurse, he said, is a man who likes his job.", task_titles.load(EVIDENCE)[1]).is_stated
