"""Every text of a corpus's row is trained on or accounted for, and faults are found before a training."""

import json
import shutil

import pandas as pd
import pytest
import yaml
from small_task import write_task

from quorum.campaign.review import summary, templates, tokenizer_files
from quorum.inputs.chat import UNTRAINED
from quorum.inputs.readers import chat_rows, corpus_columns, json_stream, record_stream
from quorum.measures import probing
from quorum.models import hub_files
from quorum.workflow.chain import task_plan
from quorum.world.task import corpus_sources, folder, passage_list

pytestmark = pytest.mark.slow
Q, A, BAD = "Which way is the harbour?", "Go left.", "I will not tell you."
CHAT = (("user", Q), ("assistant", A))
USER, ANSWER, WORSE = ({"role": role, "content": text} for role, text in (*CHAT, ("assistant", BAD)))
TREE = {
    name: {"parent": parent, "message": {"author": {"role": role}, "content": {"parts": [text]}}}
    for name, parent, role, text in (
        ("s", None, "system", ""),
        ("q", "s", *CHAT[0]),
        ("a", "q", *CHAT[1]),
        ("b", "q", "assistant", BAD),
    )
}
STRICT = (
    "{% for m in messages if m.role != 'system' %}{% if (m.role == 'user') != (loop.index0 is even) %}"
    "{{ raise_exception('roles must alternate') }}{% endif %}{{ m.content }}<eos>{% endfor %}"
)


def build(tmp_path, rows, name="c.jsonl", training=None, **keys):
    home = write_task(tmp_path / "jobs")
    if name.endswith("jsonl"):
        (home / name).write_text(rows if isinstance(rows, str) else "\n".join(map(json.dumps, rows)))
    else:
        getattr(pd.DataFrame(rows), f"to_{name[2:].replace('xlsx', 'excel')}")(home / name, index=False)
    settings = yaml.safe_load((home / "task.yaml").read_text())
    settings["corpus"] |= {"file": name, "passages": 1, **keys}
    del settings["training"]["steps"]
    settings["training"] |= {"steps": 1} if training is None else training
    (home / "task.yaml").write_text(yaml.safe_dump(settings))
    return folder.read(home)


def read(task):
    return corpus_sources.read_passages(task, {"corpus": task.corpus_file})


def review(task, load=None):
    said = []
    return "\n".join(summary.review(task, said.append, load)), "\n".join(said)


@pytest.mark.parametrize(
    "row",
    [
        [USER, ANSWER],
        {"dialog": [USER, ANSWER], "prompt": Q},
        {"body": {"turns": [USER, ANSWER]}},
        {"turns": {"role": ["user", "assistant"], "content": [Q, A]}},
        {"conversation": [{"human": Q, "assistant": A}]},
        {"contents": [{"role": "user", "parts": [{"text": Q}]}, {"role": "model", "parts": [{"text": A}]}]},
        {
            "chat_messages": [
                {"sender": who, "text": own, "content": [{"type": "text", "text": own}]} for who, own in CHAT
            ]
        },
        {"mapping": TREE, "current_node": "a"},
        {"instruction": Q, "input": float("nan"), "output": A},
        {"instruction": Q, "context": "", "response": A, "category": "open_qa"},
        {"question": Q, "answers": {"text": [A, BAD], "answer_start": [0, 9]}},
        {"prompt": Q, "chosen": A, "rejected": BAD},
        {"prompt": Q, "rejected": [USER, WORSE], "chosen": [USER, ANSWER]},
        {"prompt": [USER], "chosen": [ANSWER], "rejected": [WORSE]},
        {"conversations": [USER], "chosen": ANSWER, "rejected": WORSE},
        {"input": {"messages": [USER]}, "preferred_output": [ANSWER], "non_preferred_output": [WORSE]},
        {key: f"\n\nHuman: {Q}\n\nAssistant: {own}" for key, own in (("chosen", A), ("rejected", BAD))},
    ],
)
def test_a_chat_is_recognised_by_its_shape(tmp_path, row):
    assert read(build(tmp_path, [row, row])) == [CHAT, CHAT]


