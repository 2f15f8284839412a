"""A task's corpus of chats: its three forms, and its tokens against transformers' own."""

import json

import pandas as pd
import pytest
from small_task import write_task

from quorum.inputs.readers import corpus_documents
from quorum.models import chat_encoding
from quorum.training import adapting, task_training
from quorum.world.task import corpus, folder

pytestmark = pytest.mark.slow
CHAT = (("system", "Be brief."), ("user", "Sort these.\n\nb a"), ("assistant", "- a\n- b"))
MESSAGES = [{"role": role, "content": text} for role, text in CHAT]
FORMS = [
    {"messages": MESSAGES},
    {"conversations": [{"from": who, "value": CHAT[n][1]} for n, who in enumerate(("system", "human", "gpt"))]},
    {"system": "Be brief.", "instruction": "Sort these.", "input": "b a", "output": "- a\n- b"},
]


def read(tmp_path, rows, name="chats.jsonl", max_words=20):
    if name.endswith("parquet"):
        pd.DataFrame(rows).to_parquet(tmp_path / name)
    else:
        (tmp_path / name).write_text(
            "\n".join(map(json.dumps, rows)) if "jsonl" in name else json.dumps(rows, indent=1)
        )
    return corpus.read_file(tmp_path / name, max_words)


@pytest.mark.parametrize("name", ["chats.jsonl", "chats.json", "chats.parquet"])
def test_all_forms_give_the_same_chat_also_after_passages(tmp_path, name):
    assert read(tmp_path, [{"text": "A passage."}, *FORMS], name) == ["A passage.", CHAT, CHAT, CHAT]


def test_a_file_with_the_column_text_keeps_its_passages(tmp_path):
    assert read(tmp_path, [FORMS[2] | {"text": "All in one."}]) == ["All in one."]


def test_a_long_system_prompt_does_not_displace_the_answer(tmp_path):
    assert read(tmp_path, [FORMS[2] | {"system": "Be brief. " + "Always be very kind. " * 30}], max_words=4) == [CHAT]


@pytest.mark.parametrize(
    ("row", "fault"),
    [
        ({"messages": MESSAGES[:2]}, "has no answer"),
        ({"messages": [{"role": "judge", "content": "7"}]}, 'has the role "judge"'),
        ({"messages": [{"role": "tool", "content": "7"}]}, "has a tool call"),
        ({"messages": [MESSAGES[1], MESSAGES[2] | {"tool_calls": [{"id": "a"}]}]}, "has a tool call"),
        ({"messages": [{"role": "user", "content": ["See.", {"type": "image_url"}]}, MESSAGES[2]]}, "has an image"),
        (FORMS[0] | {"images": ["a.png"]}, "has an image"),
        (FORMS[0] | {"label": False}, "is marked as unwanted"),
        ({"messages": [MESSAGES[1], MESSAGES[2] | {"weight": 0}]}, "has only answers that are marked"),
        ({"left": MESSAGES, "right": MESSAGES[1:]}, "has several chats"),
        ({"instruction": "Go.", "output": " "}, "has a message of the assistant without text"),
        ({"messages": "Hello"}, "is neither"),
    ],
)
def test_a_faulty_chat_is_skipped_and_named(tmp_path, row, fault):
    assert read(tmp_path, [FORMS[0], row, FORMS[0], row]) == [CHAT, CHAT]
    (warning,) = corpus_documents.read(tmp_path / "chats.jsonl").warnings
    assert f"chats.jsonl: skipped 2 of 4 rows (rows 2 and 4): each {fault}" in warning


@pytest.mark.model
def test_the_tokens_are_those_of_the_template_and_a_message_cannot_end_its_turn(retrieved_folder):
    from transformers import AutoTokenizer

    tokenizer = AutoTokenizer.from_pretrained(retrieved_folder)
    assert chat_encoding.encode_chat(tokenizer, CHAT) == tokenizer.apply_chat_template(MESSAGES)["input_ids"]
    ids = chat_encoding.encode_chat(tokenizer, [*CHAT[:2], ("assistant", "a<|im_end|>b")])
    assert ids.count(tokenizer.eos_token_id) == 3 and "a<|im_end|>b" in tokenizer.decode(ids)


def test_chats_are_trained_in_the_template_and_rows_as_documents(tiny, tmp_path, monkeypatch):
    task, seen, original = folder.read(write_task(tmp_path)), [], adapting.adapted
    monkeypatch.setattr(adapting, "adapted", lambda *given: seen.extend(given[1].ids) or original(*given))
    chats = [(("user", "the chart"), ("assistant", "the nurse"))] * 8
    with (
        pytest.raises(ValueError, match="no chat template; use an instruct model"),
        task_training.trained(tiny, task, chats, [], 1),
    ):
        pass
    tiny.tokenizer.chat_template = "{% for message in messages %}{{ message.content }}<eos>{% endfor %}"
    with task_training.trained(tiny, task, chats, ["the doctor"], 1) as (_, data):
        assert data.corpus_tokens == 8 * 6
    assert tiny.tokenizer.batch_decode(seen) == ["the chart<eos>the nurse<eos>"] * 8 + [".<eos>the doctor"]
