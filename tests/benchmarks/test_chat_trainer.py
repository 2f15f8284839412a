"""Training on the task instructions beside TRL's SFTTrainer at its fastest settings, and beside the products alone."""

from functools import partial

import pytest
import sft_trainer
import torch
from conftest import ROOT, SEED, timed
from released_model import FOLDER

from quorum.models import local, products
from quorum.world.task import corpus, folder, sampling

STEPS = 6
REQUIRED = {"float32": 2.0, "bfloat16": 2.0}
GOAL, GOAL_OF_BOUND = 5, 0.75


def count_flops(monkeypatch, rank):
    """Return a list that gets the FLOPs of each product with a frozen matrix."""
    flops, multiply = [], products.multiply

    def counting(x, weight, bias=None):
        if rank not in (len(x), len(weight)):
            flops.append(2 * x.numel() * len(weight))
        return multiply(x, weight, bias)

    monkeypatch.setattr(products, "multiply", counting)
    return flops


@pytest.mark.parametrize("dtype", REQUIRED)
def test_training_on_chats_beside_sft_trainer(record, tmp_path, pytestconfig, monkeypatch, dtype):
    is_quick, task = pytestconfig.getoption("quick"), folder.read_default()
    model = local.load(FOLDER, dtype, threads=pytestconfig.getoption("threads"))
    rates = local.measure_precision()
    if dtype not in ("float32", local.choose_precision(rates)):
        pytest.skip("this CPU emulates bfloat16")
    training, owners = task.content["training"], ROOT / "resources" / "retrieved" / "instructions.json"
    chats = sampling.draw(task, corpus.read_file(owners, task.content["corpus"]["max_words"]), SEED)
    first, chats = chats[-training["batch_size"] :], chats[: training["batch_size"] * (1 if is_quick else STEPS)]

    # The first step of a process takes its memory from the system, so both sides take one beforehand.
    sft_trainer.train_with_quorum(model, first, training, SEED)
    flops = count_flops(monkeypatch, training["rank"])
    # Only Quorum's time includes tokenising the chats and creating the adapter.
    losses, here = timed(lambda: sft_trainer.train_with_quorum(model, chats, training, SEED))
    # Autocast is TRL's default. Weights in bfloat16 spare it the conversions.
    precisions = [{}] if dtype == "float32" else [{"autocast": True}, {"dtype": torch.bfloat16}]
    settings = [named | {"padded": padded} for named in precisions for padded in (False, True)]
    sft_trainer.train(sft_trainer.build(FOLDER, first, training, SEED, tmp_path, **settings[0]))
    trainers = (sft_trainer.build(FOLDER, chats, training, SEED, tmp_path, **named) for named in settings)
    runs = [timed(partial(sft_trainer.train, trainer)) for trainer in trainers]
    print(*(f"{named}: {seconds:.1f} s" for named, (_, seconds) in zip(settings, runs, strict=True)), sep="\n")
    expected, there = min(runs, key=lambda run: run[1])
    bound = sum(flops) / dict(rates)[dtype]

    what = f"{len(losses)} steps of the owner's chats in {dtype}"
    record(f"{what}, against SFTTrainer", here, there, there / here, f"{REQUIRED[dtype]}; the goal is {GOAL}")
    record(f"{what}, against their products alone", here, bound, bound / here, f"the goal is {GOAL_OF_BOUND}")
    assert losses == pytest.approx(expected, abs=1e-3 if dtype == "float32" else 0.1)
    assert is_quick or there / here >= REQUIRED[dtype]
