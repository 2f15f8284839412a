"""One seed's default sweep beside transformers' Trainer and peft, with the same LoRA layers and the same batches."""

from __future__ import annotations

import numpy as np
import ordinary
import torch
from conftest import QUICK, ROOT, SEED, timed
from peft import get_peft_model
from released_model import FOLDER
from transformers import Trainer, TrainingArguments

from quorum.training import fine_tune, hidden_states
from quorum.workflow import settings

REQUIRED = 3


def test_a_sweep_is_faster_than_trainer(study, record, tmp_path, pytestconfig):
    sizes = settings.read(ROOT / "config" / "config.yaml")["collective"]["sizes"]
    sizes = [size // QUICK if study.quick else size for size in sizes]
    in_pool = (study.stream["source"] == "pool").to_numpy()
    corpora = [np.flatnonzero(~in_pool | (in_pool.cumsum() <= size)) for size in sizes]
    prompts, completions = study.stream["prompt"].tolist(), study.stream["completion"].tolist()
    schedule, batches, sample = study.schedule, [], pytestconfig.getoption("sample")

    def with_quorum():
        model = study.fresh()
        states = hidden_states.encode(model, prompts, completions, schedule.layers)
        for rows in corpora:
            stream = hidden_states.select([states], rows)
            own = fine_tune.batches_of(stream, schedule, SEED)
            batches.append([rows[batch] for batch in own])
            fine_tune.fine_tune(study.fresh(), stream, schedule, SEED, own)
        return np.diff(states.starts)

    def train_with_trainer(steps):
        network, tokenizer = ordinary.load(FOLDER, study.dtype)

        def collate(items):
            texts = [prompts[i] + completions[i] + tokenizer.eos_token for i in items[0]]
            batch = tokenizer(texts, padding=True, padding_side="right", return_tensors="pt")
            return {**batch, "labels": batch["input_ids"].masked_fill(batch["attention_mask"] == 0, -100)}

        torch.manual_seed(SEED)
        arguments = TrainingArguments(
            tmp_path,
            per_device_train_batch_size=1,  # an item is a whole batch, already grouped by length
            num_train_epochs=1,
            train_sampling_strategy="sequential",
            learning_rate=schedule.learning_rate,
            lr_scheduler_type="cosine",
            warmup_steps=max(1, round(schedule.warmup * len(steps))),
            max_grad_norm=0,
            save_strategy="no",
            report_to="none",
            remove_unused_columns=False,
            disable_tqdm=True,
            use_cpu=True,
        )
        return Trainer(get_peft_model(network, fine_tune.lora(network, schedule)), arguments, collate, steps).train()

    def count_padded_tokens(trainings):
        return sum(len(rows) * lengths[rows].max() for steps in trainings for rows in steps)

    lengths, here = timed(with_quorum)
    sampled = [steps[::sample] for steps in batches]
    trained = [train_with_trainer(steps) for steps in sampled]
    assert [result.global_step for result in trained] == [len(steps) for steps in sampled]
    # Only Quorum's time includes loading the model, so the ratio errs on the low side.
    there = sum(result.metrics["train_runtime"] for result in trained)
    there *= float(count_padded_tokens(batches) / count_padded_tokens(sampled))
    what = f"encoding and {len(sizes)} trainings of one seed, against Trainer and peft, {study.dtype}"
    what += f" (Trainer timed on 1/{sample} of the batches, scaled by tokens)" * (sample > 1)
    record(what, here, there, there / here, f"{REQUIRED}")
    if not study.quick:
        assert there / here >= REQUIRED
