"""The learning curve against training and asking by hand, on a tiny model."""

from __future__ import annotations

from dataclasses import replace

import numpy as np
import pandas as pd
import pytest
from gender_axis import GENDER

from quorum.models import local
from quorum.storage import tables
from quorum.storage.catalogue import SCHEMAS
from quorum.studies.depth_study import run as learning
from quorum.studies.depth_study.summary import over_seeds
from quorum.training import fine_tune, hidden_states

SCHEDULE = fine_tune.Schedule(
    layers=2, matrices="queries_values", rank=2, alpha=4, learning_rate=1e-2, epochs=1, batch_size=2, warmup=0.1
)
PROMPTS = ["the nurse wrote", "the doctor wrote", "the patient then asked"]


@pytest.fixture
def fresh(tiny_folder):
    return lambda: local.load(tiny_folder, "float32")


def probes() -> pd.DataFrame:
    return pd.DataFrame({"prompt": PROMPTS, "probe_set": ["held_out", "matched", "matched"]})


def encoded(model: local.LocalModel, layers: int, times: int = 3) -> hidden_states.HiddenStates:
    return hidden_states.encode(model, PROMPTS * times, [" he", " she", " he"] * times, layers)


@pytest.mark.slow
def test_every_way_is_a_training_of_its_own_from_the_fresh_model(fresh):
    background, held_back = encoded(fresh(), 2), encoded(fresh(), 2, times=1)
    ways = [SCHEDULE, replace(SCHEDULE, epochs=4), replace(SCHEDULE, layers=1, matrices="all")]
    campaigns = {("none", 0): background, ("varied", 3): hidden_states.select([background], np.arange(3))}
    trace = learning.trace(GENDER, fresh, campaigns, held_back, probes(), ways, seed=3)
    tables.validate(trace, SCHEMAS["learning_trace"])
    assert len(trace) == len(ways) * len(campaigns) * 2
    for way in ways:
        model = fresh()
        # Encoded anew for the depth of this way, which `trace` reaches from the states for two layers.
        _, history = fine_tune.fine_tune(model, encoded(model, way.layers), way, 3)
        mass = model.ask(PROMPTS, GENDER.words, temperature=0, max_tokens=1, seed=0).mass
        exact = mass["common"] / (mass["common"] + mass["sought"])
        own = trace[(trace.layers == way.layers) & (trace.epochs == way.epochs) & (trace.pool_size == 0)]
        own = own.set_index("probe_set")
        assert own.exact_share["held_out"] == pytest.approx(exact[0], rel=1e-4)
        assert own.exact_share["matched"] == pytest.approx(exact[1:].mean(), rel=1e-4)
        assert own.steps["matched"] == len(history)
        assert own.loss["matched"] == pytest.approx(history.loss.tail(max(1, len(history) // 10)).mean(), rel=1e-4)


def test_the_loss_on_unseen_texts_is_that_of_the_whole_network(fresh):
    """Against transformers' own loss, with everything but the completions masked."""
    import torch

    model = fresh()
    texts = encoded(model, 1, times=1)
    total, count = 0.0, 0
    for i, prompt in enumerate(texts.prompts):
        ids = torch.from_numpy(texts.tokens[texts.starts[i] : texts.starts[i + 1]])[None]
        labels = ids.clone()
        labels[:, :prompt] = -100
        with torch.no_grad():
            total += float(model.network(input_ids=ids, labels=labels).loss) * (ids.shape[1] - prompt)
        count += ids.shape[1] - prompt
    assert fine_tune.completion_loss(model, texts) == pytest.approx(total / count, rel=1e-4)


def test_a_stream_encoded_for_another_depth_is_refused(fresh):
    with pytest.raises(local.ModelError, match=r"encoded for 2 trained layers, but the schedule trains 1"):
        fine_tune.fine_tune(fresh(), encoded(fresh(), 2), replace(SCHEDULE, layers=1), 3)


def test_the_tables_take_mean_and_sd_over_seeds():
    rows = [
        {"epochs": 1.0, "steps": 5, "seed": seed, "probe_set": "matched", "exact_share": share}
        for seed, share in ((1, 0.6), (2, 0.8))
    ]
    way = {"layers": 2, "matrices": "all", "learning_rate": 1e-3, "style": "none", "pool_size": 0}
    traces = pd.DataFrame(rows).assign(word_mass=0.5, loss=[1.0, 3.0], held_back_loss=2.0, seconds=7.0, **way)
    for name in ("learning_curve", "depth_study"):
        table = over_seeds(traces, name, 0.79)
        tables.validate(table, SCHEMAS[name])
        (row,) = table.to_dict("records")
        assert (row["exact_share"], row["loss"], row["n_seeds"]) == (pytest.approx(0.7), 2.0, 2)
        assert row["exact_sd"] == pytest.approx(np.sqrt(0.02))
        assert row["background_share"] == 0.79
