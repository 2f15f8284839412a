"""Corpora whose documents are not their lines or rows."""

import json

import pandas as pd
import pytest

from quorum.inputs.readers import corpus_documents

STORIES = [
    f"The {animal} woke early.\nIt ran to the lake.\n\nThen it slept." for animal in ("fox", "hen", "elk", "owl")
]


def read_texts(tmp_path, text):
    (file := tmp_path / "a.txt").write_text(text)
    return [" ".join(row.split()) for row in corpus_documents.read(file).rows if row.strip()]


@pytest.mark.parametrize(
    "frame",
    [
        "{}\n<|endoftext|>\n",
        "{}<|end_of_text|>",
        "<|startoftext|>{}<|endoftext|>\n",
        "<s>{}</s>\n",
        "{}\n[EOS]\n",
        "{}\n\n-----\n\n",
        "{}\n%\n",
    ],
)
def test_a_marker_ends_each_document(tmp_path, frame):
    assert read_texts(tmp_path, "".join(map(frame.format, STORIES))) == [" ".join(story.split()) for story in STORIES]


def test_a_books_scene_breaks_and_a_mention_of_a_token_separate_nothing(tmp_path):
    scene = [f"It rained on day {day}, and nobody in the village went out." for day in range(60)]
    lines = [*scene, "* * *"] * 4 + ["The token <|endoftext|> ends a text."]
    assert read_texts(tmp_path, "\n".join(lines)) == lines


@pytest.mark.parametrize("name", ["a.jsonl", "a.csv", "a.parquet"])
def test_an_instruction_goes_with_each_example_below_it(tmp_path, name):
    examples = [{"input": "hot", "output": "cold"}, {"input": "", "output": "up and down"}]
    table = pd.DataFrame([{"instruction": "Give an opposite.", "instances": examples}])
    table.to_json(tmp_path / "a.jsonl", orient="records", lines=True)
    table.assign(instances=json.dumps(examples)).to_csv(tmp_path / "a.csv", index=False)
    table.to_parquet(tmp_path / "a.parquet")
    documents = corpus_documents.read(tmp_path / name, counts_unread=True)
    assert not documents.warnings
    assert documents.rows == [
        (("user", "Give an opposite.\n\nhot"), ("assistant", "cold")),
        (("user", "Give an opposite."), ("assistant", "up and down")),
    ]


def test_a_definition_takes_the_first_output_of_each_instance(tmp_path):
    task = {
        "Definition": ["Give an opposite."],
        "Positive Examples": [{"input": "wet", "output": "dry"}],
        "Instances": [{"id": "7", "input": "hot", "output": ["cold", "cool"]}],
    }
    (file := tmp_path / "a.json").write_text(json.dumps(task))
    assert corpus_documents.read(file).rows == [(("user", "Give an opposite.\n\nhot"), ("assistant", "cold"))]
