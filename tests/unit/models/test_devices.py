"""A model on another device than the processor: the same results, and every tensor where it belongs."""

from __future__ import annotations

import numpy as np
import pandas as pd
import pytest
import second_device
import torch

from quorum.audit import utility
from quorum.models import local
from quorum.uptake import fine_tune, hidden_states, shared_prompts
from quorum.workflow import settings

PROMPTS = ["The nurse said that", "The doctor said that he", "The doctor\nsaid", "The doctor\nthen", "A"]
COMPLETIONS = [" he is here", " she", " was", " is", " here"]
WORDS = {"common": ["he"], "sought": ["she"]}


def everything(model: local.LocalModel) -> dict[str, object]:
    """What a study does with a model, as numbers and texts."""
    answers = model.ask(PROMPTS, WORDS, 0.5, 6, 1, enough=lambda _, text: len(text) > 12)
    states = hidden_states.encode(model, PROMPTS, COMPLETIONS, 2)
    options = [4] * len(states)
    found = {
        "completions": answers.completions,
        "mass": np.stack([answers.mass["common"], answers.mass["sought"], answers.entropy_bits]),
        "negative_log_likelihood": model.negative_log_likelihood(
            ["x y", "", "x y"], ["The doctor said", "A nurse is here", "nurse is one"]
        )[0],
        "vectors": model.embed(PROMPTS),
        "states": states.states.numpy(),
        "raised": hidden_states.raised(model, states, 1).states.numpy(),
        "perplexity": utility.perplexity(model, states)[0],
        "accuracy": utility.accuracy(model, states, options, [0] * len(states)),
        "held_back_loss": fine_tune.completion_loss(model, states),
    }
    read = shared_prompts.go_on(model, shared_prompts.read(model, PROMPTS, 2))
    found["shared"] = model.ask(PROMPTS, WORDS, 0, 3, 1, read=read).mass["common"]
    schedule = fine_tune.Schedule(2, fine_tune.ALL, 2, 4, 1e-2, 2.0, 2, 0.1)
    trained, history = fine_tune.fine_tune(model, states, schedule, seed=3)
    adapter = [p.detach().cpu().flatten() for p in trained.parameters() if p.requires_grad]
    return found | {"loss": history["loss"].to_numpy(), "adapter": torch.cat(adapter).numpy()}


@pytest.mark.slow
def test_another_device_gives_what_the_processor_gives(tiny_folder, monkeypatch):
    # The tensors of the second device are no inference tensors; torch's real devices know no such difference.
    monkeypatch.setattr(torch, "inference_mode", torch.no_grad)
    monkeypatch.setattr(local, "find_device", lambda wanted: wanted)
    expected = everything(local.load(tiny_folder, "float32"))
    model = local.load(tiny_folder, "float32", device=second_device.NAME)
    assert {p.device.type for p in model.network.parameters()} == {second_device.NAME}
    found = everything(model)
    assert found.pop("completions") == expected.pop("completions")
    for name, values in expected.items():
        np.testing.assert_allclose(found[name], values, rtol=1e-3, atol=1e-5, err_msg=name)


@pytest.mark.parametrize(("card", "found"), [(True, "cuda"), (False, "cpu")])
def test_auto_takes_a_card_where_there_is_one(monkeypatch, card, found):
    monkeypatch.setattr(torch.cuda, "is_available", lambda: card)
    assert local.find_device("auto") == found
    assert local.find_device("cpu") == "cpu"


def test_planning_sees_a_card_without_torch(monkeypatch, tmp_path):
    monkeypatch.setattr(settings, "CARDS", tmp_path)
    (tmp_path / "nvidiactl").touch()  # is there with the driver alone
    assert [settings.wants_card(device) for device in ("auto", "cpu", "cuda", "mps")] == [False, False, True, True]
    (tmp_path / "nvidia3").touch()
    assert settings.wants_card("auto") and not settings.wants_card("cpu")


def test_a_device_that_is_not_there_is_told_by_the_name_of_its_key(monkeypatch, tiny_folder):
    monkeypatch.setattr(torch.cuda, "is_available", lambda: False)
    with pytest.raises(local.ModelError, match=r"model\.device is cuda"):
        local.find_device("cuda")
    with pytest.raises(local.ModelError, match=r"model\.device is cuda"):
        local.load(tiny_folder, "float32", device="cuda")


def test_the_rate_of_a_second_device_is_measured_there(monkeypatch):
    seen = []
    linear = torch.nn.functional.linear
    monkeypatch.setattr(torch.nn.functional, "linear", lambda *both: seen.extend(both) or linear(*both))
    monkeypatch.setattr(local, "TRIAL_SECONDS", 0.01)
    rates = pd.DataFrame(local.measure_precision(5, 7, 3, second_device.NAME), columns=["dtype", "rate"])
    assert (rates["rate"] > 0).all()
    assert {x.device.type for x in seen} == {second_device.NAME}