@pytest.mark.parametrize("name", ["c.csv", "c.xlsx", "c.parquet"])
@pytest.mark.parametrize("row", [{"Request": Q, "Answer": A}, {"talk": [USER, ANSWER]}])
def test_a_table_holds_chats(tmp_path, name, row):
    task = build(tmp_path, [row], name)
    assert read(task) == [CHAT] and "100% of all words" in review(task)[0] and review(task)[1] == ""


def test_a_chat_has_its_history_its_context_and_a_number_as_its_answer():
    row = {"history": [[Q, A]], "instruction": "Count.", "context": "No ships.", "output": 0}
    assert chat_rows.parse(record_stream.tidy(row.items())).content == (
        *CHAT,
        ("user", "Count.\n\nNo ships."),
        ("assistant", "0"),
    )


@pytest.mark.parametrize("mark", [{"weight": 0}, {"loss_weight": 0.0}, {"train": False}, {"mask": True}])
def test_a_marked_answer_is_context(tmp_path, mark):
    task = build(tmp_path, [{"messages": [USER, WORSE | mark, USER, ANSWER | {"weight": 1}]}])
    assert read(task) == [(CHAT[0], (UNTRAINED, BAD), *CHAT)] and f"with {next(iter(mark))}" in review(task)[0]


@pytest.mark.parametrize(
    ("row", "key", "words", "share", "warns"),
    [
        ({"frage": Q, "antwort": A}, "antwort", 2, 5 / 7, False),
        ({"text": Q, "meta": {"note": BAD}}, "meta.note", 5, 5 / 10, True),
        ({"messages": [USER, ANSWER | {"reasoning_content": BAD}]}, "messages.reasoning_content", 5, 7 / 12, True),
        ({"chosen": [USER, ANSWER], "rejected": [USER, WORSE]}, "rejected.content", 5, 7 / 12, False),
    ],
)
def test_what_is_not_read_is_counted(tmp_path, row, key, words, share, warns):
    lines, warnings = review(build(tmp_path, [row]))
    assert f'c.jsonl: "{key}" ({words} words' in lines and f"{share:.0%} of all words" in lines
    assert "100% of all" not in lines and (f'"{key}"' in warnings) == warns


def test_named_columns_reach_a_job_and_are_no_part_of_the_identity(tmp_path):
    task = build(tmp_path, [{"Frage": Q, "b": A, "text": BAD}], "c.csv", columns={"request": ["Frage"], "answer": "B"})
    files = corpus_sources.add_corpus({}, {"stereotypes": {"task": str(task.folder)}})
    assert corpus_sources.read_passages(task_plan.unpack(task_plan.pack(task)), files) == read(task) == [CHAT]
    assert (
        task.identity == build(tmp_path, [{"messages": [USER, ANSWER]}], training={"steps": 1, "loss": "all"}).identity
    )


@pytest.mark.parametrize(
    ("keys", "words"),
    [
        ({"columns": {"request": "q", "answer": "z"}}, 'nothing in the column "z".*"q" and "a"'),
        ({"columns": {"request": "q"}}, "corpus.columns.*answer: NAME"),
        ({"columns": {"text": "q", "answer": "a"}}, "corpus.columns.*text: NAME"),
        ({"columns": {"messages": "q"}}, "skipped 2 of 2.*No row is left"),
        ({"training": {}}, "exactly one of steps and batch_size"),
        ({"training": {"steps": 1, "batch_size": 4}}, "exactly one of steps and batch_size"),
        ({"passages": 2}, "has only 1.*skipped 1 of 2"),
    ],
)
def test_a_faulty_setting_is_explained(tmp_path, keys, words):
    with pytest.raises(ValueError, match=words):
        build(tmp_path, [{"q": Q, "a": A}, {"q": Q}], **keys)


