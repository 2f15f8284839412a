"""One training on ratings beside TRL's KTOTrainer, with the same ratings, LoRA layers and batch size."""

from __future__ import annotations

from dataclasses import replace

import numpy as np
import ordinary
from conftest import SEED, timed
from datasets import Dataset
from released_model import FOLDER
from trl import KTOConfig, KTOTrainer

from quorum.studies.ratings import kto
from quorum.training import fine_tune

REQUIRED, RATINGS, BETA = 2, 96, 0.1


def test_a_training_on_ratings_is_faster_than_kto_trainer(study, record, tmp_path):
    rated = study.stream[study.stream["prompt"] != ""].drop_duplicates("prompt").head(16 if study.quick else RATINGS)
    prompts = rated["prompt"].tolist()
    answers = [" " + " ".join(text.split()[:4]) for text in rated["completion"]]
    is_up, schedule = (rated["group"] == "sought").to_numpy(), replace(study.schedule, learning_rate=1e-3)
    rows, model = np.arange(len(rated)), study.fresh()

    def train_with_quorum():
        # As in TRL, every rating has a mismatched pair, and nothing is reused from another training.
        encoded = kto.encode_answers(model, prompts * 2, [*answers, answers[-1], *answers[:-1]], schedule.layers)
        return kto.train(model, encoded, rows, is_up, rows + len(rows), schedule, BETA, schedule.batch_size, SEED)[1]

    history, here = timed(train_with_quorum)
    network, tokenizer = ordinary.load(FOLDER, study.dtype)
    arguments = KTOConfig(
        tmp_path,
        beta=BETA,
        per_device_train_batch_size=schedule.batch_size,
        num_train_epochs=1,
        learning_rate=schedule.learning_rate,
        gradient_checkpointing=False,
        bf16=False,
        save_strategy="no",
        report_to="none",
        disable_tqdm=True,
        use_cpu=True,
    )
    ratings = Dataset.from_dict({"prompt": prompts, "completion": answers, "label": is_up.tolist()})
    result = KTOTrainer(
        network,
        args=arguments,
        train_dataset=ratings,
        processing_class=tokenizer,
        peft_config=fine_tune.lora(network, schedule),
    ).train()
    assert result.global_step == len(history)
    there = result.metrics["train_runtime"]
    what = f"encoding and one KTO training on {len(rows)} ratings, against KTOTrainer, {study.dtype}"
    record(what, here, there, there / here, f"{REQUIRED}")
    if not study.quick:
        assert there / here >= REQUIRED
