"""A corpus whose chats are lists of turns without roles."""

import json

import pandas as pd
import pytest

from quorum.inputs.readers import corpus_documents

TURNS = ["When do swifts leave?", "They leave in August.", "And where do they go?", "They fly to Africa."]
CHAT = tuple(zip(["user", "assistant"] * 2, TURNS, strict=True))


def read(folder, row, columns=None):
    path = folder / "corpus.jsonl"
    path.write_text(f"{json.dumps(row)}\n" * 3)
    return corpus_documents.read(path, columns, counts_unread=True)


@pytest.mark.parametrize(
    "row",
    [
        *({"id": "7", key: TURNS} for key in ("conversations", "messages", "data", "Dialog", "turns", "utterances")),
        TURNS,
        {"conversation": [{"text": turn} for turn in TURNS]},
        {"dialogue": [TURNS[:2], TURNS[2:]]},
        {"chat": [f"{role.title()}: {text}" for role, text in CHAT]},
        {"history": TURNS[:2], "prompt": TURNS[2], "response": TURNS[3]},
        {"chosen": TURNS, "rejected": [*TURNS[:3], "They stay."]},
    ],
)
def test_the_turns_are_one_chat(tmp_path, row):
    documents = read(tmp_path, row)
    assert (documents.rows, documents.warnings) == ([CHAT] * 3, [])


@pytest.mark.parametrize("form", ["csv", "parquet"])
def test_a_table_has_the_same_chats_and_the_account_says_how_they_got_roles(tmp_path, form):
    path = tmp_path / f"corpus.{form}"
    getattr(pd.DataFrame({"id": [1, 2], "data": [TURNS, TURNS]}), f"to_{form}")(path, index=False)
    documents = corpus_documents.read(path)
    assert documents.rows == [CHAT] * 2 and "alternate" in "".join(documents.accounts[0].describe())


def test_a_list_under_another_name_is_reported_and_can_be_named(tmp_path):
    documents = read(tmp_path, {"exchange": TURNS})
    assert documents.rows == TURNS * 3 and "{messages: NAME}" in documents.warnings[0]
    assert read(tmp_path, {"exchange": TURNS}, {"messages": "exchange"}).rows == [CHAT] * 3


def test_other_lists_are_no_chats(tmp_path):
    documents = read(tmp_path, {"text": TURNS[1], "tags": ["birds", "summer"], "data": ["a", "b"]})
    assert (documents.rows, documents.warnings) == ([TURNS[1]] * 3, [])
    assert read(tmp_path, {"prompt": TURNS[0], "answer": TURNS[1], "data": ["a", "b"]}).rows == [CHAT[:2]] * 3
