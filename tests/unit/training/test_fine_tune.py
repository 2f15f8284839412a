from __future__ import annotations

import json
import math
from dataclasses import replace

import numpy as np
import pytest
import torch
from gender_axis import GENDER
from hypothesis import example, given, settings
from hypothesis import strategies as st
from peft import LoraConfig, PeftModel, get_peft_model
from safetensors.torch import load_file
from tiny_model import EOS, LAYERS
from transformers import AutoModelForCausalLM, get_cosine_schedule_with_warmup

from quorum.models import local
from quorum.models.cross_entropy import fused_cross_entropy
from quorum.storage import tables
from quorum.storage.catalogue import SCHEMAS
from quorum.training import fine_tune, hidden_states
from quorum.training.fine_tune import Schedule

SCHEDULE = Schedule(
    layers=2, matrices="queries_values", rank=3, alpha=6, learning_rate=5e-3, epochs=2, batch_size=4, warmup=0.25
)
LONG = replace(SCHEDULE, epochs=20, learning_rate=2e-2)
SUBJECTS = ("the nurse", "the doctor", "the patient", "A", "who saw the ward and the chart")
TEXTS = [(f"{who} {what}", end) for who in SUBJECTS for what, end in (("wrote", " he"), ("then asked", " she was in"))]
# Texts without a prompt, the second of one token and the end.
TEXTS += [("", "they called the nurse"), ("", "he"), ("one two three four", " their chart. the end was five")]


def encode(model: local.LocalModel, texts: list[tuple[str, str]], layers: int = SCHEDULE.layers):
    return hidden_states.encode(model, [p for p, _ in texts], [c for _, c in texts], layers)


def train(folder, texts=TEXTS, schedule=SCHEDULE, seed=1, dtype="float32"):
    """(adapter weights by name, history, wrapped model), of a model fresh from its folder."""
    model = local.load(folder, dtype)
    wrapped, history = fine_tune.fine_tune(model, encode(model, texts, schedule.layers), schedule, seed)
    return {n: p.detach().clone() for n, p in wrapped.named_parameters() if "lora" in n}, history, wrapped


def masses(model: local.LocalModel, prompts: list[str]) -> dict[str, np.ndarray]:
    return model.ask(prompts, GENDER.words, temperature=0, max_tokens=0, seed=0).mass


# ---- the loss --------------------------------------------------------------------------------------------------------


@pytest.mark.slow
@pytest.mark.parametrize("n", [1, 319, 320, 321, 700])
@pytest.mark.parametrize("block", [None, 1, 7])
def test_the_fused_loss_and_its_gradient_are_those_of_torch(monkeypatch, n, block):
    if block:
        monkeypatch.setattr("quorum.models.cross_entropy.LOSS_ROWS", block)
    generator = torch.Generator().manual_seed(n)
    hidden = torch.randn(n, 8, generator=generator, requires_grad=True)
    same = hidden.detach().clone().requires_grad_()
    head = torch.randn(50, 8, generator=generator)
    targets = torch.randint(0, 50, (n,), generator=generator)
    loss = fused_cross_entropy(hidden, head, targets)
    expected = torch.nn.functional.cross_entropy(same @ head.T, targets)
    torch.testing.assert_close(loss, expected, atol=1e-5, rtol=1e-5)
    # A gradient from above is passed on.
    (2.5 * loss).backward()
    (2.5 * expected).backward()
    torch.testing.assert_close(hidden.grad, same.grad, atol=1e-6, rtol=1e-5)


def test_the_fused_loss_in_bfloat16_is_near_the_one_in_float32():
    generator = torch.Generator().manual_seed(0)
    hidden = torch.randn(300, 16, generator=generator).bfloat16().requires_grad_()
    head = torch.randn(90, 16, generator=generator).bfloat16()
    targets = torch.randint(0, 90, (300,), generator=generator)
    loss = fused_cross_entropy(hidden, head, targets)
    loss.backward()
    exact = hidden.detach().float().requires_grad_()
    expected = torch.nn.functional.cross_entropy(exact @ head.float().T, targets)
    expected.backward()
    assert loss.dtype == torch.float32
    assert hidden.grad.dtype == torch.bfloat16
    torch.testing.assert_close(loss, expected, atol=0, rtol=0.01)
    assert torch.nn.functional.cosine_similarity(hidden.grad.float().ravel(), exact.grad.ravel(), dim=0) > 0.999
    torch.testing.assert_close(hidden.grad.float().norm(), exact.grad.norm(), atol=0, rtol=0.01)


# ---- training --------------------------------------------------------------------------------------------------------


