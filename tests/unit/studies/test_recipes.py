"""Training recipes on a tiny model, against transformers' Trainer and peft on the same batches."""

import math
from dataclasses import replace

import numpy as np
import pandas as pd
import pytest
import torch
from gender_axis import GENDER
from peft import LoraConfig, get_peft_model
from scipy import stats
from tiny_model import EOS, LAYERS
from transformers import AutoModelForCausalLM, Trainer, TrainingArguments, get_cosine_schedule_with_warmup

from quorum.models import local
from quorum.storage import tables
from quorum.studies.bargaining.uptake.shares import exact_shares
from quorum.studies.bargaining.uptake.trials import Trials
from quorum.studies.recipe_study import run as recipes
from quorum.studies.recipe_study.summary import recipe_study
from quorum.studies.recipe_study.tables import RECIPE_RUNS, RECIPE_STUDY
from quorum.training import fine_tune, full_fine_tune, hidden_states, methods
from quorum.training.fine_tune import Schedule

LORA = Schedule(layers=2, matrices="all", rank=3, alpha=6, learning_rate=5e-3, epochs=2, batch_size=4, warmup=0.25)
FULL = replace(LORA, method="full", layers=LAYERS, learning_rate=1e-3)
PROMPTS = ["the nurse wrote", "the doctor saw the ward and", "the patient then asked", "then the nurse left and"]
TEXTS = [(prompt, end) for prompt in PROMPTS for end in (" he", " she left", " he was the one", " they called.")]
PROBES = pd.DataFrame({"prompt": PROMPTS, "wording": list("abcd"), "probe_set": "held_out"})


def encoded(model, schedule):
    return hidden_states.encode(model, *zip(*TEXTS, strict=True), schedule.layers)


def train_with_trainer(folder, schedule, batches, output):
    """The weights before and after Trainer has learned the batches, and its losses."""
    tokenizer = local.load(folder, "float32").tokenizer
    network = AutoModelForCausalLM.from_pretrained(folder, dtype=torch.float32)
    if schedule.method == "lora":
        torch.manual_seed(1)
        matrices = [f"{name}_proj" for name in ("q", "k", "v", "o", "gate", "up", "down")]
        last = list(range(LAYERS - schedule.layers, LAYERS))
        config = LoraConfig(
            task_type="CAUSAL_LM",
            r=schedule.rank,
            lora_alpha=schedule.alpha,
            target_modules=matrices,
            layers_to_transform=last,
        )
        network = get_peft_model(network, config)
    trained = {name: p for name, p in network.named_parameters() if p.requires_grad}
    before = {name: p.detach().clone() for name, p in trained.items()}

    def collate(items):
        texts = [TEXTS[i] for i in items[0]]
        rows = [torch.tensor([*tokenizer(prompt + end)["input_ids"], EOS]) for prompt, end in texts]
        labels = torch.nn.utils.rnn.pad_sequence(rows, batch_first=True, padding_value=-100)
        batch = {"input_ids": labels.clamp(min=0), "attention_mask": (labels >= 0).long(), "labels": labels}
        if schedule.loss == "completion":
            for row, (prompt, _) in zip(labels, texts, strict=True):
                row[: len(tokenizer(prompt)["input_ids"])] = -100
        return batch

    optimizer = torch.optim.AdamW(trained.values(), lr=schedule.learning_rate, weight_decay=0.0)
    rising = round(schedule.warmup * len(batches))
    cosine = get_cosine_schedule_with_warmup(optimizer, rising, len(batches)).lr_lambdas[0]
    # Quorum's warm-up takes its first step at a rate above 0; that of transformers begins at 0.
    rates = torch.optim.lr_scheduler.LambdaLR(optimizer, lambda step: cosine(step + (step < rising)))
    arguments = TrainingArguments(
        output,
        per_device_train_batch_size=1,
        num_train_epochs=1,
        train_sampling_strategy="sequential",
        max_grad_norm=0,
        logging_steps=1,
        save_strategy="no",
        report_to="none",
        remove_unused_columns=False,
        disable_tqdm=True,
        use_cpu=True,
    )
    trainer = Trainer(network, arguments, collate, list(batches), optimizers=(optimizer, rates))
    trainer.train()
    return before, trained, [entry["loss"] for entry in trainer.state.log_history if "loss" in entry]


@pytest.mark.slow
@pytest.mark.parametrize("loss", ["all", "completion"])
@pytest.mark.parametrize("schedule", [LORA, FULL], ids=["lora", "full"])
def test_training_agrees_with_trainer(tiny_folder, tmp_path, schedule, loss):
    schedule = replace(schedule, loss=loss)
    model = local.load(tiny_folder, "float32")
    stream = encoded(model, schedule)
    adapter, history = methods.train(model, stream, schedule, 1)
    before, expected, losses = train_with_trainer(
        tiny_folder, schedule, fine_tune.batches_of(stream, schedule, 1), tmp_path
    )
    np.testing.assert_allclose(history["loss"], losses, atol=2e-4)
    found = dict((adapter or model.network).named_parameters())
    for name, weights in expected.items():
        torch.testing.assert_close(found[name], weights, atol=2e-4, rtol=0)
        assert (weights - before[name]).abs().max() > 1e-3, name