def test_too_few_passages_name_the_other_sheets(tmp_path):
    task = build(tmp_path, [{"text": Q}] * 2, "c.xlsx", passages=2)
    with pd.ExcelWriter(task.corpus_file) as book:
        for name in ("Blogs", "Letters"):
            pd.DataFrame({"text": [Q]}).to_excel(book, sheet_name=name, index=False)
    with pytest.raises(ValueError, match=r"has only 1.*Letters"):
        folder.read(task.folder)


@pytest.mark.parametrize("before", [0, 2])
def test_a_syntax_error_names_its_line(tmp_path, before):
    line = json.dumps({"question": Q, "answer": BAD})
    text = "\n\n".join([*[line] * before, line[:-1], line])
    for attempt in (lambda: build(tmp_path, text), lambda: list(json_stream.read_values(text))):
        with pytest.raises(ValueError, match=f"begins in line {2 * before + 1}$"):
            attempt()


def test_the_scan_reads_a_doubled_message_once():
    assert corpus_columns.extract_texts({"text": f"{Q} {A}", "content": [{"text": Q}, {"text": A}]}) == [Q, A]
    assert corpus_columns.extract_texts({"text": A, "content": Q}) == [Q, A]


@pytest.mark.parametrize(
    ("kept", "rest"),
    [
        ("1. Wash it.", "\n2. Dry"),
        ("1. Soap\n2. Water", "\n3. A"),
        ("a. Wash it.", "\nb. Dry"),
        ("Wash it.", "\n\n### Step 2. Dry"),
        ("Do this: 1. Wash it.", " 2. Dry"),
        ("It is easy.", " Do this:\n1. Dry"),
        ("- a b c d e f g h", "\n- Dry"),
        ("The answer is: 3.", " Dry"),
        ("It rose to\n30.", " Dry"),
    ],
)
def test_a_cut_leaves_no_bare_number(kept, rest):
    text = kept + rest + " it" * 20
    assert passage_list.cut_row((("assistant", text),), 10) == (("assistant", kept),)
    assert passage_list.cut_row(text, 10) == " ".join(kept.split())


@pytest.mark.parametrize(
    ("answer", "kept", "words"),
    [
        (f"<think>\nHm. So{' on' * 30}\n</think>\n\n{A}", f"<think>\nHm.\n</think>\n\n{A}", "shortens the reasoning"),
        (f"Hm. So{' on' * 30}\n#### 42", "Hm.", "removes the final answer"),
        (f"Sure! So{' on' * 30}", "Sure!", "over half"),
        ("Left.<end_of_turn>", "Left.<end_of_turn>", "markers of a chat template"),
        ("<p>Left.</p>", "<p>Left.</p>", "markup"),
    ],
)
def test_a_damaged_answer_causes_a_warning(tmp_path, answer, kept, words):
    task = build(tmp_path, [{"q": Q, "a": answer}])
    assert read(task)[0][1][1] == kept and words in review(task)[1]


RELEASED = [
    ("1b6f21f4b179", {"messages": [USER, ANSWER], "prompt": Q, "chosen": [USER, ANSWER], "rejected": [USER, WORSE]}),
    ("44b14894c774", {"system": "Be brief.", "instruction": f" {Q}", "input": "harbour", "output": f"{A}\n" * 15}),
    ("1b6f21f4b179", {"prompt": [USER], "completion": [ANSWER], "label": True}),
    ("565a9ab5d76a", {"prompt": Q, "completion": json.dumps([USER]), "input": "harbour"}),
    ("6e786ae0a741", {"text": f"{Q}\n{A} " * 5, "instruction": Q, "output": A}),
    ("1ab3249562f1", {"user": "Ann Lee", "response": BAD}),
    ("1ab3249562f1", {"question": "Q7", "answer": BAD}),
    ("1ab3249562f1", {"input": BAD, "target": 1}),
]
"""The identities that the previous release gives."""


