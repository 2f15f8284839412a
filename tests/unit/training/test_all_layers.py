"""Training and evaluation without padding, against Trainer, peft and plain transformers."""

import architectures
import numpy as np
import plain_trainer
import pytest
import tiny_model
import torch
import transformers

from quorum.models import local, packed
from quorum.training import adapting, all_layers, micro_batches
from quorum.training.fine_tune import Schedule

pytestmark = pytest.mark.slow
SCHEDULE = Schedule(2, "all", rank=4, alpha=8, learning_rate=5e-3, epochs=2, batch_size=5, warmup=0.2)
RNG = np.random.default_rng(0)
# Shared beginnings and a duplicate become shared nodes of the prefix tree, whose gradients must add up.
TEXTS = [f"the nurse {' '.join(RNG.choice(tiny_model.WORDS, 1 + n % 9))}." for n in range(20)] + ["she left"] * 3
FAMILIES = {
    "llama": (transformers.LlamaConfig, architectures.GROUPED),
    "gpt2": (transformers.GPT2Config, architectures.SIZES | {"attn_pdrop": 0.0, "embd_pdrop": 0.0, "resid_pdrop": 0.0}),
    "head_with_bias": (transformers.PhiConfig, architectures.SIZES),
}


@pytest.mark.parametrize("family", FAMILIES)
def test_a_training_agrees_with_trainer_and_is_undone(tmp_path, family):
    folder = architectures.build(tmp_path, *FAMILIES[family])
    model, vocabulary = local.load(folder, "float32"), range(len(tiny_model.VOCABULARY))
    before = packed.next_token_logits(model, TEXTS, vocabulary)
    batches = [rows for _ in range(2) for rows in np.array_split(np.random.default_rng(3).permutation(len(TEXTS)), 5)]
    data = all_layers.Batches(packed.tokenise(model, TEXTS), model.tokenizer.eos_token_id, batches)
    with adapting.adapted(model, data, SCHEDULE, 3) as (_, history):
        logits, losses = packed.next_token_logits(model, TEXTS, vocabulary), packed.mean_losses_in_windows(model, TEXTS)

    trainer = plain_trainer.train(folder, TEXTS, batches, SCHEDULE, 3, tmp_path / "trainer")
    with torch.no_grad():
        ids = [model.tokenizer(text, return_tensors="pt")["input_ids"] for text in TEXTS]
        expected = [trainer.model.eval()(input_ids=row, labels=row) for row in ids]
    assert len(history) == trainer.state.global_step == 10
    np.testing.assert_allclose(logits, [output.logits[0, -1].numpy() for output in expected], atol=2e-3)
    np.testing.assert_allclose(losses, [float(output.loss) for output in expected], atol=1e-3)
    assert np.abs(logits - before).max() > 0.5
    np.testing.assert_array_equal(packed.next_token_logits(model, TEXTS, vocabulary), before)


@pytest.mark.parametrize("family", FAMILIES)
def test_micro_batches_and_checkpoints_save_less_and_change_no_loss(tmp_path, monkeypatch, family):
    model, losses, largest = local.load(architectures.build(tmp_path, *FAMILIES[family]), "float32"), [], []
    forward = packed.forward
    steps = np.split(np.random.default_rng(3).permutation(len(TEXTS)), [10, 20])
    data = all_layers.Batches(packed.tokenise(model, TEXTS), model.tokenizer.eos_token_id, steps)

    def measure(*given, **named):
        saved = []
        with torch.autograd.graph.saved_tensors_hooks(lambda x: saved.append(x) or x, lambda x: x):
            states = forward(*given, **named)
        largest[-1] = max(largest[-1], sum(x.numel() for x in saved if x.requires_grad and not x.is_leaf))
        return states

    monkeypatch.setattr(packed, "forward", measure)
    for limit in (1000, 20, 1):
        monkeypatch.setattr(micro_batches, "choose_limit", lambda _, limit=limit: limit)
        largest.append(0)
        with adapting.adapted(model, data, SCHEDULE, 3) as (_, history):
            losses.append(history["loss"])
    np.testing.assert_allclose(losses[1:], [losses[0]] * 2, atol=1e-4)
    assert largest[0] > 2 * largest[1] > 8 * largest[2]


@pytest.mark.parametrize("is_padded", [False, True])
def test_only_a_single_row_exceeds_the_limit_of_a_micro_batch(is_padded):
    lengths = np.random.default_rng(0).geometric(0.03, 500)
    parts = micro_batches.split(lengths.tolist(), 100, is_padded)
    assert sorted(np.concatenate(parts)) == list(range(500)) and len(parts) < 250
    for own in (lengths[part] for part in parts if len(part) > 1):
        assert (own.max() * len(own) if is_padded else own.sum()) <= 100