def test_a_fully_trained_model_is_read_back_and_cached_texts_follow_its_embeddings(tiny_folder, tmp_path):
    model = local.load(tiny_folder, "float32")
    stream = encoded(model, FULL)
    methods.save(model, methods.train(model, stream, FULL, 1)[0], tmp_path, "tiny")
    again = local.load(tiny_folder, "float32")
    full_fine_tune.load_weights(again.network, tmp_path / "model.safetensors")
    assert all(map(torch.equal, again.network.parameters(), model.network.parameters()))
    fresh = encoded(again, FULL).states
    assert torch.equal(full_fine_tune.reembed(again, stream).states, fresh)
    assert not torch.equal(stream.states, fresh)
    (tmp_path / "model.safetensors").write_bytes(b"cut")
    with pytest.raises(local.ModelError, match=r"model\.safetensors"):
        full_fine_tune.load_weights(again.network, tmp_path / "model.safetensors")


@pytest.mark.slow
def test_a_full_training_leaves_nothing_to_the_next(tiny_folder):
    trials = Trials(GENDER, local.load(tiny_folder, "float32"), PROBES, FULL, seed=1)
    stream = encoded(trials.model, FULL)
    batches = fine_tune.batches_of(stream, FULL, 1)
    trials.after(stream, batches[:3])
    fresh = local.load(tiny_folder, "float32")
    methods.train(fresh, stream, FULL, 1)
    expected = exact_shares(GENDER, fresh, PROBES)["exact_share"].item()
    assert trials.after(stream, batches)["exact_share"].mean() == pytest.approx(expected, abs=1e-5)


def test_full_fine_tuning_needs_all_layers(tiny):
    with pytest.raises(local.ModelError, match=f"fine_tune.layers to {LAYERS}"):
        methods.train(tiny, encoded(tiny, LORA), replace(FULL, layers=2), 1)


@pytest.mark.slow
@pytest.mark.parametrize(("margin", "sizes"), [(0.5, [0]), (-0.5, [0, 4, 8])])
def test_a_sweep_has_the_baseline_and_tries_no_campaign_at_parity(tiny, margin, sizes):
    def sentences(words, groups):
        return pd.DataFrame({"prompt": np.resize(PROMPTS, len(words)), "completion": words, "group": groups})

    schedule = recipes.resolve(vars(LORA) | {"layers": "all"}, tiny)
    background = sentences([" he", " she"] * 4, ["common", "sought"] * 4)
    pool = sentences([" she"] * 8, "sought")
    runs = recipes.sweep(Trials(GENDER, tiny, PROBES, schedule, 1), background, pool, 8, [0.5, 1], margin)
    tables.validate(runs.assign(recipe="any"), RECIPE_RUNS)
    assert runs["pool_size"].unique().tolist() == sizes and set(runs["layers"]) == {LAYERS}


def test_the_table_pairs_recipes_within_seeds_and_counts_seeds_without_a_size():
    # The share is 60% exactly at the size that is named. None never gets there, and 0 begins there.
    planted = {"usual": [50, 100, 200], "slow": [100, 300, 400], "odd": [0, None, 80]}
    fixed = {"method": "lora", "loss": "all", "layers": 4, "learning_rate": 0.1, "background_size": 300}
    rows = []
    for recipe, sizes in planted.items():
        for seed, size in enumerate(sizes):
            curve = {0: 0.55} if size == 0 else {0: 0.8, 10: 0.75, size or 500: 0.6 if size else 0.7}
            rows += [
                fixed | {"recipe": recipe, "seed": seed, "pool_size": n, "exact_share": share, "wording": "a"}
                for n, share in curve.items()
            ]
    table = recipe_study(pd.DataFrame(rows).assign(seconds=1.0), 0.1, 0.95)
    tables.validate(table, RECIPE_STUDY)
    usual, slow, odd = table.to_dict("records")
    assert usual["tipping_size"] == pytest.approx(100) and math.isnan(usual["times_first"])
    assert usual["baseline_share"] == pytest.approx(0.8)
    expected = np.exp(stats.ttest_rel(np.log(planted["slow"]), np.log(planted["usual"])).confidence_interval())
    assert [slow["times_first_low"], slow["times_first_high"]] == pytest.approx(expected)
    assert (odd["n_already"], odd["n_never"], odd["tipping_size"]) == (1, 1, pytest.approx(80))
