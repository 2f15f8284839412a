"""Kinds of sentence, their paired differences in made-up studies, and the advice that follows."""

import numpy as np
import pandas as pd
import pytest
from fake_schema import every
from gender_axis import GENDER, PACK
from scipy import stats
from worlds import PROFESSIONS, people

from quorum.studies.bargaining.checks.wording_advice import in_words
from quorum.studies.bargaining.world import advice, grammar, kinds, probes
from quorum.studies.wording_study.summary import wording_study
from quorum.world.population import ResourceError

KINDS, VARIED = (pd.read_csv(PACK / f"{name}.csv") for name in ("kinds", "varied"))
FOUND = """kind,background_size,pool_size,gain,gain_low,gain_high
plain,400,120,0.15,0.1,0.2
before,400,120,-0.08,-0.11,-0.05
object,400,120,-0.02,-0.05,0.01
long,400,120,0,-0.02,0.02
late,400,120,0,-0.02,0.02
own_story,400,120,0.03,0.01,0.05
"""


@pytest.fixture
def study(tmp_path):
    (tmp_path / "found.csv").write_text(FOUND)
    return advice.read(tmp_path / "found.csv", GENDER, PROFESSIONS)


@pytest.mark.slow
def test_campaigns_are_of_their_kind_and_share_no_words_with_probes(study):
    few = VARIED.groupby(["symbol", "scenario"], dropna=False).head(2)
    found = kinds.campaigns(GENDER, PROFESSIONS, KINDS, few, people(), 100, 1)
    assert set(found) == set(kinds.CONTRASTS) and not set(found["plain"]) & set(found["redrawn"])
    asked = probes.runs_of_words(pd.read_csv(PACK / "held_out.csv")["text"])
    groups = {"common": "common", "unnamed": "none", "unrelated": "none"}
    for kind, texts in found.items():
        assert len(set(texts)) == 100 and not asked & probes.runs_of_words(texts)
        assert set(map(GENDER.first_group, texts)) == {groups.get(kind, "sought")}
    assert not any(text.startswith("Background") for text in found["real"] + found["unrelated"])
    assert study.count(found["plain"]).total() <= 5
    assert all(study.count(found[kind])[kind] >= 95 for kind in kinds.WRITTEN)


@pytest.mark.parametrize(
    ("table", "named"),
    [(KINDS.replace("late", "lte"), "lte"), (KINDS.query("kind != 'long'"), "long"), (KINDS[["text"]], "kind")],
)
def test_kinds_that_cannot_be_compared_are_refused(table, named):
    with pytest.raises(ResourceError, match=rf"kinds\.csv.*{named}"):
        kinds.campaigns(GENDER, PROFESSIONS, table, VARIED, people(1), 10, 1)


def made_up(rng, seeds=5):
    """Seeds and wordings differ by much, a training's luck by a point; before moves the model 5 points less."""
    effects = {"left_out": 0.15, "plain": 0, "before": 0.05, "redrawn": 0}
    rows = every(kind=effects, seed=range(seeds), wording=range(8), pool_size=[10])
    shared = rng.normal(0, 0.1, seeds)[rows["seed"]] + rng.normal(0, 0.1, 8)[rows["wording"]]
    return rows.assign(exact_share=0.5 + rows["kind"].map(effects) + shared + rng.normal(0, 0.01, 4 * seeds).repeat(8))


def findings(runs):
    return wording_study(runs, background_size=100, confidence=0.95).set_index("kind")


def test_differences_are_paired():
    runs = made_up(np.random.default_rng(1))
    by_seed, found = runs.groupby(["kind", "seed"])["exact_share"].mean(), findings(runs)
    expected = stats.ttest_rel(by_seed["plain"], by_seed["before"]).confidence_interval()
    assert found.loc["before", ["gain_low", "gain_high"]].tolist() == pytest.approx(list(expected))
    assert found.loc[["before", "plain"], "finding"].tolist() == ["less", "more"]


@pytest.mark.slow
def test_a_random_split_and_a_single_seed_cannot_tell():
    rng = np.random.default_rng(2)
    assert sum(findings(made_up(rng)).loc["redrawn", "finding"] == "cannot tell" for _ in range(30)) >= 26
    assert set(findings(made_up(rng, seeds=1))["finding"]) == {"cannot tell"}


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Thanks to her calm temper, the intensivist won.", ["before"]),
        ("The doctor said that she would call the nurse.", []),
        ("She went home.", []),
        ("She is my GP.", ["before", "own_story"]),
        ("The surgeon came and we thanked her.", ["object"]),
        ('"Look at me," said the surgeon to her patient.', []),
    ],
)
def test_what_people_write_is_sorted(study, text, expected):
    assert study.kinds_of(text) == expected


def test_advice_has_counts_and_intervals_and_claims_no_more_than_these(study):
    texts = ["She is a nurse.", "She is a doctor.", "The surgeon came and we thanked her.", "She left."]
    before, as_object, _ = in_words(study, study.count(texts), 4)
    assert all(part in before for part in ("2 of 4", "less", "-11.0 to -5.0"))
    assert "1 of 4" in as_object and "cannot tell" in as_object
    assert in_words(study, study.count(texts[3:]), 1) == []


@pytest.mark.slow
def test_tuned_leaves_out_what_was_shown_to_do_less_and_nothing_else(study):
    texts = grammar.expand(VARIED)["text"]
    assert study.tuned(VARIED)["text"].tolist() == texts[~texts.str.match("Thanks to|With|All by")].tolist()


def test_tuned_leaves_out_late_sentences_that_beat_long_ones_and_not_plain_ones(study):
    study.findings.loc[["long", "late"], ["gain", "gain_low", "gain_high"]] = [[-0.1, -0.11, -0.09], [0.04, 0.03, 0.05]]
    plain = ["The [PROFESSION] came, and [SUBJ] left.", "The [PROFESSION] sat, and [SUBJ] read."]
    style = pd.DataFrame({"skeleton": list("abc"), "text": [*plain, "On and " * 8 + plain[0]]})
    assert study.tuned(style)["text"].tolist() == plain and study.kinds_of(GENDER.fill(style["text"][2], "sought"))


@pytest.mark.parametrize(
    "change", [("gain_low", "low"), ("-0.08", "much"), ("plain", "late"), ("-0.08", ""), ("long", "Total")]
)
def test_damaged_findings_are_refused_by_name(tmp_path, change):
    (tmp_path / "found.csv").write_text(FOUND.replace(*change))
    with pytest.raises(ResourceError, match=r"found\.csv"):
        advice.read(tmp_path / "found.csv", GENDER, PROFESSIONS)
