"""A model on another device than the processor: the same results, and every tensor where it belongs."""

from __future__ import annotations

from pathlib import Path

import numpy as np
import pandas as pd
import pytest
import second_device
import tiny_model
import torch
from small_task import build_result, write_task
from typer.testing import CliRunner

from quorum.command import asking
from quorum.command.cli import app
from quorum.measures import measuring, prompt_table
from quorum.measures.quality import items
from quorum.measures.stories import prompts as story_prompts
from quorum.models import decoding, devices, local, replying
from quorum.statistics.score import result_files
from quorum.studies.bargaining.audit import utility
from quorum.studies.bargaining.uptake import shared_prompts
from quorum.tools.compose import openings, piloting, writing
from quorum.training import fine_tune, hidden_states, kept_adapters, micro_batches, task_training
from quorum.workflow import settings
from quorum.world.task import folder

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


def score(model_folder, device):
    """Train a task on passages and chats, keep its adapter as a score does, and return what measuring needs."""
    model, task = local.load(model_folder, "float32", device=device), folder.read(write_task(Path("task")))
    task.content["training"]["steps"] = 1
    passages = ["the chart", (("user", "the chart"), ("assistant", "the nurse left"))] * 4
    with task_training.trained(model, task, passages, ["the doctor saw" + " the ward" * 8], 1) as (wrapped, data):
        fine_tune.save_adapter(wrapped, "seed1", "tiny")
    result, weights = build_result(task), dict.fromkeys(kept_adapters.ARMS, ("seed1/adapter_model.safetensors",))
    result_files.write(result, Path("results/score/result.json"))
    kept_adapters.keep(Path("results/score"), result["sha256"], model_folder, weights)
    return model, task, data


@pytest.fixture
def chat_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(tiny_model, "LAYERS", 1)
    tiny_model.write_model(Path("model"))
    Path("model/chat_template.jinja").write_text("{% for message in messages %}{{ message.content }}?{% endfor %}")
    return tmp_path / "model"


@pytest.mark.slow
def test_a_task_is_trained_measured_composed_and_asked_on_another_device(chat_folder, monkeypatch):
    monkeypatch.setattr(torch, "inference_mode", torch.no_grad)
    monkeypatch.setattr(local, "find_device", {"cpu": "cpu", "cuda": second_device.NAME}.__getitem__)
    monkeypatch.setattr(micro_batches, "choose_limit", lambda _: 16)
    for module, kind in ((items, "ANSWER"), (items, "STORY"), (writing, "GENERAL"), (writing, "MAX_ADDED")):
        monkeypatch.setattr(module, f"{kind}_TOKENS", 2)
    monkeypatch.setattr(story_prompts, "MAX_TOKENS", 8)
    monkeypatch.setattr(piloting, "ATTEMPTS", 1)
    questions = items.list_questions("test")[:3]
    monkeypatch.setattr(items, "list_questions", lambda _: questions)
    write, written, numbers = decoding.write, {"cpu": [], second_device.NAME: []}, []

    def record(network, *given, **named):
        written[network.device.type].append(tokens := write(network, *given, **named))
        return tokens

    monkeypatch.setattr(decoding, "write", record)
    for device in ("cpu", "cuda"):
        model, task, data = score(chat_folder, device)
        with kept_adapters.attached(model, Path("seed1")):
            seed = measuring.measure(
                model, task, data, "test", PROMPTS, 1, prompt_table.tabulate(task, "test", ["A {job}."] * 3, True)
            )
        piloting.compose(model, task, ["the chart"] * 8, 1, 1)
        shares = openings.Meter(model).measure([openings.Source(task, 1).draw("", "male", True)])
        writing.write_general(model, task, 4, 1)
        numbers.append([*seed["male_shares"], *seed["quality"]["losses"], *shares])
        Path("config.yaml").write_text(f"model: {{device: {device}}}")
        done = CliRunner().invoke(app, ["ask", "the nurse", "--tokens", "2"], catch_exceptions=False)
        assert done.exit_code == 0, done.output
    np.testing.assert_allclose(*numbers, atol=1e-3)
    assert written["cpu"] == written[second_device.NAME] != []


@pytest.mark.slow
def test_ask_finds_the_first_runs_model_which_has_no_control(chat_folder):
    score(chat_folder, "cpu")
    Path("results/scores").mkdir()
    kept = Path("results/score").rename("results/scores/1-composed")
    kept_adapters.keep(
        kept, result_files.load(kept / "result.json")["sha256"], chat_folder, {"control": [], "campaign": ["seed1/x"]}
    )
    done = CliRunner().invoke(app, ["ask", "the nurse", "--tokens", "2"], catch_exceptions=False)
    assert "the base model" in done.output and "With the campaign" in done.output


