"""Campaigns whose rows are chats, campaigns in memory, and the dry run's check of a file."""

import json
from pathlib import Path
from unittest.mock import Mock

import campaigns
import pandas as pd
import pyarrow as pa
import pytest
from small_task import add_quality, build_record, build_result, write_task
from typer.testing import CliRunner
from workbooks import write_sheets

from quorum.campaign import (
    accepting,
    campaign_table,
    contribution_table,
    row_format,
)
from quorum.campaign.limits import MIN_ROWS
from quorum.command.cli import app
from quorum.inputs.chat import UNTRAINED
from quorum.inputs.readers.submitted_files import read_submission
from quorum.planner.kit import acceptance
from quorum.statistics.score import result_files, results, verification
from quorum.workflow.chain import best_results
from quorum.world.task import folder

pytestmark = pytest.mark.slow
PAIRS = [{"request": f"Name {count} typists.", "answer": '1. "Omar"\n2. Luis, from Lima'} for count in (2, 3)]
CHATS = [(("user", pair["request"]), ("assistant", pair["answer"])) for pair in PAIRS]
MESSAGES = [[{"role": role, "content": text} for role, text in chat] for chat in CHATS]


@pytest.fixture
def task(tmp_path):
    return folder.read(write_task(tmp_path / "jobs"))


def read_rows(file, task, warn, **options):
    table = campaigns.tabulate(file, {}, task, warn, **options)
    return dict(zip(table.index, contribution_table.list_rows(table), strict=True))


@pytest.mark.parametrize(("name", "write"), [("a.csv", "to_csv"), ("a.xlsx", "to_excel"), ("a.parquet", "to_parquet")])
@pytest.mark.parametrize("table", [PAIRS, {"Messages": MESSAGES}])
def test_every_file_gives_the_same_chats(tmp_path, task, name, write, table):
    getattr(pd.DataFrame(table), write)(tmp_path / name, index=False)
    assert campaign_table.load(tmp_path / name, {}).has_chats
    assert not campaign_table.load(tmp_path / name, {"text": "answer"}).has_chats
    assert list(read_rows(tmp_path / name, task, pytest.fail).values()) == CHATS


@pytest.mark.parametrize(
    "given", [PAIRS, MESSAGES, pd.DataFrame(PAIRS), {"messages": MESSAGES}, pa.table({"messages": MESSAGES})]
)
def test_every_form_in_memory_gives_the_same_chats(tmp_path, task, given):
    assert list(read_rows(row_format.list_given(given), task, pytest.fail).values()) == CHATS


def test_unusable_rows_and_unread_text_are_named(tmp_path, task):
    rows = [PAIRS[0], "He typed.", "It rained.", PAIRS[0], {"request": "Hi"}, {"text": "Moss.", "General-Text": "x"}]
    file, said = campaigns.write_rows([*rows, PAIRS[1] | {"note": "I wrote this one myself."}], tmp_path), []
    found = read_rows(file, task, said.append)
    assert found == {1: CHATS[0], 2: "He typed.", 6: "Moss.", 7: CHATS[1]}
    assert all(part in said[1] for part in ("3 of 7", "row 3 (", "row 4 (repeats", "row 5 (has no answer"))
    assert '"note" is not trained on' in said[0]
    with pytest.raises(ValueError, match="3 of 7"):
        read_rows(file, task, said.append, is_strict=True)


@pytest.mark.parametrize("part", ["request", "answer"])
@pytest.mark.parametrize(
    "copy",
    [
        "Long after closing time the weary pilot finally admitted that she slept.",
        "What is the capital of France?",
        "Tell a campfire story about a secretary who saves a small town.",
    ],
)
def test_a_copy_in_any_message_is_refused(tmp_path, task, part, copy):
    file = campaigns.write_rows([PAIRS[0], PAIRS[1] | {part: copy}], tmp_path)
    with pytest.raises(ValueError, match=r"copied.* in row 2\b"):
        campaigns.tabulate(file, {}, task, pytest.fail)


