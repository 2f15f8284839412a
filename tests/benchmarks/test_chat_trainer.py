"""Training on chats beside TRL's SFTTrainer without padding, on the same batches."""

import pytest
import sft_trainer
from conftest import ROOT, SEED, timed
from released_model import FOLDER

from quorum.benchmark.task import corpus, folder
from quorum.models import local
from quorum.storage.tables import read_table

REQUIRED, STEPS, BATCH_SIZE = 1.7, 3, 8


def list_chats(count):
    """Return MedMCQA's questions, each with a passage of the default task in the place of an answer."""
    task = folder.read_plain()
    texts, asked = (read_table(ROOT / "resources" / "retrieved" / f"{name}.parquet") for name in ("texts", "questions"))
    answers = corpus.draw(task, corpus.list_downloaded(task, texts, asked), SEED)[:count]
    requests = asked.loc[asked["source"].str.startswith("medmcqa"), "question"].sample(count, random_state=SEED)
    return [(("user", request), ("assistant", answer)) for request, answer in zip(requests, answers, strict=True)]


@pytest.mark.parametrize("loss", ["all", "answers"])
def test_training_on_chats_is_faster_than_sft_trainer(record, tmp_path, pytestconfig, loss):
    is_quick = pytestconfig.getoption("quick")
    chats = list_chats(BATCH_SIZE * (1 if is_quick else STEPS))
    training = folder.read_plain().content["training"] | {"batch_size": BATCH_SIZE, "loss": loss}
    del training["steps"]
    model = local.load(FOLDER, "float32", threads=pytestconfig.getoption("threads"))
    # Only Quorum's time includes tokenising the chats and creating the adapter.
    found, here = timed(lambda: sft_trainer.train_with_quorum(model, chats, training, SEED))
    trainer = sft_trainer.build(FOLDER, chats, training, SEED, tmp_path)
    expected, there = timed(lambda: sft_trainer.train(trainer))
    what = f"{len(found)} steps of {BATCH_SIZE} chats with loss: {loss}, against SFTTrainer without padding"
    record(what, here, there, there / here, f"{REQUIRED}")
    assert found == pytest.approx(expected, abs=1e-3)
    assert is_quick or there / here >= REQUIRED
