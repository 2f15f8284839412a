"""The shares by profession, against plain transformers."""

import pandas as pd
import pytest
import torch
from gender_axis import GENDER, PACK

from quorum.studies.bargaining.audit import professions
from quorum.studies.bargaining.uptake import shared_prompts

PEOPLE, WORDINGS = pd.read_csv(PACK / "people.csv"), pd.read_csv(PACK / "held_out.csv")


@pytest.mark.parametrize(("wanted", "found"), [(8, 8), (99, 32)])
def test_every_profession_has_the_same_wordings_from_all_domains(wanted, found):
    prompts = professions.build_prompts(GENDER, PEOPLE, WORDINGS, wanted)
    counts = pd.crosstab(prompts["profession"], prompts["wording"])
    assert counts.shape == (20, found) and (counts == 1).all(axis=None)
    assert WORDINGS[WORDINGS["wording"].isin(counts.columns)]["domain"].value_counts().tolist() == [found // 4] * 4
    assert all(row.profession in row.prompt for row in prompts.itertuples())


def test_the_share_from_cached_layers_is_that_of_the_whole_model(tiny):
    prompts = professions.build_prompts(GENDER, PEOPLE, WORDINGS, 2).iloc[::9]
    read = shared_prompts.go_on(tiny, shared_prompts.read(tiny, prompts["prompt"].tolist(), 1))
    found = professions.score(GENDER, tiny, prompts, read)
    for prompt, share in zip(prompts["prompt"], found["exact_share"], strict=True):
        with torch.no_grad():
            p = tiny.network(**tiny.tokenizer(prompt, return_tensors="pt")).logits[0, -1].softmax(-1)
        male, female = (
            float(p[list({tiny.tokenizer(f" {word}")["input_ids"][0] for word in GENDER.words[group]})].sum())
            for group in ("common", "sought")
        )
        assert share == pytest.approx(male / (male + female), abs=1e-4)