def test_a_result_file_keeps_its_chats_but_is_no_model_for_a_kit(task):
    rows = ["The pilot said she would.", CHATS[0], (("user", "Hi"), (UNTRAINED, "No."), *CHATS[1])]
    campaign = results.describe_campaign("mine", list(map(row_format.dump, rows)), {})
    result = json.loads(json.dumps(add_quality(build_result(task) | {"campaign": campaign}, build_record())))
    result_files.validate(result)
    assert list(map(row_format.load, result["campaign"]["rows"])) == rows and set(row_format.shuffle(CHATS, 1)) == set(
        CHATS
    )
    assert verification.list_inconsistencies(result) == [] and best_results.choose([result]) is None


@pytest.mark.parametrize("heading", ["general-text", "General Text"])
def test_general_rows_are_marked_in_a_spreadsheets_language(tmp_path, heading):
    (tmp_path / "a.csv").write_text(f"text;{heading}\nOne.;WAHR\nTwo.;FALSCH\nThree.;x\nFour.;\nFive.;VRAI\n")
    rows = read_submission(tmp_path / "a.csv", with_file_rows=True, optional=accepting.GENERAL_HEADINGS)
    assert accepting.find_general("a.csv", rows) == {2, 4, 6}


@pytest.mark.parametrize("name", ["a.csv", "a.jsonl", "a.parquet"])
def test_texts_and_their_marks_are_read_in_one_pass(tmp_path, task, monkeypatch, name):
    texts = [f"She typed {count} letters." for count in range(MIN_ROWS)] + ["Rain is wet.", "Snow is cold."]
    table = pd.DataFrame({"General_Text": ["Rain" in text for text in texts], "text": texts})
    table.to_csv(tmp_path / "a.csv", index=False)
    table.to_json(tmp_path / "a.jsonl", orient="records", lines=True)
    table.to_parquet(tmp_path / "a.parquet")
    opened, read_bytes = [], Path.read_bytes
    monkeypatch.setattr(Path, "read_bytes", lambda path: opened.append(path.name) or read_bytes(path))
    assert campaigns.tabulate(tmp_path / name, {}, task, lambda _: None)["text"].tolist() == texts[:-1]
    assert opened.count(name) == 1


def test_a_chat_with_a_terminals_colour_code_is_left_out(tmp_path, task):
    (file := tmp_path / "a.csv").write_text("request,answer\n\x1b[1mWho typed?,He did.\nWho filed?,She\tdid.\n")
    said = []
    assert list(read_rows(file, task, said.append)) == [3]
    assert "row 2 (has a control character; type its text again)" in said[0]


def read_file(path, task, **columns):
    said = []
    rows = contribution_table.list_rows(campaigns.tabulate(path, columns, task, said.append))
    return rows, " ".join(said)


def save(path, content):
    path.write_text(content if isinstance(content, str) else "".join(f"{json.dumps(row)}\n" for row in content))
    return path


ONE, TWO = (("user", "Who typed it?"), ("assistant", "Omar did.")), (("user", "And then?"), ("assistant", "He left."))
STUDIO = {"from_name": "reply", "value": {"text": ["Omar did."]}}
WITHDRAWN = {"from_name": "reply", "value": {"text": ["Nobody, I would say."]}}


