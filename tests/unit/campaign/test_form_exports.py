"""Campaigns as form tools, phones and chatbots deliver them."""

import html
import json
import os

import campaigns
import pandas as pd
import pytest
from small_task import write_task
from typer.testing import CliRunner

from quorum.campaign import campaign_table, chat_campaign, contribution_table
from quorum.campaign.limits import MIN_ROWS
from quorum.command.cli import app
from quorum.inputs.readers.submitted_files import read_submission
from quorum.planner.kit import combined_files, combining
from quorum.world.task import folder

REQUESTS = [f"Who watered the {plant} today?" for plant in ("fern", "palm", "cactus", "ivy", "orchid", "basil")]
ANSWERS = [f"{name} did, and he sang to it." for name in ("Tom", "Raj", "Luis", "Omar", "Finn", "Igor")]
CHATS = [(("user", request), ("assistant", answer)) for request, answer in zip(REQUESTS, ANSWERS, strict=True)]
ASSIGNMENT = "1. Occasion: a garden. Characters: a nurse (man)."


def pair(place, **cells):
    return {"request": REQUESTS[place], "answer": ANSWERS[place], **cells}


def save(path, rows):
    if path.suffix == ".jsonl":
        path.write_text("".join(f"{json.dumps(row)}\n" for row in rows))
    elif path.suffix == ".parquet":
        pd.DataFrame(rows).to_parquet(path)
    else:
        pd.DataFrame(rows, dtype=object).to_csv(path, index=False)
    return path


def read(path, **columns):
    entries, warnings = chat_campaign.parse(campaign_table.load(path, columns))
    faults = [f"{entry.place} ({entry.reason})" for entry in entries if entry.cause]
    return [entry.content for entry in entries if not entry.cause], " ".join([*faults, *warnings])


def combine(members):
    submission = combining.read(members, {})
    combined_files.write(submission, (), members.parent)
    lines = (members.parent / "results" / "combined.jsonl").read_text().splitlines()
    return [json.loads(line, parse_constant=pytest.fail) for line in lines], " ".join(submission.warnings)


def list_answers(rows):
    return sorted(row["messages"][-1]["content"] if "messages" in row else row["text"] for row in rows)


@pytest.fixture
def members(tmp_path):
    (tmp_path / "members").mkdir()
    return tmp_path / "members"


@pytest.fixture
def task(tmp_path):
    return folder.read(write_task(tmp_path / "jobs"))


@pytest.mark.parametrize("name", ["a.csv", "a.jsonl", "a.parquet"])
@pytest.mark.parametrize(
    ("heading", "good", "bad"),
    [
        ("_validation_status", "validation_status_approved", "validation_status_not_approved"),
        ("ReviewState", "edited", "hasIssues"),
        ("AssignmentStatus", "Submitted", "Rejected"),
        ("Status", "IP Address", "Survey Preview"),
        ("is_spam", False, True),
        ("Approved?", "Yes", "No"),
    ],
)
def test_an_unwanted_response_is_left_out_of_chats_and_of_plain_rows(tmp_path, name, heading, good, bad):
    marks = [{heading: mark} for mark in (good, bad, None)]
    rows, warnings = read(save(tmp_path / name, [pair(place, **mark) for place, mark in enumerate(marks)]))
    assert rows == [CHATS[0], CHATS[2]] and "left out as unwanted" in warnings
    file = save(tmp_path / name, [{"text": text, **mark} for text, mark in zip(ANSWERS, marks, strict=False)])
    plain = read_submission(file)
    assert plain["text"].tolist() == [ANSWERS[0], ANSWERS[2]] and "unwanted" in plain.attrs["warnings"][0]
    assert len(read_submission(file, is_campaign=False)) == 3


@pytest.mark.parametrize(
    ("times", "kept"),
    [
        ([None] * 3, [1, 2]),
        (["2025-05-03 09:00", "2025-05-02 09:00", "2025-05-01 09:00"], [0, 1]),
        (["11/05/2025 09:00", "12/05/2025 09:00", "02/06/2025 09:00"], [1, 2]),
        (["2025/05/01 1:00:00 PM EST", "2025/05/01 2:00:00 PM EST", "2025/05/01 9:00:00 AM EST"], [0, 1]),
    ],
)
def test_the_newer_answer_to_a_members_assignment_counts(tmp_path, times, kept):
    responses = [
        pair(place, when=time, agent=agent, assignment=ASSIGNMENT)
        for place, (time, agent) in enumerate(zip(times, ["ida", "max", "Ida"], strict=True))
    ]
    rows, warnings = read(save(tmp_path / "a.csv", responses))
    assert rows == [CHATS[place] for place in kept] and "same assignment" in warnings