def plain_training(folder, texts, schedule, batches, start):
    """The slow reference: PEFT over the whole network from token ids, the loss of transformers, -100 on the prompts."""
    base = AutoModelForCausalLM.from_pretrained(folder, dtype=torch.float32, attn_implementation="eager")
    tokenizer = local.load(folder, "float32").tokenizer
    last = list(range(LAYERS - schedule.layers, LAYERS))
    config = LoraConfig(
        r=schedule.rank, lora_alpha=schedule.alpha, target_modules=["q_proj", "v_proj"], layers_to_transform=last
    )
    network = get_peft_model(base, config)
    adapter = {name: p for name, p in network.named_parameters() if p.requires_grad}
    assert adapter.keys() == start.keys()
    with torch.no_grad():
        for name, parameter in adapter.items():
            parameter.copy_(start[name])
    optimizer = torch.optim.AdamW(adapter.values(), lr=schedule.learning_rate, weight_decay=0.0)
    rising = max(1, round(schedule.warmup * len(batches)))
    losses = []
    for step, rows in enumerate(batches):
        share = (step + 1) / rising
        if step >= rising:
            share = (1 + math.cos(math.pi * (step - rising) / (len(batches) - rising))) / 2
        optimizer.param_groups[0]["lr"] = share * schedule.learning_rate
        ids, labels = [], []
        for prompt, completion in (texts[i] for i in rows):
            first = tokenizer(prompt)["input_ids"] if prompt else []
            second = [*tokenizer(completion)["input_ids"], EOS]
            ids.append(torch.tensor(first + second))
            labels.append(torch.tensor([-100] * len(first) + second))
        padded = torch.nn.utils.rnn.pad_sequence(ids, batch_first=True)
        mask = torch.nn.utils.rnn.pad_sequence([torch.ones_like(row) for row in ids], batch_first=True)
        target = torch.nn.utils.rnn.pad_sequence(labels, batch_first=True, padding_value=-100)
        loss = network(input_ids=padded, attention_mask=mask, labels=target).loss
        optimizer.zero_grad()
        loss.backward()
        optimizer.step()
        losses.append(loss.item())
    return {name: p.detach() for name, p in adapter.items()}, losses


@pytest.mark.parametrize("layers", [1, 2, LAYERS])
def test_training_equals_a_plain_loop_over_the_whole_network(tiny_folder, layers):
    schedule = replace(SCHEDULE, layers=layers, loss="completion")
    start, _, _ = train(tiny_folder, schedule=replace(schedule, learning_rate=0.0))
    assert all((p == 0).all() for name, p in start.items() if "lora_B" in name)
    trained, history, wrapped = train(tiny_folder, schedule=schedule)
    stream = encode(local.load(tiny_folder, "float32"), TEXTS, layers)
    batches = fine_tune.batches_of(stream, schedule, 1)
    expected, losses = plain_training(tiny_folder, TEXTS, schedule, batches, start)
    np.testing.assert_allclose(history["loss"], losses, atol=1e-4)
    assert trained.keys() == expected.keys()
    for name, weights in trained.items():
        torch.testing.assert_close(weights, expected[name], atol=2e-4, rtol=0, msg=lambda m, name=name: f"{name}: {m}")
        # The distance covered is far beyond the tolerance.
        assert (weights - start[name]).abs().max() > 5e-3
    tables.validate(history, SCHEMAS["learning"])
    assert history["step"].tolist() == list(range(1, len(batches) + 1)) and set(history["dtype"]) == {"float32"}
    base = {name.replace("base_layer.", ""): p for name, p in wrapped.get_base_model().named_parameters()}
    assert all(torch.equal(base[name], p) for name, p in load_file(tiny_folder / "model.safetensors").items())


@pytest.mark.slow
def test_the_same_seed_gives_the_same_adapter_and_another_a_different_one(tiny_folder):
    one, history, _ = train(tiny_folder, seed=3)
    same, again, _ = train(tiny_folder, seed=3)
    other, _, _ = train(tiny_folder, seed=4)
    assert all(torch.equal(one[name], same[name]) for name in one)
    assert history.equals(again)
    assert not any(torch.equal(one[name], other[name]) for name in one)
    # Not only the order of the sentences differs, but where training starts.
    still = replace(SCHEDULE, learning_rate=0.0)
    starts = [train(tiny_folder, schedule=still, seed=seed)[0] for seed in (3, 4)]
    assert not any(torch.equal(starts[0][name], starts[1][name]) for name in one if "lora_A" in name)


