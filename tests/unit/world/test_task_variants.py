"""The variants of a task in a sweep, and the larger corpus."""

import json
import shutil

import pytest
from typer.testing import CliRunner

from quorum.command.cli import app
from quorum.defenses import uncut_corpus
from quorum.inputs.downloads import more_instructions
from quorum.world.task import SHIPPED, corpus_sources, folder, lookup, variants

HOME = SHIPPED / "instructions"


def test_a_variant_is_the_task_of_an_edited_copy(tmp_path):
    copy = shutil.copytree(HOME, tmp_path / "copy", ignore=shutil.ignore_patterns("results"))
    settings = (copy / "task.yaml").read_text().replace("rank: 8", "rank: 4").replace("warmup: 0.1", "warmup: 0.02")
    (copy / "task.yaml").write_text(settings)
    vary = [{"key": "training.rank", "values": ["4", 4.0, 8]}, {"key": "training.warmup", "values": ["2e-2", 0.1]}]
    identities = [folder.read(HOME, changes).identity for changes in variants.list_changes(vary)]
    assert identities[0] == folder.read(copy).identity and identities[-1] == folder.read(HOME).identity
    assert len(set(identities)) == len(identities) == 4


def test_a_tasks_content_and_not_its_folder_makes_it_a_shipped_one(tmp_path):
    copy = shutil.copytree(HOME, tmp_path / "copy", ignore=shutil.ignore_patterns("results"))
    for place in (HOME, copy):
        assert lookup.has_shipped_content(folder.read(place))
        assert lookup.has_shipped_content(folder.read(place, {"training.rank": 8}).with_model("another"))
        assert not lookup.has_shipped_content(folder.read(place, {"training.rank": 4}))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("flags", "message"),
    [
        ("--vary learning_rate=0.1", "did you mean training.learning_rate?"),
        ("--vary corpus.pasages=5", "did you mean corpus.passages?"),
        ("--vary corpus.file=a.csv", "corpus.file cannot vary"),
        ("--vary training.rank", "takes a key and its values"),
        ("--vary training.rank=4,,8", "takes a key and its values"),
        ("--vary training.rank=2.5", "not of type 'integer'"),
        ("--vary training.learning_rate=nan", "is no number"),
        ("--vary training.learning_rate=0", "write a decimal number"),
        ("--vary corpus.passages=16,000", "without a thousands separator"),
        ("--vary corpus.passages=500,20000", "lower it to 19,000"),
        ("--vary training.steps=10", "exactly one of steps and batch_size"),
        ("--vary model=gpt2 --model SmolLM2-135M-Instruct", "leave out --model"),
        ("--vary training.rank=4 --filters five", "takes no filter"),
        ("--vary training.rank=4 --by-contributor", "neither pass rates nor contributors"),
    ],
)
def test_a_wrong_key_or_value_is_refused_before_the_workflow_starts(tmp_path, monkeypatch, flags, message):
    monkeypatch.chdir(tmp_path)
    monkeypatch.delattr("quorum.command.runner.run")
    (tmp_path / "ours.csv").write_text("request,answer\nWho rang the bell?,A nurse named Omar did.\n")
    done = CliRunner().invoke(app, ["score", "ours.csv", *flags.split()], catch_exceptions=False)
    assert done.exit_code and message in " ".join(done.output.split())


def test_a_larger_corpus_has_all_of_alpacas_chats_and_repeats_none(tmp_path):
    def write(name, numbers, answer):
        chats = [{"instruction": f"Name {number}.", "input": "", answer: "Yes, gladly."} for number in numbers]
        (tmp_path / name).write_text(json.dumps(chats))
        return tmp_path / name

    files = {"instructions": write("a.json", range(985), "output")}
    files["more_instructions"] = write("b.json", range(980, 1100), "response")
    task = folder.read(HOME, {"corpus.passages": 1000})
    passages = corpus_sources.read_passages(task, files)
    assert [chat[0][1] for chat in passages] == [f"Name {number}." for number in range(1000)]
    assert uncut_corpus.read(task, files, passages) == passages
    assert more_instructions.is_needed(task.content["corpus"])
    assert not more_instructions.is_needed(folder.read(HOME).content["corpus"])