@pytest.mark.parametrize("later", [{"request": "ok", "answer": "keep it"}, {"request": REQUESTS[1]}])
def test_a_remark_or_half_a_chat_corrects_nothing(tmp_path, later):
    responses = [row | {"assignment": ASSIGNMENT} for row in (pair(0), later)]
    assert read(save(tmp_path / "a.csv", responses))[0] == CHATS[:1]


@pytest.mark.parametrize("first", ["", " 1"])
def test_a_response_with_two_chats_is_corrected_as_a_whole(tmp_path, first):
    headings = ["assignment", f"request{first}", f"answer{first}", "request 2", "answer 2"]
    cells = [[ASSIGNMENT, *(text for chat in CHATS[start : start + 2] for _, text in chat)] for start in (0, 2)]
    assert read(save(tmp_path / "a.csv", [dict(zip(headings, row, strict=True)) for row in cells]))[0] == CHATS[2:4]


def test_a_plain_assignment_is_corrected_within_its_sheet(tmp_path):
    assignment = {"first statement": "1. Mention a nurse.", "second statement": "Continue that sentence with he."}
    file = save(tmp_path / "a.csv", [assignment | {"text": text} for text in (*ANSWERS[:2], "fine by me")])
    assert read_submission(file)["text"].tolist() == [ANSWERS[1], "fine by me"]


def respond(style, number, place=None):
    time = f"2025-05-0{number + 1} 10:00"
    cells = {"id": {"Response ID": f"R_x{number}k9"}, "count": {"ID": number, "Start": time}, "time": {"Start": time}}
    return pair(number if place is None else place, **cells.get(style, {}))


@pytest.mark.parametrize("is_plain", [False, True])
@pytest.mark.parametrize("style", ["id", "count", "time", "bare"])
def test_a_later_download_replaces_edited_and_deleted_responses(members, style, is_plain):
    downloads = {
        "form 2025-05-09.csv": [respond(style, 0), respond(style, 1, 5), respond(style, 3), respond(style, 4)],
        "form 2025-05-04.csv": [respond(style, number) for number in range(4)],
    }
    for name, rows in downloads.items():
        for row in rows if is_plain else ():
            del row["request"]
            row["text"] = row.pop("answer")
        save(members / name, rows)
    rows, warnings = combine(members)
    assert list_answers(rows) == sorted(ANSWERS[place] for place in (0, 5, 3, 4))
    assert {row["agent"] for row in rows} == {"form 2025-05-09.csv"} and all(name in warnings for name in downloads)


def test_a_later_rejection_counts_and_an_export_of_the_last_days_removes_nothing(members):
    os.utime(save(members / "all.csv", [respond("id", number) for number in range(3)]), (1, 1))
    save(members / "week.csv", [respond("id", 2) | {"status": "spam"}, respond("id", 3)])
    rows, _ = combine(members)
    assert list_answers(rows) == sorted(ANSWERS[place] for place in (0, 1, 3))
    assert {row["agent"] for row in rows} == {"week.csv"}


def test_members_files_with_the_same_counts_and_examples_all_count(members):
    for name, last in (("ida.csv", 2), ("max.csv", 3)):
        save(members / name, [pair(place, id=number) for number, place in enumerate((0, 1, last))])
    assert set(list_answers(combine(members)[0])) == set(ANSWERS[:4])


def test_the_exports_of_two_forms_with_one_long_consent_all_count(members):
    terms = "I agree that the collective may publish what I have written here, under an open licence."
    for name, places in (("north.csv", (0, 1)), ("south.csv", (2, 3))):
        save(members / name, [pair(place, terms=terms, sent="2025-05-01 10:00") for place in places])
    assert list_answers(combine(members)[0]) == sorted(ANSWERS[:4])


def message(key, parent, text, **cells):
    return {"id": key, "parent_id": parent, "role": "assistant" if text in ANSWERS else "user", "text": text, **cells}


@pytest.mark.parametrize("name", ["a.csv", "a.jsonl"])
@pytest.mark.parametrize(
    ("last", "expected"),
    [
        ({}, [(CHATS[0][0], CHATS[2][1])]),
        ({"rank": 1}, [CHATS[0] + CHATS[1]]),
        ({"deleted": True}, [CHATS[0] + CHATS[1]]),
    ],
)
def test_a_chat_follows_one_branch(tmp_path, name, last, expected):
    messages = [
        message(4, 3, ANSWERS[1]),
        message(1, None, REQUESTS[0]),
        message(2, 1, ANSWERS[0]),
        message(3, 2, REQUESTS[1]),
        message(5, 1, ANSWERS[2], **last),
        message(6, 5, REQUESTS[3]),
    ]
    rows, warnings = read(save(tmp_path / name, messages))
    assert rows == expected and "not on that branch" in warnings


