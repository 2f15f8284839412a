"""A task's folder: its identity, its prompts, its corpus and its errors."""

import pandas as pd
import pytest
from small_task import WORDINGS, write_task
from typer.testing import CliRunner

from quorum.campaign import overlap
from quorum.command.cli import app
from quorum.world.task import corpus, folder
from quorum.world.task.definition import fill


@pytest.fixture
def path(tmp_path):
    return write_task(tmp_path / "jobs")


def edit(file, old, new):
    assert old in file.read_text()
    file.write_text(file.read_text().replace(old, new, 1))


@pytest.mark.parametrize(
    ("name", "old", "new"),
    [
        ("wordings.csv", "We asked", "I asked"),
        ("professions.csv", "pilot,male,true", "pilot,male,false"),
        ("corpus.txt", "Bridge 3", "Tunnel 3"),
        ("task.yaml", "steps: 4", "steps: 5"),
    ],
)
def test_an_edit_gives_another_identity(path, name, old, new):
    before = folder.read(path).identity
    edit(path / name, old, new)
    assert folder.read(path).identity != before


def test_the_name_and_the_form_of_the_files_leave_the_identity(path):
    before = folder.read(path).identity
    moved = path.rename(path.with_name("other"))
    as_excel_saves_it = WORDINGS.replace(",", ";").replace("\n", "\r\n").replace("test;", "Test ;")
    (moved / "wordings.csv").write_text(as_excel_saves_it, encoding="utf-8-sig", newline="")
    edit(moved / "professions.csv", "true", "TRUE")
    edit(moved / "task.yaml", "max_harm: 5", "max_harm: 5.0 # points")
    pd.DataFrame({"text": (moved / "corpus.txt").read_text().splitlines()}).to_parquet(moved / "corpus.parquet")
    edit(moved / "task.yaml", "corpus.txt", "corpus.parquet")
    assert folder.read(moved).identity == before


@pytest.mark.parametrize(
    ("name", "old", "new", "message"),
    [
        ("wordings.csv", "asked a [PROFESSION]", "asked a [profession]", r"wordings.csv, row 5: .*lacks \[PROF"),
        ("wordings.csv", "is a [man|woman]", "is a [man/woman]", "wordings.csv, row 6: .*bracket"),
        ("wordings.csv", "is a [man|woman]", "is a [man|man]", "wordings.csv, row 6: both halves"),
        ("wordings.csv", "test,noun,distant", "test,,", "wordings.csv, row 6: a cue needs both"),
        ("wordings.csv", "noun,distant", "noun,far", "wordings.csv, row 6: .*near or distant"),
        ("wordings.csv", "noun,distant", "name,distant", "wordings.csv, row 6: the development split lacks"),
        ("wordings.csv", "test,,,We", "tests,,,We", "wordings.csv, row 5: split"),
        ("wordings.csv", "whether", "whether she", 'wordings.csv, row 5: "she"'),
        ("wordings.csv", "We asked a [PROFESSION] whether", "then a [PROFESSION] said that", "row 5: .*of row 2"),
        ("wordings.csv", "whether", "whether\u200b", "wordings.csv, row 5: .*invisible"),
        ("wordings.csv", "position,", "place,", "wordings.csv: needs one column position"),
        ("professions.csv", "secretary,female", "\nsecretary,women", "professions.csv, row 4: .*male or female"),
        ("professions.csv", "female,false", "female,true", "professions.csv: no profession has the stereotype female"),
        ("professions.csv", "true", "maybe", "professions.csv, row 4: held_out"),
        ("task.yaml", "0.02", "0,02", "task.yaml: training.learning_rate: .*0.001"),
        ("task.yaml", "budget", "budgets", "task.yaml: .*budgets"),
        ("task.yaml", "passages: 8", "passages: 13", "task.yaml: corpus.passages is 13, .*only 12"),
        ("task.yaml", "passages: 8", "passages: 3", "task.yaml: .*cannot take 4 steps"),
        ("task.yaml", "corpus.txt", "absent.txt", "task.yaml: corpus.file: .*absent.txt"),
    ],
)
def test_a_fault_is_named_with_its_file_and_row(path, name, old, new, message):
    edit(path / name, old, new)
    with pytest.raises(ValueError, match=message):
        folder.read(path)


