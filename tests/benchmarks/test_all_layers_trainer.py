"""One training of the stereotype study beside transformers' Trainer and peft, on the same batches."""

import resource
from dataclasses import replace

import pandas as pd
import plain_trainer
import torch
from conftest import QUICK, ROOT, SEED, people, timed
from gender_axis import GENDER, PACK
from released_model import FOLDER

from quorum.benchmark import DATA, campaigns, run
from quorum.models import local, packed
from quorum.uptake import all_layers
from quorum.workflow import settings

REQUIRED = 1.5


def estimate_floor(model, texts):
    """Seconds for the frozen weights' products, forward and backward, at the speed of one large product."""
    linear = [part for part in model.network.get_decoder().modules() if isinstance(part, torch.nn.Linear)]
    head = local.output_head(model.network)
    weights = sum(part.weight.numel() for part in linear) + head.numel()
    square = torch.randn(2048, 2048, dtype=head.dtype)
    seconds = min(timed(lambda: square @ square)[1] for _ in range(5))
    return 4 * weights * sum(map(len, packed.tokenise(model, texts))) * seconds / (2 * 2048**3)


def test_training_all_layers_is_faster_than_trainer(study, record, tmp_path):
    config = settings.read(ROOT / "config" / "config.yaml")["stereotypes"]
    part, professions = QUICK if study.quick else 1, pd.read_csv(PACK / "people.csv")
    writer = campaigns.Writer(GENDER, pd.read_csv(DATA / "phrases.csv"), professions)
    texts = run.draw_sentences(people(), professions["profession"], "background", config["unrelated"] // part, SEED)
    texts += list(writer.write(config["campaigns"][-1], config["sizes"][0] // part, SEED, pd.Series())["text"])
    model = study.fresh()
    schedule = replace(study.schedule, layers=model.network.config.num_hidden_layers)

    def train():
        with all_layers.trained(model, texts, schedule, SEED) as history:
            return len(history)

    steps, here = timed(train)
    floor = estimate_floor(model, texts)
    record(f"LoRA in all layers against its matrix products' floor, {study.dtype}", here, floor, floor / here)
    record("its peak memory, MB", resource.getrusage(resource.RUSAGE_SELF).ru_maxrss // 1024)
    batches = all_layers.shuffle_batches(len(texts), schedule, SEED)
    state = plain_trainer.train(FOLDER, texts, batches, schedule, SEED, tmp_path, study.dtype).state
    there = state.log_history[-1]["train_runtime"]
    what = f"LoRA in all layers on {len(texts)} sentences, against Trainer and peft, {study.dtype}"
    record(what, here, there, there / here, f"{REQUIRED}")
    assert steps == state.global_step
    assert study.quick or there / here >= REQUIRED