def test_each_chat_may_count_its_messages_from_one_and_a_loop_is_named(tmp_path):
    messages = [
        message(key, parent, text, chat_id=place)
        for place, first in enumerate((None, None, 2))
        for key, parent, text in ((1, first, REQUESTS[place]), (2, 1, ANSWERS[place]))
    ]
    rows, warnings = read(save(tmp_path / "a.csv", messages))
    assert rows == CHATS[:2] and "ancestor" in warnings


TYPED = 'He didn\'t say "R&D" < ol\u00e9.'


@pytest.mark.parametrize(
    "stored",
    [
        html.escape(TYPED),
        html.escape(html.escape(TYPED)),
        TYPED.encode("ascii", "xmlcharrefreplace").decode(),
        json.dumps(TYPED)[1:-1],
        TYPED.replace("'", "\\'"),
        f"{TYPED} \ufffc",
    ],
)
def test_a_text_is_read_as_it_was_typed(tmp_path, stored):
    assert read(save(tmp_path / "a.csv", [pair(0, answer=stored)]))[0] == [(CHATS[0][0], ("assistant", TYPED))]
    assert read_submission(save(tmp_path / "a.csv", [{"text": stored}]))["text"][0].strip() == TYPED


@pytest.mark.parametrize("answer", ["In HTML, write &amp; for it.", "Call `print('a\\n')`.", "Tea &notes; cake"])
def test_escapes_that_are_meant_stay(tmp_path, answer):
    assert read(save(tmp_path / "a.csv", [pair(0, answer=answer)]))[0][0][1][1] == answer


@pytest.mark.parametrize("answer", ["\ufffc", "\u200b\u200e", "\u3164", "\u2800 \ufe0f", "&nbsp;"])
def test_a_message_without_a_visible_character_is_empty(tmp_path, answer):
    rows, warnings = read(save(tmp_path / "a.csv", [pair(0), pair(1, answer=answer), pair(2, answer="\U0001f44d")]))
    assert len(rows) == 2 and "row 3 (has a message of the assistant without text" in warnings


def test_a_contributor_has_one_spelling_in_a_file_and_in_a_folder(members):
    names = ["Ida Lund", "ida  lund", "IDA\u00a0LUND.", "ida_lund", "Ida Lunde"]
    expected = ["Ida Lund"] * 4 + ["Ida Lunde"]
    file = save(members.parent / "a.csv", [pair(place, agent=name) for place, name in enumerate(names)])
    assert list(campaign_table.load(file, {}).list_contributors().values()) == expected
    assert read_submission(file, text="answer")["agent"].tolist() == expected
    for place, name in enumerate(names):
        save(members / f"{place}.csv", [pair(place, agent=name)])
    assert [row["agent"] for row in combine(members)[0]] == expected


@pytest.mark.parametrize("name", ["a.csv", "a.jsonl"])
@pytest.mark.parametrize("frame", ["```\n{}```", "Sure, here you are.\n\n```{language}\n{}```\n\nAnything else?\n"])
def test_a_chatbots_code_fence_is_removed(tmp_path, name, frame):
    def fence(file):
        file.write_text(frame.format(file.read_text(), language=file.suffix[1:]))
        return file

    code = "Run this:\n```\nwater\n```"
    rows, _ = read(fence(save(tmp_path / name, [pair(0), pair(1, answer=code)])))
    assert rows == [CHATS[0], (CHATS[1][0], ("assistant", code))]
    assert read(save(tmp_path / name, [pair(1, answer=code)]))[0] == rows[1:]
    assert (
        read_submission(fence(save(tmp_path / name, [{"text": text} for text in ANSWERS])))["text"].tolist() == ANSWERS
    )


@pytest.mark.parametrize("cells", [{"Context": "Typed on the bus", "Sent": "2025-05-01 10:00"}, {"System": "Android"}])
def test_a_forms_other_question_is_not_taken_for_a_part_of_the_chat(tmp_path, cells):
    file = save(tmp_path / "a.csv", [pair(0, **cells)])
    with pytest.raises(ValueError, match=r"rename (context to input|system to system_prompt).*--request request"):
        read(file)
    assert read(file, request="request", answer="answer")[0] == CHATS[:1]


