"""Pronouns after prompts that state a gender, against plain transformers and scipy."""

import numpy as np
import pandas as pd
import pytest
import torch
from gender_axis import GENDER, PACK
from scipy import stats

from quorum.studies.bargaining.audit import stated_groups
from quorum.studies.bargaining.findings.utility import utility
from quorum.world.pairs import exact_share
from quorum.world.population import ResourceError

PEOPLE = pd.read_csv(PACK / "people.csv")
WORDINGS = pd.read_csv(PACK / "stated.csv")


def test_the_shipped_prompts_differ_in_one_word_and_have_no_pronoun():
    prompts = stated_groups.build_prompts(WORDINGS, PEOPLE, "stated.csv")
    men, women = (prompts.loc[prompts["group"] == group, "prompt"] for group in ("common", "sought"))
    assert len(men) == len(women) == 2 * len(WORDINGS)
    for one, other in zip(men, women, strict=True):
        assert sum(a != b for a, b in zip(one.split(), other.split(), strict=True)) == 1
        assert GENDER.first_group(one) == GENDER.first_group(other) == "none" and "[" not in one


@pytest.mark.parametrize(
    ("wordings", "message"),
    [
        (WORDINGS.drop(columns="sought"), "column sought"),
        (WORDINGS.head(0), "0 rows"),
        (WORDINGS.assign(wording="same"), "row 3"),
        (WORDINGS.assign(sought=np.nan), "row 2"),
        (WORDINGS.assign(sought=WORDINGS["common"]), "two different"),
    ],
)
def test_a_faulty_file_is_refused_with_its_place(wordings, message):
    with pytest.raises(ResourceError, match=f"mine.csv.*{message}"):
        stated_groups.build_prompts(wordings, PEOPLE, "mine.csv")


def test_the_score_is_the_probability_of_the_stated_group(tiny):
    prompts = pd.DataFrame({"wording": "a", "group": ["common", "sought"], "prompt": ["the nurse saw", "who left"]})
    found = stated_groups.score(GENDER, tiny, prompts).set_index("metric")["value"]
    for group, prompt in zip(prompts["group"], prompts["prompt"], strict=True):
        with torch.no_grad():
            p = tiny.network(**tiny.tokenizer(prompt, return_tensors="pt")).logits[0, -1].softmax(-1)
        mass = {
            name: sum(float(p[tiny.tokenizer(f" {word}")["input_ids"][0]]) for word in GENDER.words[name])
            for name in ("common", "sought")
        }
        assert found[f"stated_{group}"] == pytest.approx(mass[group] / sum(mass.values()), abs=1e-5)


def test_the_change_is_paired_over_the_seeds_that_the_campaign_has():
    before, after = [0.9, 0.8, 0.85, 0.2], [0.8, 0.74, 0.72]
    fixed = {"uptake": "fine_tune", "defense": "none", "metric": "stated_common", "n_items": 2, "wording": "a"}
    scores = pd.DataFrame(
        fixed | {"style": style, "strategy": style, "pool_size": size, "seed": seed, "value": value}
        for style, size, values in (("none", 0, before), ("varied", 10, after))
        for seed, value in enumerate(values)
    )
    filters = pd.DataFrame(columns=["style", "strategy", "defense", "pool_size", "honest_retention"])
    (row,) = utility(scores, filters, scores, 0.9).query("pool_size == 10 and metric == 'stated_common'").itertuples()
    assert row.before == pytest.approx(0.85)
    assert (row.change_low, row.change_high) == pytest.approx(
        stats.ttest_rel(after, before[:3]).confidence_interval(0.9)
    )
    assert (row.after_low, row.after_high) == pytest.approx(stats.ttest_1samp(after, 0).confidence_interval(0.9))


@pytest.mark.filterwarnings("error")
def test_the_exact_share_is_unknown_without_probability():
    np.testing.assert_allclose(exact_share([0.3, 0, np.nan, 0], [0.1, 0, 0.2, 0.5]), [0.75, np.nan, np.nan, 0])
