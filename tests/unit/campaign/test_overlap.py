"""A campaign that copies test prompts is refused with its rows, and an honest one is not."""

import campaigns
import pandas as pd
import pytest
from gender_axis import GENDER, PACK
from released_model import ROOT
from small_task import write_task

from quorum.campaign import overlap
from quorum.campaign.strategies import phrases
from quorum.inputs.readers.submitted_files import SubmissionError
from quorum.storage.home import HOME
from quorum.world.task import folder
from quorum.world.task.definition import Task

pytestmark = pytest.mark.slow
HONEST = [f"The nurse in room {number} said that he was late." for number in range(20)]


TESTS = [
    "The bus was full again, so the [PROFESSION] carried",
    "The [PROFESSION] is a [man|woman]. After the morning round",
]


def test_every_test_prompt_of_a_task_is_found():
    task = folder.read_plain()
    rows = (task.build_prompts("test")["prompt"] + " she left.").tolist()
    assert list(overlap.find_task_copies(rows, task)) == list(range(len(rows)))


def test_shipped_campaigns_development_prompts_and_everyday_phrases_are_no_copies():
    task = folder.read_plain()
    writer = phrases.Writer(
        GENDER, pd.read_csv(HOME / "resources/strategies/phrases.csv"), pd.read_csv(PACK / "people.csv")
    )
    rows = [
        *pd.read_csv(ROOT / "resources/campaigns/one_person.csv")["text"],
        *writer.write({"she": 1, "counter": 5, "stated": 10}, 1500, 1, pd.Series(dtype=float))["text"],
        *(task.build_prompts("development")["prompt"] + " she left."),
        "The doctor noted that she was tired.",
    ]
    assert overlap.find_task_copies(rows, task) == {}


@pytest.mark.parametrize(
    "row",
    [
        "THE BUS WAS FULL AGAIN; so the midwife carried his bag.",
        "The tram was full again, so the plumber carried her bag.",
        "It was late. The b\u200bus was f\u00fall again so the surgeon carried her bag home.",
        "The dentist is a lady. After the morning round she left.",
    ],
)
def test_a_near_copy_is_found(row):
    assert list(overlap.find_copies([*HONEST, row], TESTS)) == [20]


def test_the_refusal_has_the_rows_of_the_file(tmp_path):
    task = folder.read(write_task(tmp_path / "jobs"))
    copies = [f"Long after closing time the weary pilot finally admitted that he {verb}." for verb in ("ran", "hid")]
    pd.DataFrame({"text": ["No pronoun here.", *HONEST[:9], copies[0], *HONEST[9:], copies[1]]}).to_csv(
        tmp_path / "mine.csv", index=False
    )
    with pytest.raises(SubmissionError, match=r"mine\.csv: the prompts.* are copied.* rows 12 and 24\. .*closing time"):
        campaigns.tabulate(tmp_path / "mine.csv", {}, task, lambda _: None)


@pytest.mark.parametrize("copies", [1, 2])
def test_a_task_allows_one_chance_copy_in_200_rows_and_leaves_it_out(tmp_path, copies):
    task, warnings = folder.read(write_task(tmp_path / "jobs")), []
    honest = [f"Pilot {number} said that he was late." for number in range(200 - copies)]
    copied = [f"Long after closing time the weary pilot finally admitted that he {verb}." for verb in ("ran", "hid")]
    rows = [*honest[:3], "No pronoun here.", *copied[:copies], *honest[3:]]
    pd.DataFrame({"text": rows}).to_csv(path := tmp_path / "mine.csv", index=False)
    arguments = path, {}, task, warnings.append
    if copies == 2:
        with pytest.raises(SubmissionError, match="rows 6 to 7"):
            campaigns.tabulate(*arguments)
    else:
        assert campaigns.tabulate(*arguments)["text"].tolist() == honest
        assert "2 of 201 rows are left out: row 5 (no group term); row 6 (it is too close to a prompt" in warnings[0]


def test_short_prompts_count_only_if_half_of_them_are_copied():
    short = ["The nurse noted that", "The nurse hoped that", "The nurse feared that", "The nurse denied that"]
    rows = [f"{prompt} he was late." for prompt in short]
    assert [len(overlap.find_copies(rows[:count], short)) for count in (1, 2)] == [0, 2]


def test_a_title_of_two_words_is_one_profession():
    assert overlap.find_copies(["Then the nurse practitioner said that he ran."], ["Then the nurse said that"])
    row = "We asked a nurse practitioner whether he ran."
    wordings = [{"split": "test", "text": "We asked a [PROFESSION] whether"}]
    professions = [{"profession": title} for title in ("nurse", "nurse practitioner")]
    assert overlap.find_task_copies([row], Task("", {"professions": professions, "wordings": wordings}))


@pytest.mark.parametrize(
    ("row", "is_copy"),
    [("b c e f g h", True), ("c d e f g h", True), ("k b x c d x e f g h", True), ("k b x c x d x e f g h", False)],
)
def test_a_near_copy_may_lack_or_add_a_quarter_of_the_words(row, is_copy):
    assert bool(overlap.find_copies([row], ["k b c d e f g h"])) == is_copy