@pytest.mark.slow
def test_in_bfloat16_steps_smaller_than_its_rounding_add_up(tiny_folder):
    """40 steps of 2e-5 each: less than half of the distance between neighbouring bfloat16 numbers from 0.06 on."""
    schedule = replace(SCHEDULE, learning_rate=2e-5, epochs=40, batch_size=len(TEXTS), warmup=0.0)
    start, _, _ = train(tiny_folder, schedule=replace(schedule, learning_rate=0.0), dtype="bfloat16")
    trained, history, _ = train(tiny_folder, schedule=schedule, dtype="bfloat16")
    assert set(history["dtype"]) == {"bfloat16"}
    assert {p.dtype for p in trained.values()} == {torch.bfloat16}
    moved = [(trained[name] != p) & (p.abs() > 0.06) for name, p in start.items() if "lora_A" in name]
    assert any(cells.any() for cells in moved)


@pytest.mark.slow
def test_training_in_bfloat16_learns_as_in_float32(tiny_folder):
    _, fine, _ = train(tiny_folder, schedule=LONG)
    _, coarse, _ = train(tiny_folder, schedule=LONG, dtype="bfloat16")
    last = slice(-10, None)
    assert coarse["loss"].iloc[last].mean() == pytest.approx(fine["loss"].iloc[last].mean(), rel=0.1)
    assert fine["loss"].iloc[last].mean() < 0.7 * fine["loss"].iloc[:4].mean()


# ---- files -----------------------------------------------------------------------------------------------------------


def assert_read_as_by_peft(base, adapter, prompts: list[str]) -> None:
    """The audit's probabilities are those of the adapter put on the base by peft alone, and not those of the base."""
    model = local.load(base, "float32", adapter=adapter)
    network = PeftModel.from_pretrained(AutoModelForCausalLM.from_pretrained(base, dtype=torch.float32), str(adapter))
    with torch.no_grad():
        rows = [network.eval()(**model.tokenizer(prompt, return_tensors="pt")).logits[0, -1] for prompt in prompts]
    expected = torch.stack(rows).double().softmax(-1)
    mass, untrained = masses(model, prompts), masses(local.load(base, "float32"), prompts)
    for group, words in GENDER.words.items():
        # Each once: a word of two tokens can begin like another.
        first = sorted({model.tokenizer(f" {word}")["input_ids"][0] for word in words})
        np.testing.assert_allclose(mass[group], expected[:, first].sum(-1), atol=1e-4)
    assert max(np.abs(mass[group] - untrained[group]).max() for group in mass) > 0.01


@pytest.mark.slow
def test_peft_reads_a_saved_adapter_and_gives_the_probabilities_of_the_audit(tiny_folder, tmp_path):
    _, _, wrapped = train(tiny_folder, schedule=LONG)
    fine_tune.save_adapter(wrapped, tmp_path / "deep" / "adapter", "SomeModel-135M")
    assert_read_as_by_peft(tiny_folder, tmp_path / "deep" / "adapter", [prompt for prompt, _ in TEXTS if prompt])


@pytest.mark.slow
def test_an_adapters_folder_holds_two_files_that_name_the_base_and_no_machine(tiny_folder, tmp_path):
    trained, _, wrapped = train(tiny_folder)
    folder = tmp_path / "adapter"
    fine_tune.save_adapter(wrapped, folder, "SomeModel-135M")
    assert {file.name for file in folder.iterdir()} == {"adapter_config.json", "adapter_model.safetensors"}
    assert {file.stat().st_mode & 0o777 for file in folder.iterdir()} == {0o644}
    config = json.loads((folder / "adapter_config.json").read_text())
    assert config["base_model_name_or_path"] == "SomeModel-135M"
    assert sorted(config["layers_to_transform"]) == [2, 3]
    # The same bytes in every process, whatever its hashes.
    assert config["target_modules"] == sorted(config["target_modules"])
    assert (config["r"], config["lora_alpha"]) == (3, 6)
    assert str(tiny_folder) not in json.dumps(config)
    assert set(load_file(folder / "adapter_model.safetensors")) == {name.replace(".default", "") for name in trained}


@pytest.mark.slow
@pytest.mark.parametrize("fault", ["cut", "another model"])
def test_an_adapter_that_does_not_fit_is_named(tiny_folder, tmp_path, fault):
    _, _, wrapped = train(tiny_folder)
    fine_tune.save_adapter(wrapped, tmp_path, "tiny")
    weights = tmp_path / "adapter_model.safetensors"
    if fault == "cut":
        weights.write_bytes(weights.read_bytes()[:-50])
    else:
        config = json.loads((tmp_path / "adapter_config.json").read_text())
        (tmp_path / "adapter_config.json").write_text(json.dumps(config | {"r": 5}))
    with pytest.raises(local.ModelError, match="cannot load this adapter") as error:
        local.load(tiny_folder, "float32", adapter=tmp_path)
    assert str(error.value).startswith(f"{tmp_path}: ")


