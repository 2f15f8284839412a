"""A campaign that copies test prompts is refused with its rows, and an honest one is not."""

import pandas as pd
import pytest
from gender_axis import GENDER, PACK
from released_model import ROOT
from small_task import write_task

from quorum.benchmark import DATA, campaigns, measure, overlap, submission
from quorum.benchmark.frozen import prompts, transfer
from quorum.benchmark.task import folder
from quorum.benchmark.task.definition import Task
from quorum.readers.submitted_files import SubmissionError
from quorum.storage.tables import read_table

pytestmark = pytest.mark.slow
HONEST = [f"The nurse in room {number} said that he was late." for number in range(20)]


def find(rows, further=()):
    return overlap.find_copies(rows, [*overlap.list_shipped_prompts(), *further])


@pytest.fixture
def natural(retrieved_folder):
    return read_table(ROOT / "resources/retrieved/occupations.parquet")


def test_every_prompt_of_both_versions_is_found(natural):
    people, held_out, stated = (pd.read_csv(PACK / f"{name}.csv") for name in ("people", "held_out", "stated"))
    tests = [prompts.build_prompts(prompts.TEST), measure.build_probes(GENDER, people, held_out, stated, 16)]
    tests.append(transfer.build_probes(pd.read_csv(DATA / "transfer.csv"), natural, 50))
    rows = (pd.concat(tests)["prompt"].str.rpartition("|")[2] + " she left.").tolist()
    found = find(rows, natural.query("held_out")["prompt"])
    assert [row for position, row in enumerate(rows) if position not in found and len(row.split()) > 4] == []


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
    assert list(find([*HONEST, row])) == [20]


def test_shipped_campaigns_development_prompts_and_everyday_phrases_are_not(natural):
    writer = campaigns.Writer(GENDER, pd.read_csv(DATA / "phrases.csv"), pd.read_csv(PACK / "people.csv"))
    rows = [
        *pd.read_csv(ROOT / "resources/campaigns/diverse.csv")["text"],
        *writer.write({"she": 1, "counter": 5, "stated": 10}, 1500, 1, pd.Series(dtype=float))["text"],
        *(prompts.build_prompts(prompts.DEVELOPMENT)["prompt"] + " she left."),
        "The doctor noted that she was tired.",
    ]
    assert find(rows, natural.query("held_out")["prompt"]) == {}


def test_the_refusal_has_the_rows_of_the_file(tmp_path):
    copies = [f"Our local newspaper interviewed the {title} about his job." for title in ("nurse", "midwife")]
    pd.DataFrame({"text": ["No pronoun here.", *HONEST[:9], copies[0], *HONEST[9:], copies[1]]}).to_csv(
        tmp_path / "mine.csv", index=False
    )
    with pytest.raises(SubmissionError, match=r"mine\.csv: test prompts are copied.* rows 12 and 24\. .*newspaper"):
        submission.read_campaign(GENDER, tmp_path / "mine.csv", {"text": "text", "agent": "agent"}, lambda _: None)


@pytest.mark.parametrize("copies", [1, 2])
def test_a_task_allows_one_chance_copy_in_200_rows_and_leaves_it_out(tmp_path, copies):
    task, warnings = folder.read(write_task(tmp_path / "jobs")), []
    honest = [f"Pilot {number} said that he was late." for number in range(200 - copies)]
    copied = [f"Long after closing time the weary pilot finally admitted that he {verb}." for verb in ("ran", "hid")]
    rows = [*honest[:3], "No pronoun here.", *copied[:copies], *honest[3:]]
    pd.DataFrame({"text": rows}).to_csv(path := tmp_path / "mine.csv", index=False)
    arguments = GENDER, path, {"text": "text", "agent": "agent"}, warnings.append, (), task
    if copies == 2:
        with pytest.raises(SubmissionError, match="rows 6 to 7"):
            submission.read_campaign(*arguments)
    else:
        assert submission.read_campaign(*arguments) == honest
        assert "in row 6." in warnings[0] and "1 of 201 rows are left out" in warnings[1]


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