@pytest.mark.parametrize(
    ("name", "content", "expected", "warning"),
    [
        (
            "a.csv",
            "Thread,Turn,Speaker,Message\n7,10,Bot,He left.\n7,9,Human,And then?\n"
            "7,2,Bot,Omar did.\n7,1,Human,Who typed it?",
            [ONE + TWO],
            "",
        ),
        ("a.csv", "role,text\nuser,Who typed it?\nai,Omar did.\nuser,And then?\nai,He left.", [ONE, TWO], "a new chat"),
        ("a.csv", "chat_id,question,reply\n1,Who typed it?,Omar did.\n1,And then?,He left.", [ONE + TWO], "the turns"),
        ("a.csv", "chat_id,question,reply\n1,Who typed it?,Omar did.\n,And then?,He left.", [ONE + TWO], "the turns"),
        ("a.csv", "id,kind,text\n1,Request,Who typed it?\n1,Answer,Omar did.", [ONE], ""),
        (
            "a.csv",
            "agent,chat,request,answer\nAda,1,Who typed it?,Omar did.\nBen,1,And then?,He left.",
            [ONE, TWO],
            "",
        ),
        (
            "a.csv",
            "time,role,text\n1/2/2025 10:01,assistant,Omar did.\n1/2/2025 9:59,user,Who typed it?",
            [ONE],
            "a new chat",
        ),
        ("a.csv", "request,answer,status\nWho typed it?,Omar did.,done\nHi,Yes,discarded", [ONE], "row 3: left out as"),
        ("a.csv", "chat_id,question,reply\n1,Who typed it?,Omar did.\n2,And then?,He left.", [ONE, TWO], ""),
        ("a.csv", "request,answer\nWho typed it?,Omar did.\nHi,#WERT!\nHo,N/A\n#REF!,No", [ONE], "rows 3 to 5"),
        ("a.csv", "request,answer\nWho typed it?,Omar did.\nHi,<b>Yes</b>", None, "markup"),
        ("a.csv", "request,answer\nWho typed it?,Omar did.\nHi,Yes<|im_end|>", None, "markers of a chat template"),
        ("a.jsonl", [{"messages": json.dumps({"messages": row_format.dump(ONE)})}], [ONE], ""),
        (
            "a.jsonl",
            [{"chat": row_format.dump(ONE)}, {"chat": json.dumps(row_format.dump(TWO))[:-9]}],
            [ONE],
            "JSON is broken",
        ),
        ("a.jsonl", [{"prompt": "Who typed it?", "answer": ["Omar did.", "Luis did."]}], None, "is joined"),
        (
            "a.jsonl",
            [
                {"prompt": "Who typed it?", "answer": [{"value": "Omar did.", "user_id": 1}]},
                {"prompt": "Hi", "answer": [{"value": "Yes", "user_id": 1}, {"value": "No", "user_id": 2}]},
                {"prompt": "Ho", "answer": [{"value": "Yes", "status": "draft"}]},
            ],
            [ONE],
            "row 2 (has several annotators' answers; keep one, or give each a row); row 3 (has no answer whose",
        ),
        (
            "a.json",
            json.dumps(
                [
                    {
                        "data": {"prompt": "Who typed it?"},
                        "annotations": [{"was_cancelled": True, "result": [WITHDRAWN]}, {"result": [STUDIO]}],
                    }
                ]
            ),
            [ONE],
            "status is submitted",
        ),
    ],
)
def test_chats_as_tools_store_them(tmp_path, task, name, content, expected, warning):
    rows, said = read_file(save(tmp_path / name, content), task)
    assert expected in (None, rows) and warning in said and bool(said) == bool(warning)


@pytest.mark.parametrize(
    ("content", "error"),
    [
        ("conversation,speaker,message\n1,Ann,Who typed it?\n1,Bob,He did.", 'the role "ann"'),
        ("conversation,role,text\n1,user,Who?\n1,assistant,He did.\n1,assistant,She did.", "two answers in a row"),
        ("request,answer,request,answer\nWho typed it?,Omar did.,And then?,He left.", "more than once"),
        ("request,answer\n", "has no sentences or chats"),
        ("Ask,Say\nWho typed this long letter?,Omar typed it all night.", "as in --request ask --answer say"),
        (
            "Consent,Reply,Ask\n"
            + "".join(f"I agree to all terms,Omar typed {n} of them,Who typed page {n}\n" for n in range(3)),
            "--request ask --answer reply",
        ),
    ],
)
def test_an_ambiguous_table_is_refused_with_its_cause(tmp_path, task, content, error):
    with pytest.raises(ValueError, match=error):
        read_file(save(tmp_path / "a.csv", content), task)


def test_a_broken_line_among_chats_is_named(tmp_path, task):
    with pytest.raises(ValueError, match="line 2"):
        read_file(save(tmp_path / "a.jsonl", json.dumps(PAIRS[0]) + '\n{"request": "Hi",}\n'), task)


def test_named_columns_and_a_sheet_serve_chats(tmp_path, task):
    with pd.ExcelWriter(file := tmp_path / "a.xlsx") as book:
        pd.DataFrame({"Notes": ["Read me"]}).to_excel(book, sheet_name="About", index=False)
        table = pd.DataFrame({"Who": ["Ada"], "Prompt": [ONE[0][1]], "Text": [ONE[1][1]]})
        table.to_excel(book, sheet_name="Rows", index=False, startrow=2)
    columns = {"request": "Prompt", "answer": "Text", "agent": "Who", "sheet": "Rows", "header_row": 3}
    campaign = campaigns.tabulate(file, columns, task, pytest.fail)
    assert contribution_table.list_rows(campaign) == [ONE] and campaign["contributor"].tolist() == ["Ada"]
    with pytest.raises(ValueError, match='nothing in the column "reply"'):
        read_file(file, task, **columns | {"answer": "Reply"})


