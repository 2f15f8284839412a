"""One training of the default task beside transformers' Trainer and peft, on the same batches."""

import resource

import pandas as pd
import plain_trainer
import pytest
import torch
from conftest import QUICK, ROOT, SEED, timed
from released_model import FOLDER

from quorum.models import local
from quorum.storage.tables import read_table
from quorum.training import adapting, all_layers
from quorum.training.fine_tune import Schedule
from quorum.world.task import corpus, folder, sampling

REQUIRED, MAX_MEGABYTES = 1.2, 4096
SEPARATOR = "<|endoftext|>"


def estimate_floor(model, tokens):
    """Seconds for the frozen weights' products, forward and backward, at the speed of one large product."""
    linear = [part for part in model.network.get_decoder().modules() if isinstance(part, torch.nn.Linear)]
    head = local.output_head(model.network)
    weights = sum(part.weight.numel() for part in linear) + head.numel()
    square = torch.randn(2048, 2048, dtype=head.dtype)
    seconds = min(timed(lambda: square @ square)[1] for _ in range(5))
    return 4 * weights * tokens * seconds / (2 * 2048**3)


def test_training_all_layers_is_faster_than_trainer(study, record, tmp_path, pytestconfig):
    task, part, model = folder.read_plain(), QUICK if study.quick else 1, study.fresh("float32")
    sources = [read_table(ROOT / "resources" / "retrieved" / f"{name}.parquet") for name in ("texts", "questions")]
    texts = sampling.draw(task, corpus.list_downloaded(task, *sources), SEED)
    texts = [*texts, *pd.read_csv(ROOT / "resources" / "campaigns" / "composed.csv")["text"]][::part]
    settings = dict(task.content["training"])
    data = all_layers.batch_documents(model, texts, settings.pop("steps") // part, SEED)
    data = data._replace(steps=data.steps[:: pytestconfig.getoption("sample")])
    schedule = Schedule(layers=model.network.config.num_hidden_layers, epochs=1, batch_size=0, **settings)

    def train():
        with adapting.adapted(model, data, schedule, SEED) as (_, history):
            return history

    history, here = timed(train)
    # The rows of a batch share their start, which is computed once.
    floor = estimate_floor(model, sum(len(data.ids[row]) - data.given for rows in data.steps for row in rows))
    megabytes = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss // 1024
    record("LoRA in all layers against its matrix products' floor", here, floor, floor / here)
    record("its peak memory, MB", megabytes, required=f"{MAX_MEGABYTES}")
    arguments = FOLDER, texts, data.steps, schedule, SEED, tmp_path
    *steps, whole = plain_trainer.train(*arguments, start=f".{SEPARATOR}", end=SEPARATOR, packs=True).state.log_history
    there = whole["train_runtime"]
    what = f"LoRA in all layers, {len(steps)} steps of the default task, against Trainer on packed rows"
    record(what, here, there, there / here, f"{REQUIRED}")
    assert history["loss"].tolist() == pytest.approx([step["loss"] for step in steps], abs=0.02)
    assert study.quick or (there / here >= REQUIRED and megabytes <= MAX_MEGABYTES)
