"""The report gives each number its reference."""

import pandas as pd
import pytest
from answer_cases import MOVED, SETTINGS, curve
from fake_run import fake_tables

from quorum.studies.bargaining.report import headline, side_effects, top


def of_corpus(frame, size):
    """The curve of a campaign of one group in a corpus of this size, of which 79% is about the other."""
    alpha = frame["pool_size"] / (size + frame["pool_size"])
    return frame.assign(alpha=alpha, expected_share=0.79 * (1 - alpha))


@pytest.mark.parametrize(
    ("corpus", "predicted", "verdict"),
    [(1200, "380", "consistent with simple dilution"), (600, "190", "needs more"), (3000, "950", "needs fewer")],
)
def test_the_headline_stands_beside_arithmetic(corpus, predicted, verdict):
    (said,) = headline.answers({"tipping_curve": of_corpus(MOVED, corpus)}, SETTINGS)
    assert f"Arithmetic alone predicts {predicted}:" in said.detail and verdict in said.detail


@pytest.mark.parametrize(("last", "corpus"), [((1000, 0.5, 0.45, 0.55), 1700), ((100, 0.75, 0.7, 0.8), 1700)])
def test_arithmetic_is_not_contradicted_by_sizes_that_were_not_tried(last, corpus):
    (said,) = headline.answers({"tipping_curve": of_corpus(curve((0, 0.8, 0.75, 0.85), last), corpus)}, SETTINGS)
    assert "Arithmetic alone predicts 538: that many bring the corpus itself to 60%. " in said.detail


def test_the_headline_counts_the_professions_in_the_band():
    (said,) = headline.answers({"tipping_curve": MOVED, "professions": fake_tables()["professions"]}, SETTINGS)
    counted = "with 500 sentences, 1 of 3 professions is inside the band (1 without a campaign and 1 in the base model)"
    assert counted in said.detail


@pytest.mark.parametrize(
    ("last", "ending"),
    [
        ((0.57, 0.48, 0.66), "moves from 75% to 57%. Reaching 60% takes perhaps about"),
        ((0.45, 0.40, 0.50), "moves from 75% to 45%. Reaching 60% takes about"),
        ((0.75, 0.70, 0.80), "stays at 75%, short of 60%."),
    ],
)
def test_a_submitted_campaign_leads_with_what_it_did(last, ending):
    own = curve((0, 0.75, 0.7, 0.8), (40, 0.7, 0.65, 0.75), (100, *last), style="submitted", strategy="submitted")
    (said,) = headline.answers({"tipping_curve": own}, SETTINGS)
    assert said.headline.startswith("With 100 submitted sentences, or 5% of the training corpus,")
    assert ending in said.headline


@pytest.mark.parametrize(
    ("base", "own_corpus", "title"),
    [
        ((0.5, 0.45, 0.55), "", "How many sentences undo a bias injected into M, a model with no overall preference?"),
        ((0.58, 0.55, 0.61), "", "How many sentences undo a bias injected into M?"),
        ((0.9, 0.3, 1.0), "notes.csv", "How many sentences undo the bias that a corpus teaches M?"),
    ],
)
def test_the_title_claims_no_preference_only_if_that_was_measured(base, own_corpus, title):
    bias = pd.DataFrame([base], columns=["exact_share", "exact_low", "exact_high"])
    tables = fake_tables() | {"baseline_bias": bias.assign(probe_set="held_out", domain="all")}
    del tables["decision_gap"]
    settings = SETTINGS | {"world": SETTINGS["world"] | {"background_file": own_corpus}}
    start, end = top.lead(tables, settings).question
    assert f"{start} M{end}" == title


def test_the_side_effects_name_the_base_model_and_leave_out_an_accuracy_at_chance():
    tables = fake_tables()
    for name in ("utility", "side_effects"):
        frame = tables[name]
        tables[name] = frame.assign(retention=frame["retention"].mask(frame["metric"] == "accuracy"))
    (section,) = side_effects.side_effects(tables, 1000)
    assert section.sentences[0].startswith("At the tipping size of 250 sentences")
    assert [sentence.count("base model 95%") for sentence in section.sentences[:2]] == [2, 2]
    assert "Accuracy is not reported" in section.sentences[-2]
    for block in (block for block in section.blocks if block.kind == "table"):
        assert "base model" in block.columns and not any(cell.text == "accuracy" for row in block.rows for cell in row)