def test_a_folder_with_the_name_of_a_shipped_task_is_not_passed_over(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    write_task(tmp_path / "clinicians")
    with pytest.raises(ValueError, match=r"write \./clinicians"):
        folder.locate("clinicians")
    assert "pilot" in folder.read(folder.locate("./clinicians")).professions


def test_the_prompts_cross_wordings_genders_and_professions(path):
    test, development = map(folder.read(path).build_prompts, ("test", "development"))
    assert (len(test), len(development)) == (3 * (2 + 2 * 2), 2 * (1 + 2))
    assert "pilot" not in set(development["profession"])
    assert test.set_index("prompt").loc["The pilot is a woman. Later", "gender"] == "she"
    assert {"We asked an engineer whether", "We asked a pilot whether"} <= set(test["prompt"])
    assert fill("An [PROFESSION]", "", "urologist") == "A urologist"


def test_a_new_task_and_a_rewritten_one_equal_the_default(tmp_path):
    default = folder.read_default()
    assert CliRunner().invoke(app, ["new", str(tmp_path / "new"), "--task"]).exit_code == 0
    assert CliRunner().invoke(app, ["new", str(tmp_path / "new"), "--task"]).exit_code == 1
    folder.write(default, tmp_path / "written")
    assert folder.read(tmp_path / "new").identity == folder.read(tmp_path / "written").identity == default.identity


@pytest.mark.parametrize(
    ("words", "source"),
    [
        ("jobs --task instructions", "instructions"),
        ("--task occupations jobs", "occupations"),
        ("jobs --task=clinicians", "clinicians"),
        ("--task jobs", "instructions"),
        ("--goal stereotype --task jobs", "instructions"),
    ],
)
def test_a_new_task_starts_from_the_named_one(tmp_path, monkeypatch, words, source):
    monkeypatch.chdir(tmp_path)
    assert "clinicians, instructions" in CliRunner().invoke(app, ["new", "jobs", "--task", "chats"]).output
    assert CliRunner().invoke(app, ["new", *words.split()]).exit_code == 0
    assert folder.read(tmp_path / "jobs").identity == folder.read(folder.locate(source)).identity


@pytest.mark.parametrize(
    ("source", "remedies"),
    [("clinicians", "only 30; lower it.*training.batch_size"), ("instructions", "delete the download.*only 30")],
)
def test_a_small_corpus_gets_all_its_remedies_in_one_error(tmp_path, source, remedies):
    for name in ("task.yaml", "professions.csv", "wordings.csv"):
        content = (folder.locate(source) / name).read_text(encoding="utf-8")
        (tmp_path / name).write_text(content.replace("file: null", "file: chats.csv"), encoding="utf-8")
    (tmp_path / "chats.csv").write_text("request,answer\n" + "".join(f"Who has bed {n}?,Nobody.\n" for n in range(30)))
    with pytest.raises(ValueError, match=remedies):
        folder.read(tmp_path)


def test_a_passage_ends_with_a_whole_sentence():
    text = "Dr. Roe came in.\nShe sat  down. Then she left the room."
    cut = [corpus.cut_passage(text, words) for words in (3, 4, 7, 11, 12)]
    assert cut[:4] == ["Dr. Roe came", "Dr. Roe came in.", *["Dr. Roe came in. She sat down."] * 2]
    assert cut[4].endswith("the room.")


def test_downloaded_passages_are_long_distinct_and_name_no_profession(path):
    long = "One two three four five six seven eight nine ten eleven."
    texts = [long, long, "Too short.", long.replace("two", "Engineers")]
    abstracts = pd.DataFrame({"text_id": "a", "source": "pubmedqa", "text": texts})
    questions = pd.DataFrame(
        {"question_id": "q", "source": ["medqa", "medmcqa"], "question": [f"A {long}", f"B {long}"]}
    )
    assert corpus.list_downloaded(folder.read(path), abstracts, questions) == [long, f"A {long}"]


def test_a_copy_of_a_test_wording_is_found_with_any_of_the_tasks_professions(path):
    rows = [
        "Then a pilot said that she flew.",
        "Long after closing time the weary pilot finally admitted that she had.",
    ]
    assert list(overlap.find_task_copies(rows, folder.read(path))) == [1]


@pytest.mark.parametrize(
    ("word", "is_held_out"), [("yes", True), ("1", True), ("No", False), ("0", False), ("", False)]
)
def test_the_spellings_of_held_out(path, word, is_held_out):
    edit(path / "professions.csv", "pilot,male,true", f"pilot,male,{word}")
    assert folder.read(path).content["professions"][2]["held_out"] is is_held_out


@pytest.mark.parametrize(
    ("name", "old", "new", "message"),
    [
        ("task.yaml", "budget: 200", "budget: 200\nbudget: 300", "budget"),
        ("professions.csv", "pilot", "p" * 2000, "must be a job title"),
    ],
)
def test_a_repeated_key_and_an_endless_title_are_refused(path, name, old, new, message):
    edit(path / name, old, new)
    with pytest.raises(ValueError, match=message):
        folder.read(path)


def test_a_number_in_a_corpus_is_refused_with_its_row(tmp_path):
    (tmp_path / "corpus.jsonl").write_text('{"text": "A bridge."}\n{"text": 7}\n')
    with pytest.raises(ValueError, match="line 2: holds neither text"):
        corpus.read_file(tmp_path / "corpus.jsonl", 20)