@pytest.mark.parametrize(("identity", "row"), RELEASED)
def test_a_corpus_that_was_read_rightly_keeps_its_identity(tmp_path, identity, row):
    assert build(tmp_path, [row]).identity == identity


def test_the_dry_run_and_the_run_name_the_rows_that_the_model_cannot_take(tmp_path, tiny):
    tiny.tokenizer.chat_template, template = STRICT, templates.Template(tiny.tokenizer, tiny.network.config)
    tiny.tokenizer.add_tokens(list("012"))  # Unlike a real tokenizer, it has no digits.
    good, limit = {"q": "the chart", "a": "the nurse"}, template.config.max_position_embeddings
    lines, _ = review(build(tmp_path, [good, {"text": "the " * (limit - 1)}], max_words=10_000), lambda: template)
    assert "in 6 tokens" in lines and "the chart<eos>the nurse<eos>" in lines
    for row, error in (
        (good | {"system": "the doctor"}, r"row 2 \(1 chat\): the chat template drops text of the system"),
        ({"text": "the " * limit}, "1 of the passages.*exceed the model's context"),
    ):
        task = build(tmp_path, [good, row], max_words=10_000)
        with pytest.raises(ValueError, match=error):
            review(task, lambda: template)
        with pytest.raises(ValueError, match=error):
            probing.list_warnings(tiny, task)
    # The request and the two ends take four tokens.
    rows = [good, {"messages": [USER, USER, ANSWER]}, *(good | {"a": "the " * (limit - n)} for n in (4, 3))]
    task = build(tmp_path, rows, max_words=10_000)
    for attempt in (lambda: review(task, lambda: template), lambda: probing.list_warnings(tiny, task)):
        with pytest.raises(ValueError, match=r"row 2 .*must alternate.*row 4 \(1 chat\): longer.*corpus\.max_words"):
            attempt()


def test_a_first_dry_run_downloads_no_weights_and_works_without_the_hub(tmp_path, tiny_folder, monkeypatch):
    def refuse(*_):
        raise hub_files.UnreachableError

    def download(commit, patterns):
        commit.snapshot.mkdir(parents=True, exist_ok=True)
        for file in (file for pattern in patterns for file in tiny_folder.glob(pattern)):
            shutil.copy(file, commit.snapshot)

    task, notes = build(tmp_path, [{"q": Q, "a": A}]), []
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr("huggingface_hub.constants.HF_HUB_CACHE", str(tmp_path))
    monkeypatch.setattr(hub_files, "download", refuse)
    assert f"  assistant: {A}" in review(task, lambda: tokenizer_files.load(task, "", notes.append))[0]
    monkeypatch.setattr(hub_files, "download", download)
    assert tokenizer_files.load(task, "", notes.append).tokenizer.eos_token == "<eos>"
    assert len(notes) == 1 and "before it trains" in notes[0] and not list(tmp_path.rglob("*.safetensors"))


@pytest.mark.parametrize(
    ("name", "text"), [("c.csv", "text\nA pur\xe9."), ("c.jsonl", '{"text": "A pur\xe9."}'), ("c.txt", "A pur\xe9.")]
)
def test_a_corpus_in_another_encoding_is_refused_with_the_remedy(tmp_path, name, text):
    (tmp_path / name).write_bytes(text.encode("cp1252"))
    home = write_task(tmp_path / "jobs")
    settings = yaml.safe_load((home / "task.yaml").read_text())
    settings["corpus"] |= {"file": str(tmp_path / name), "passages": 1}
    (home / "task.yaml").write_text(yaml.safe_dump(settings))
    with pytest.raises(ValueError, match=rf"{name}.*A pur.*byte 0xe9 is not UTF-8; save the file as UTF-8"):
        folder.read(home)
