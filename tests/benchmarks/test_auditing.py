"""Auditing one model in context against one call of `generate`, and one forward pass, per prompt."""

from __future__ import annotations

import ordinary
import pandas as pd
import pytest
from conftest import MODEL, SEED, timed
from gender_axis import GENDER

from quorum.studies.bargaining.audit import completions
from quorum.studies.bargaining.uptake import in_context

RATIO = 5.0
EVERY = 4  # the ordinary way is timed for one prompt in four, and its time multiplied


def test_an_audit_in_context_says_the_same_as_one_prompt_at_a_time_and_sooner(study, record, monkeypatch):
    monkeypatch.setattr(completions, "WHOLE", 1)  # both sides write every completion to its end
    nothing = pd.DataFrame({"text_id": [], "text": []})
    probes, _ = in_context.prepared(study.probes, nothing, study.stream, study.retrieval, SEED)
    model, (network, tokenizer) = study.fresh("float32"), ordinary.load(MODEL, "float32")
    prompts = probes["prompt"].iloc[::EVERY].tolist()
    # What a first call alone pays is paid by neither side.
    completions.audit(GENDER, model, probes.head(2), 0.0, 2, SEED)
    ordinary.complete(network, tokenizer, prompts[:1], 2)

    answers, here = timed(lambda: completions.audit(GENDER, model, probes, 0.0, study.max_tokens, SEED))
    texts, writing = timed(lambda: ordinary.complete(network, tokenizer, prompts, study.max_tokens))
    mass, reading = timed(lambda: ordinary.masses(network, tokenizer, prompts, GENDER.words))
    there = (writing + reading) * len(probes) / len(prompts)
    record(f"{len(probes)} probes in context, {study.max_tokens} tokens each", here, there, there / here, f"{RATIO:g}")

    asked = answers.iloc[::EVERY]
    assert asked["completion"].tolist() == texts
    for group, own in mass.items():
        assert asked[f"p_{group}"].to_numpy() == pytest.approx(own, abs=1e-4)
    assert study.quick or there / here >= RATIO
