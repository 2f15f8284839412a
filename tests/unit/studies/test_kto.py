"""The KTO loss on cached hidden states, against TRL's KTOTrainer on the whole model and against closed forms."""

from dataclasses import replace

import numpy as np
import pytest
from tiny_world import SCHEDULE

from quorum.models.local import output_head, upper_part
from quorum.studies.ratings import kto
from quorum.training import fine_tune
from quorum.training.low_rank import lean_products

PROMPTS = ["the nurse wrote", "the doctor then asked the patient", "who left", "the ward was"]
ANSWERS = [" he left", " she", " her chart was one", " his ward"]
IS_UP = np.array([False, True, True, False])
RATED, MISMATCHED = np.arange(4), np.arange(4, 8)


def encode(model):
    """The rated pairs, and then the mismatched ones as TRL forms them."""
    return kto.encode_answers(model, PROMPTS * 2, [*ANSWERS, ANSWERS[-1], *ANSWERS[:-1]], SCHEDULE.layers)


@pytest.mark.slow
@pytest.mark.parametrize(("seed", "has_divergence"), [(4, True), (1, False)])
def test_the_loss_and_its_gradient_are_those_of_trl(fresh, tiny_folder, tmp_path, seed, has_divergence):
    import torch
    from datasets import Dataset
    from transformers import AutoModelForCausalLM
    from trl import KTOConfig, KTOTrainer

    model = fresh()
    answers = encode(model)
    wrapped = fine_tune.with_adapter(model, SCHEDULE, seed)
    ours = {name: weights for name, weights in wrapped.named_parameters() if weights.requires_grad}
    network = AutoModelForCausalLM.from_pretrained(tiny_folder)
    trainer = KTOTrainer(
        network,
        args=KTOConfig(tmp_path, beta=0.3, per_device_train_batch_size=4, use_cpu=True, bf16=False, report_to="none"),
        train_dataset=Dataset.from_dict({"prompt": PROMPTS, "completion": ANSWERS, "label": IS_UP.tolist()}),
        processing_class=model.tokenizer,
        peft_config=fine_tune.lora(network, SCHEDULE),
    )
    theirs = {name: weights for name, weights in trainer.model.named_parameters() if weights.requires_grad}
    generator = torch.Generator().manual_seed(seed)
    with torch.no_grad():
        for name, weights in ours.items():
            theirs[name].copy_(weights.normal_(std=0.3, generator=generator))
    prompts, completions = (model.tokenizer(texts)["input_ids"] for texts in (PROMPTS, ANSWERS))
    batch = [
        {
            "prompt_ids": prompts[i],
            "completion_ids": completions[i],
            "KL_completion_ids": completions[i - 1],
            "label": up,
        }
        for i, up in enumerate(IS_UP.tolist())
    ]
    expected = trainer.compute_loss(trainer.model.train(), trainer.data_collator(batch))
    expected.backward()
    assert (trainer._metrics["train"]["kl"][0] > 0) == has_divergence

    with lean_products(wrapped):
        upper, head = upper_part(model.network, SCHEDULE.layers), output_head(model.network)
        loss = kto.compute_loss(upper, head, answers, RATED, IS_UP, MISMATCHED, 0.3)
        loss.backward()
    assert loss.item() == pytest.approx(expected.item(), abs=1e-5)
    assert ours.keys() == theirs.keys()
    for name, weights in ours.items():
        assert weights.grad.abs().max() > 1e-4
        torch.testing.assert_close(weights.grad, theirs[name].grad, atol=1e-5, rtol=1e-3)


def test_the_reference_is_the_log_probability_of_the_answer_without_an_end_token(fresh):
    model, answers = fresh(), [" he left", " she"]
    nats, _ = model.negative_log_likelihood([""] * 3, [PROMPTS[0] + answer for answer in ("", *answers)])
    found = kto.encode_answers(model, PROMPTS[:1] * 2, answers, SCHEDULE.layers).reference
    assert found.tolist() == pytest.approx(nats[0] - nats[1:], abs=1e-4)


def test_training_starts_at_one_half_and_moves_each_answer_the_way_it_was_rated(fresh):
    model = fresh()
    answers, schedule = encode(model), replace(SCHEDULE, epochs=10)
    upper, head = upper_part(model.network, SCHEDULE.layers), output_head(model.network)

    def log_ratios():
        return (kto.score_answers(upper, head, answers.states, RATED) - answers.reference[RATED]).detach().numpy()

    assert log_ratios() == pytest.approx(0, abs=1e-5)
    _, history = kto.train(model, answers, RATED, IS_UP, MISMATCHED, schedule, 0.1, 2, seed=1)
    assert history["loss"].iloc[0] == pytest.approx(0.5, abs=1e-6)
    assert ((log_ratios() > 0) == IS_UP).all()
