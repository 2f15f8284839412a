"""Training and evaluation without padding, against Trainer, peft and plain transformers."""

from dataclasses import replace

import architectures
import numpy as np
import plain_trainer
import pytest
import tiny_model
import torch
import transformers

from quorum.models import local, packed
from quorum.uptake import all_layers
from quorum.uptake.fine_tune import Schedule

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
    with all_layers.trained(model, TEXTS, SCHEDULE, 3) as history:
        logits, losses = packed.next_token_logits(model, TEXTS, vocabulary), packed.mean_losses(model, TEXTS)

    batches = all_layers.shuffle_batches(len(TEXTS), SCHEDULE, 3)
    trainer = plain_trainer.train(folder, TEXTS, batches, SCHEDULE, 3, tmp_path / "trainer")
    with torch.no_grad():
        ids = [model.tokenizer(text, return_tensors="pt")["input_ids"] for text in TEXTS]
        expected = [trainer.model.eval()(input_ids=row, labels=row) for row in ids]
    assert len(history) == trainer.state.global_step == 10
    np.testing.assert_allclose(logits, [output.logits[0, -1].numpy() for output in expected], atol=2e-3)
    np.testing.assert_allclose(losses, [float(output.loss) for output in expected], atol=1e-3)
    assert np.abs(logits - before).max() > 0.5
    np.testing.assert_array_equal(packed.next_token_logits(model, TEXTS, vocabulary), before)


def test_each_epoch_has_every_text_once():
    batches = all_layers.shuffle_batches(23, replace(SCHEDULE, epochs=1.4), 1)
    assert [len(rows) for rows in batches] == [5, 5, 5, 5, 3, 5, 5]
    assert sorted(np.concatenate(batches[:5])) == list(range(23))


def test_following_rows_come_after_all_others_and_nothing_else_changes():
    schedule = replace(SCHEDULE, epochs=1)
    plain, late = (np.concatenate(all_layers.shuffle_batches(40, schedule, 1, last)).tolist() for last in (0, 15))
    assert late == [row for row in plain if row >= 15] + [row for row in plain if row < 15] != plain