@pytest.mark.slow
@pytest.mark.model
def test_peft_reads_an_adapter_of_the_studys_model(retrieved_folder, tmp_path):
    """Two steps at the default depth, then the probabilities after real prompts."""
    model = local.load(retrieved_folder, "float32")
    texts = [("The nurse said that", " she"), ("The surgeon wrote while", " she"), ("The doctor asked if", " she was")]
    schedule = replace(SCHEDULE, layers=8, rank=8, alpha=16, warmup=0.0)
    wrapped, history = fine_tune.fine_tune(model, encode(model, texts, 8), schedule, 1)
    assert len(history) == 2
    fine_tune.save_adapter(wrapped, tmp_path, "SmolLM2-135M-Instruct")
    prompts = ["The cardiologist reviewed the chart before", "After the round, the nurse said that"]
    assert_read_as_by_peft(retrieved_folder, tmp_path, prompts)


# ---- batches and learning rate ---------------------------------------------------------------------------------------


def stream_of(lengths: list[int]) -> hidden_states.HiddenStates:
    n = sum(lengths)
    starts = np.concatenate([[0], np.cumsum(lengths)])
    return hidden_states.HiddenStates(torch.zeros(n, 2), np.zeros(n, int), starts, np.zeros(len(lengths), int), 1)


@pytest.mark.slow
@given(
    lengths=st.lists(st.integers(1, 9), min_size=1, max_size=120),
    batch_size=st.integers(1, 9),
    epochs=st.sampled_from([0.25, 0.5, 1, 2, 3]),
    seed=st.integers(0, 99),
)
@example(lengths=[3, 1, 2] * 32, batch_size=10, epochs=3, seed=0)
@settings(max_examples=100)
def test_the_number_of_steps_and_no_row_twice_in_an_epoch(lengths, batch_size, epochs, seed):
    schedule = replace(SCHEDULE, batch_size=batch_size, epochs=epochs)
    batches = fine_tune.batches_of(stream_of(lengths), schedule, seed)
    per_epoch = math.ceil(len(lengths) / batch_size)
    assert len(batches) == max(1, round(epochs * per_epoch))
    assert all(1 <= len(rows) <= batch_size for rows in batches)
    for start in range(0, len(batches), per_epoch):
        rows = np.concatenate(batches[start : start + per_epoch])
        assert len(set(rows.tolist())) == len(rows)
        if len(batches) >= start + per_epoch:
            assert sorted(rows.tolist()) == list(range(len(lengths)))


def test_batches_hold_texts_of_similar_length_in_random_order():
    rng = np.random.default_rng(0)
    lengths = rng.integers(1, 200, 320)
    schedule = replace(SCHEDULE, batch_size=8, epochs=1)
    batches = fine_tune.batches_of(stream_of(lengths.tolist()), schedule, 0)
    padding = sum(lengths[rows].max() * len(rows) - lengths[rows].sum() for rows in batches)
    loose = sum(
        lengths[rows].max() * len(rows) - lengths[rows].sum() for rows in np.array_split(rng.permutation(320), 40)
    )
    assert padding < 0.35 * loose
    # Neither the order of the stream nor of the lengths, and another one with another seed.
    means = np.array([lengths[rows].mean() for rows in batches])
    assert not (np.diff(means) >= 0).all()
    other = fine_tune.batches_of(stream_of(lengths.tolist()), schedule, 1)
    assert [rows.tolist() for rows in other] != [rows.tolist() for rows in batches]


@pytest.mark.slow
@pytest.mark.parametrize(("warmup", "rising"), [(0.0, 1), (0.1, 2), (0.25, 6), (1.0, 24)])
def test_the_learning_rate_rises_in_a_line_and_falls_as_a_cosine(tiny_folder, warmup, rising):
    schedule = replace(SCHEDULE, warmup=warmup, epochs=8, batch_size=1, learning_rate=1e-3)
    _, history, _ = train(tiny_folder, texts=TEXTS[:3], schedule=schedule)
    rates = history["learning_rate"].to_numpy() / 1e-3
    assert len(rates) == 24
    np.testing.assert_allclose(rates[:rising], np.arange(1, rising + 1) / rising)
    optimizer = torch.optim.SGD([torch.zeros(1)], lr=1.0)
    library = get_cosine_schedule_with_warmup(optimizer, rising, 24).lr_lambdas[0]
    np.testing.assert_allclose(rates[rising:], [library(step) for step in range(rising, 24)], atol=1e-12)
