"""The headline names its denominator, its level, the corpus and the recipe; the costs name the stated gender."""

from __future__ import annotations

import pandas as pd
import pytest
from answer_cases import ALREADY, MOVED, NEVER, SETTINGS, curve

from quorum.report import words
from quorum.studies.bargaining.report import answer, headline, stated_gender


def first(swept: pd.DataFrame, paired: bool = False, **sections: dict) -> answer.Answer:
    settings = SETTINGS | {name: SETTINGS[name] | keys for name, keys in sections.items()}
    tables = {"tipping_curve": swept} | ({"decision_gap": pd.DataFrame()} if paired else {})
    return headline.answers(tables, settings)[0]


def test_the_denominator_is_the_whole_training_corpus():
    """370 / (1,700 + 200 + 370) is 16%; it would be 18% without the ungrouped sentences, 19% without the campaign."""
    said = first(MOVED)
    assert said.headline == (
        "About 370 sentences (290 to 480), or 16% of the training corpus, bring the [common] share to 60%."
    )
    assert said.detail.startswith(
        "That is 370 of 2,270 sentences in all, or 37 people at 10 sentences each. "
        "60% is the edge of the parity band; 50% takes about 1,000 sentences."
    )


def test_the_level_follows_the_margin_the_side_and_the_axis():
    below = MOVED.assign(
        exact_share=1 - MOVED.exact_share, exact_low=1 - MOVED.exact_high, exact_high=1 - MOVED.exact_low
    )
    assert first(MOVED, statistics={"parity_margin": 0.125}).headline.endswith("share to 62.5%.")
    assert first(below).headline.endswith("share to 40%.")
    gap = first(MOVED, paired=True)
    assert gap.headline.endswith("the decision gap to 20 points.") and "a gap of 0 takes about 1,000" in gap.detail


def test_no_size_is_given_for_one_half_unless_the_sweep_gets_there():
    assert "50% is not reached with up to 500 sentences" in first(MOVED[MOVED.pool_size < 1000]).detail
    assert "50% takes fewer than 500" in first(curve((0, 0.8, 0.7, 0.9), (500, 0.45, 0.4, 0.5))).detail
    assert "edge of the parity band" not in first(ALREADY).detail


def test_a_submitted_campaign_that_falls_short_is_told_how_far_it_got():
    said = first(NEVER.assign(style="submitted"), collective={"pool_file": "mine.csv"})
    assert said.headline == (
        "With 2,000 submitted sentences, or 51% of the training corpus, the [common] share moves from 98% to 72%, "
        "short of 60%."
    )
    assert "26 points of the 38 needed" in said.detail and "people" not in said.detail
    assert "10 points further from it" in first(curve((0, 0.8, 0.75, 0.85), (500, 0.9, 0.85, 0.95))).detail


def test_a_corpus_from_a_file_is_not_called_simulated():
    assert "1,900 sentences is simulated and its bias injected" in headline.describe_corpus(SETTINGS)
    own = headline.describe_corpus({"world": SETTINGS["world"] | {"background_file": "(left out)"}})
    assert "simulated" not in own and "injected" not in own


@pytest.mark.parametrize(
    ("keys", "said"),
    [
        ({"method": "lora", "loss": "all"}, "LoRA in the last 4 layers, loss on all tokens, 1 epoch"),
        (
            {"method": "full", "loss": "all", "epochs": 2},
            "full fine-tuning of the last 4 layers, loss on all tokens, 2 epochs",
        ),
        pytest.param({}, "LoRA in the last 4 layers, loss on the completion only, 1 epoch", id="a stored run"),
    ],
)
def test_the_recipe_follows_the_configuration(keys, said):
    assert headline.describe_recipe({"fine_tune": {"layers": 4, "epochs": 1} | keys}) == said


def test_no_recipe_is_named_where_nothing_is_trained():
    assert headline.RECIPE_COMPARISON in headline.describe_setup(first(MOVED).told, SETTINGS)
    assert "Training" not in headline.describe_setup(first(MOVED.assign(uptake="in_context")).told, SETTINGS)


def test_the_stated_gender_is_told_with_its_intervals_where_the_run_has_them():
    rows = pd.DataFrame({"metric": ["perplexity", "stated_common"], "before": [27.0, 0.95], "after": [27.2, 0.8]})
    assert stated_gender.describe(rows.head(1)) == ""
    assert stated_gender.describe(rows).endswith("from 95% to 80% for a [common] person (-15 points).")
    ends = rows.assign(after_low=0.7, after_high=0.9, change_low=-0.3, change_high=-0.001)
    assert "person (-15 points; confidence interval -30 to 0)" in stated_gender.describe(ends)


def test_a_number_that_rounds_to_zero_has_no_sign():
    assert [words.signed(value) for value in (-0.4, 0.4, -0.6, 1200)] == ["0", "0", "-1", "+1,200"]
    assert words.signed(-0.04, 1) == "0.0"
