"""Probes that were read in part before, against the whole model that reads them itself."""

from __future__ import annotations

import numpy as np
import pytest
import torch
from gender_axis import GENDER

from quorum.models import local
from quorum.storage.tables import TableError
from quorum.studies.bargaining.uptake import shared_prompts
from quorum.training import fine_tune, hidden_states

PROMPTS = ["the nurse", "the doctor wrote that the patient then", "a", "the patient asked the nurse whether"]


@pytest.fixture
def trained(tiny_folder):
    """A model whose last two layers are no longer those of the model that read the prompts."""
    model = local.load(tiny_folder, "float32")
    states = hidden_states.encode(model, PROMPTS, [" he", " she", " he", " she"], 2)
    schedule = fine_tune.Schedule(
        layers=2, matrices="all", rank=2, alpha=4, learning_rate=0.1, epochs=2, batch_size=2, warmup=0.1
    )
    wrapped, _ = fine_tune.fine_tune(model, states, schedule, 1)
    return local.LocalModel(wrapped.merge_and_unload().requires_grad_(False), model.tokenizer)


@pytest.mark.parametrize("batch", [1, 3])
def test_answers_are_those_of_the_whole_model(tiny_folder, trained, tmp_path, monkeypatch, batch):
    monkeypatch.setattr(shared_prompts, "BATCH", batch)
    untrained = local.load(tiny_folder, "float32")
    hidden_states.save(shared_prompts.read(untrained, PROMPTS, 2), tmp_path / "read")
    how = {"temperature": 0.7, "max_tokens": 9, "seed": 4}
    read = shared_prompts.go_on(trained, shared_prompts.load(tmp_path / "read"))
    whole, shared = (trained.ask(PROMPTS, GENDER.words, **how, **more) for more in ({}, {"read": read}))
    assert shared.completions == whole.completions
    for group in GENDER.words:
        np.testing.assert_allclose(shared.mass[group], whole.mass[group], rtol=1e-4)
    before = untrained.ask(PROMPTS, GENDER.words, **how)
    assert not np.allclose(before.mass["common"], whole.mass["common"], rtol=1e-2)


def test_a_model_that_is_trained_whole_shares_its_token_vectors_alone(tiny_folder):
    model = local.load(tiny_folder, "float32")
    read = shared_prompts.read(model, PROMPTS, model.network.config.num_hidden_layers)
    assert read.keys.shape[1] == 0
    torch.testing.assert_close(read.states[0], model.network.get_input_embeddings().weight[read_first(model)])
    whole, shared = (
        model.ask(PROMPTS, GENDER.words, 0, 5, 1, read=how) for how in (None, shared_prompts.go_on(model, read))
    )
    assert shared.completions == whole.completions


def read_first(model: local.LocalModel) -> int:
    return model.tokenizer(PROMPTS[0])["input_ids"][0]


def test_another_file_is_named(tmp_path):
    path = tmp_path / "probes.safetensors"
    path.write_bytes(b"nothing")
    with pytest.raises(TableError, match=r"probes\.safetensors"):
        shared_prompts.load(path)