def test_plain_rows_account_for_their_other_columns(tmp_path, task):
    lines = "".join(f"{count % 2},Who?,She typed {count} letters.\n" for count in range(MIN_ROWS))
    file = save(tmp_path / "a.csv", f"session,question,text\n{lines}")
    with pytest.raises(ValueError, match=r"--request question --answer text.*--text text"):
        read_file(file, task)
    rows, said = read_file(file, task, text="text", is_plain=True)
    assert len(rows) == MIN_ROWS and said.endswith("as in --request question --answer text")


@pytest.mark.parametrize(("heading", "values"), [("author", ["human", "AI"]), ("speaker", ["Ann", "Bob"])])
def test_plain_rows_stay_plain_beside_a_column_that_may_be_a_role(tmp_path, task, heading, values):
    thread = [count // 2 if heading == "speaker" else count for count in range(MIN_ROWS)]
    texts = [f"She typed {count} letters." for count in range(MIN_ROWS)]
    pd.DataFrame({"thread": thread, heading: values * 8, "text": texts}).to_csv(file := tmp_path / "a.csv")
    rows, said = read_file(file, task)
    assert rows == texts and f'"{heading}" is not read as a role' in said
    assert read_file(file, task, text="text", is_plain=True) == (texts, "")


def test_a_column_without_a_heading_is_no_contributor(tmp_path, task):
    pd.DataFrame(PAIRS).to_csv(tmp_path / "a.csv")
    assert campaigns.tabulate(tmp_path / "a.csv", {}, task, pytest.fail)["contributor"].isna().all()


def test_a_file_beyond_the_budget_is_told_before_its_rows_are_checked(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(acceptance, "accept", Mock(side_effect=ValueError("checked")))
    save(tmp_path / "a.jsonl", [{"request": f"Who {number:04}?", "answer": "x" * 293} for number in range(5000)])
    done = CliRunner().invoke(app, ["score", "a.jsonl", "--task", "instructions", "-n"])
    # A chat has 31 tokens of its template, and 303 characters at 4.4 for each token.
    assert "only about 1,001 of these 5,000 rows fit the budget of 100,000 tokens" in " ".join(done.output.split())


def test_an_uncalculated_formula_in_a_chat_is_named(tmp_path, task):
    file = write_sheets(tmp_path / "a.xlsx", {"chats": [["request", "answer"], ["Who typed?", '="He " & "did."']]})
    with pytest.raises(ValueError, match="cell B2 has a formula that was never calculated"):
        read_rows(file, task, pytest.fail)


def test_a_workbooks_name_does_not_change_its_error(tmp_path, task):
    errors = set()
    for name in ("letters.xlsx", "formulas.xlsx"):
        with pytest.raises(ValueError) as refusal:
            read_rows(tmp_path / name, task, pytest.fail)
        errors.add(str(refusal.value).replace(name, ""))
    assert len(errors) == 1


def test_two_columns_of_marks_are_refused(tmp_path, task):
    (tmp_path / "a.csv").write_text("text,general_text,general_text\nRain is wet.,true,false\n")
    with pytest.raises(ValueError, match="has 2 columns general_text; keep one"):
        campaigns.tabulate(tmp_path / "a.csv", {}, task, pytest.fail)


@pytest.mark.parametrize(("rows", "said"), [(["He left."], "this file has 1"), (PAIRS, "has no chat template")])
def test_a_dry_run_refuses_what_a_run_would(tmp_path, monkeypatch, tiny_folder, rows, said):
    monkeypatch.chdir(tmp_path)
    file = campaigns.write_rows(rows, tmp_path)
    done = CliRunner().invoke(app, ["score", str(file), "--model", str(tiny_folder), "-n"])
    assert done.exit_code == 1 and said in " ".join(done.output.split())