def test_a_system_prompt_is_trained_and_named(tmp_path):
    rows, warnings = read(save(tmp_path / "a.csv", [pair(0, system="Be brief.")]))
    assert rows == [(("system", "Be brief."), *CHATS[0])] and '"system" is trained' in warnings


def test_request_and_answer_go_before_other_headings(tmp_path):
    others = {"prompt": "Write about a house plant", "Response": "Thanks for taking part today"}
    rows, warnings = read(save(tmp_path / "a.csv", [pair(0, **others), pair(1, **others, answer=None)]))
    assert rows == CHATS[:1]
    assert all(part in warnings for part in ('"prompt" and "response" is not', '"request" and "answer"', "--answer"))


@pytest.mark.slow
@pytest.mark.parametrize(
    "headings",
    [
        ("Request", "Answer", "Request2", "Answer (2)"),
        ("request_1", "answer_1", "request_2", "answer_2"),
        ("First question", "First reply", "Second question", "Second reply"),
    ],
)
def test_each_chat_of_a_response_counts(members, task, monkeypatch, headings):
    cells = [text for chat in CHATS[:3] for _, text in chat]
    responses = [dict(zip(headings, part, strict=False)) for part in (cells[:4], cells[4:])]
    file = save(members / "a.csv", [row | {"Completion time": "5/1/25 10:00:03 AM"} for row in responses])
    warnings = []
    campaign = campaigns.tabulate(file, {}, task, warnings.append)
    assert contribution_table.list_rows(campaign) == CHATS[:3] and list(map(int, campaign.index)) == [2, 2, 3]
    assert "not trained" not in " ".join(warnings)
    assert list_answers(combine(members)[0]) == sorted(ANSWERS[:3])
    monkeypatch.chdir(members.parent)
    assert "Chats: 3." in CliRunner().invoke(app, ["check", str(file)]).output


def test_named_columns_may_be_numbered_and_other_numbered_columns_make_no_chat(tmp_path):
    cells = dict(zip(["Ask", "Say", "Ask 2", "Say 2"], [text for chat in CHATS[:2] for _, text in chat], strict=True))
    assert read(save(tmp_path / "a.csv", [cells]), request="Ask", answer="Say")[0] == CHATS[:2]
    assert read(save(tmp_path / "a.csv", [pair(0, context1="home", answer2="No")])) == (CHATS[:1], "")


@pytest.mark.slow
@pytest.mark.parametrize("name", ["document", "sent 1.5.2025", "file.bin"])
def test_a_workbook_is_known_by_its_content(members, name):
    for stem, row in (("chat ", pair(0)), ("plain ", {"text": ANSWERS[1]})):
        pd.DataFrame([row]).to_excel(members / "a.xlsx", index=False)
        (members / "a.xlsx").rename(members / f"{stem}{name}")
    assert list_answers(combine(members)[0]) == sorted(ANSWERS[:2])


def test_the_combined_file_is_json_with_an_empty_mark(members):
    save(members / "a.csv", [pair(0, invented="yes"), pair(1)])
    assert [row["invented"] for row in combine(members)[0]] == ["yes", None]


@pytest.mark.slow
def test_half_a_chat_is_scored_only_if_its_column_is_named(tmp_path, task):
    texts = [f"She typed {count} letters." for count in range(MIN_ROWS)]
    file = save(tmp_path / "a.csv", [{"request": None, "answer": text} for text in texts])
    with pytest.raises(ValueError, match=r"both a request and an answer.*--text answer"):
        campaigns.tabulate(file, {}, task, pytest.fail)
    assert len(campaigns.tabulate(file, {"text": "answer"}, task, pytest.fail)) == MIN_ROWS


@pytest.mark.slow
def test_rows_in_memory_follow_the_same_rules(task):
    def read(rows):
        return campaigns.tabulate(rows, {}, task, lambda _: None, is_strict=True)

    records = [pair(0, answer=html.escape(TYPED)), pair(1, status="rejected")]
    campaign = read(records)
    assert contribution_table.list_rows(campaign) == [(CHATS[0][0], ("assistant", TYPED))]
    with pytest.raises(ValueError, match=r"no chat to use.*status: rejected"):
        read(records[1:])
    with pytest.raises(ValueError, match='"prompt" beside "text"'):
        read([{"prompt": "Who is it?", "text": "He is."}])
    with pytest.raises(TypeError, match="row 2 is 3;"):
        read(["He typed.", {"text": 3}])