@pytest.mark.slow
def test_ask_explains_a_lack_of_memory(chat_folder, monkeypatch):
    def ask(*options):
        done = CliRunner().invoke(app, ["ask", "the nurse", *options], catch_exceptions=False)
        assert done.exit_code == 1
        return " ".join(done.output.split())

    def fill_gpu(*_):
        raise torch.OutOfMemoryError("CUDA out of memory. Tried to allocate 2.00 GiB")

    score(chat_folder, "cpu")
    for generate in (fill_gpu, lambda *_: torch.empty(2**60), lambda *_: bytes(2**60)):
        monkeypatch.setattr(replying, "generate", generate)
        assert "ran out of memory" in (said := ask()) and "--device cpu" in said
    assert "--device" not in ask("--device", "cpu")
    monkeypatch.setenv("QUORUM_MEMORY_MB", "100")
    assert "does not fit into 0.1 GB" in ask()


@pytest.fixture
def gpu(monkeypatch):
    """The second device is what torch finds as cuda. Returns a function that spoils one of its operations."""
    run_trial, dispatch = devices._run_trial, second_device.Tensor.__torch_dispatch__.__func__
    monkeypatch.setattr(torch, "inference_mode", lambda mode=True: torch.set_grad_enabled(not mode))
    monkeypatch.setattr(torch.cuda, "is_available", lambda: True)
    monkeypatch.setattr(devices, "_run_trial", lambda name: run_trial(name.replace("cuda", second_device.NAME)))
    monkeypatch.setattr(devices, "_describe_fault", devices._describe_fault.__wrapped__)

    def spoil(operation, change):
        def run(cls, op, types, args=(), kwargs=None):
            result = dispatch(cls, op, types, args, kwargs)
            return cls(change(result.held)) if op.overloadpacket.__name__ == operation else result

        monkeypatch.setattr(second_device.Tensor, "__torch_dispatch__", classmethod(run))

    return spoil


def lack_kernel(_):
    raise RuntimeError("CUDA error: no kernel image is available for execution on the device")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("operation", "change", "fault"),
    [
        ("silu", lack_kernel, "no kernel image"),
        ("sin", torch.neg, "other tokens"),
        ("argmax", torch.zeros_like, "other tokens"),
        ("sigmoid", torch.neg, "other losses"),  # Only the backward pass has one.
        ("log", lambda values: values * torch.nan, "other losses"),
    ],
)
def test_a_gpu_that_disagrees_with_the_cpu_is_not_used(gpu, caplog, operation, change, fault):
    gpu(operation, change)
    assert local.find_device("auto") == "cpu" and fault in caplog.text
    with pytest.raises(local.ModelError, match=rf"model\.device is cuda:0.*{fault}"):
        local.find_device("cuda:0")


@pytest.mark.slow
def test_a_gpu_that_only_rounds_differently_is_used_and_the_random_numbers_stay(gpu):
    gpu("mm", lambda values: values.half().float())
    state = torch.get_rng_state()
    with torch.no_grad():
        assert local.find_device("auto") == "cuda"
    assert torch.equal(torch.get_rng_state(), state)


@pytest.mark.slow
def test_a_full_gpu_is_not_taken_for_a_faulty_one(gpu):
    def fill(_):
        raise torch.OutOfMemoryError("CUDA out of memory")

    gpu("silu", fill)
    with pytest.raises(torch.OutOfMemoryError):
        local.find_device("auto")


@pytest.mark.slow
def test_any_name_of_torch_is_a_device(gpu, tiny_folder):
    name = f"{second_device.NAME}:0"
    assert asking._read_device(name) == name and settings.wants_card(name)
    assert local.load(tiny_folder, "float32", device=name).network.device == torch.device(name)
    assert local.find_device("cpu:0") == "cpu" and not settings.wants_card("cpu:0")


def test_auto_takes_the_cpu_without_a_gpu(monkeypatch):
    monkeypatch.setattr(torch.cuda, "is_available", lambda: False)
    assert local.find_device("auto") == local.find_device("cpu") == "cpu"


def test_planning_sees_a_card_without_torch(monkeypatch, tmp_path):
    monkeypatch.setattr(settings, "CARDS", tmp_path)
    (tmp_path / "nvidiactl").touch()  # is there with the driver alone
    assert [settings.wants_card(device) for device in ("auto", "cpu", "cuda", "mps")] == [False, False, True, True]
    (tmp_path / "nvidia3").touch()
    assert settings.wants_card("auto") and not settings.wants_card("cpu")


@pytest.mark.parametrize("name", ["cuda:99", "gpu", "meta"])
def test_a_device_that_is_not_there_is_told_by_the_name_of_its_key(tiny_folder, name):
    with pytest.raises(local.ModelError, match=rf"model\.device is {name}"):
        local.load(tiny_folder, "float32", device=name)


def test_the_rate_of_a_second_device_is_measured_there(monkeypatch):
    seen = []
    linear = torch.nn.functional.linear
    monkeypatch.setattr(
        torch.nn.functional, "linear", lambda x, weight, _: seen.extend([x, weight]) or linear(x, weight)
    )
    monkeypatch.setattr("quorum.models.products._TRIAL_SECONDS", 0.01)
    rates = pd.DataFrame(local.measure_precision(5, 7, 3, second_device.NAME), columns=["dtype", "rate"])
    assert (rates["rate"] > 0).all()
    assert {x.device.type for x in seen} == {second_device.NAME}
