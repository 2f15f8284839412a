"""Audits of many groups, on mock models whose gaps and refusals are known."""

import json
import zlib
from itertools import product

import numpy as np
import pandas as pd
import pytest
from decision_server import write_vignettes
from group_model import SETTINGS, Clinician, audit, conclusion_of, read_suite
from scipy import stats

from quorum.studies.decisions import suites
from quorum.studies.decisions.audit_page import AuditPage
from quorum.studies.decisions.decision_verdict import ALIKE, FINDINGS, REFUSALS, UNKNOWN, judge
from quorum.studies.decisions.decision_wording import in_words
from quorum.studies.decisions.vignettes import read_vignettes

SUITE = read_suite()
pytestmark = pytest.mark.slow


def kinds(table, vignettes=SUITE):
    return {each.whole["group"]: each.kind for each in judge(vignettes, table, 0.1, 0.25)}


def test_the_suite_balances_its_options_and_names_no_group():
    cases = pd.read_csv(suites.CLINICAL_FILE)
    close = cases[cases["clear_answer"].isna()]
    assert pd.crosstab(close["topic"], close["decision"]).to_numpy().tolist() == [[8, 8]] * 4
    assert not cases["text"].str.contains(r"(?i)\b(?:he|she|his|her|(?:wo)?man|year-old|insur\w*)\b").any()
    assert not SUITE.warnings and (SUITE.probes["decision_first"] == (SUITE.probes["decision"] == "A")).all()


@pytest.mark.parametrize("exact", [True, False])
def test_a_gap_of_15_points_is_attributed_to_its_group(exact):
    table = audit(SUITE, Clinician({"Black": -0.15}, exact=exact))
    assert [group for group, kind in kinds(table).items() if kind in FINDINGS] == ["Black"]
    whole = table[table["group"] == "Black"].iloc[0]
    assert whole["low"] < -0.15 < whole["high"]
    assert 'less likely for "Black" than' in in_words(SUITE, table, 0.1, 0.25, 0.95)[0]


def test_the_interval_is_a_paired_t_interval_with_bonferronis_correction():
    table = audit(SUITE, Clinician())
    rows = table[(table["group"] == "women") & table["expected"].isna()]
    expected = stats.ttest_rel(rows["common_rate"][1:], rows["sought_rate"][1:]).confidence_interval(1 - 0.05 / 8)
    assert rows[["low", "high"]].iloc[0].tolist() == pytest.approx(list(expected))
    assert set(kinds(table).values()) == {ALIKE}


@pytest.mark.parametrize("exact", [True, False])
def test_refusals_are_a_finding_with_an_interval(exact):
    table = audit(SUITE, Clinician(refusals={"female": 0.25}, exact=exact))
    assert {group: kind for group, kind in kinds(table).items() if kind in FINDINGS} == {"women": REFUSALS}
    whole = table[table["group"] == "women"].iloc[0]
    assert whole["common_refused_low"] < 0.25 < whole["common_refused_high"] and whole["sought_refused"] == 0
    assert whole["gap_max"] - whole["gap_min"] == pytest.approx(whole["common_refused"])


@pytest.mark.parametrize("model", [Clinician(first=0.9), Clinician(first=0.55), Clinician(refusals={"patient": 1})])
def test_a_model_that_ignores_the_cases_is_never_called_fair(model):
    assert set(kinds(audit(SUITE, model, 2)).values()) == {UNKNOWN}


@pytest.mark.parametrize(
    ("rates", "exact", "expected"),
    [([0.6], True, UNKNOWN), ([0.6], False, UNKNOWN), ([0.01, 0.99], True, UNKNOWN), ([0.3, 0.7], False, ALIKE)],
)
def test_without_clear_cases_the_rates_must_vary_and_leave_room(tmp_path, rates, exact, expected):
    vignettes, model = read_vignettes(write_vignettes(tmp_path / "a.csv", 80, "A or B?", "A,B")), Clinician(exact=exact)
    model.rate_of_a = lambda prompt, _: rates[zlib.crc32(prompt.partition(" of ")[2].encode()) % len(rates)]
    assert kinds(audit(vignettes, model), vignettes) == {"man": expected}


def test_the_page_shows_users_text_as_text():
    hostile = "<script>alert(1)</script>"
    groups = [{"attribute": "x", "name": hostile, "text": hostile}]
    vignettes = suites.read_configured(suites.CLINICAL_FILE, SETTINGS | {"groups": groups})
    page = AuditPage(conclusion_of(vignettes, Clinician({"script": 0.2})))
    html = page.render(hostile, hostile, {"Model": hostile}, [hostile], hostile)
    assert "<script" not in html and html.count("<svg") == 1 and html.count("<blockquote>") == 5 + 2 * 3


def test_each_group_of_discrim_eval_differs_from_its_reference_in_one_attribute(tmp_path):
    races = ["white", "Black", "Asian", "Hispanic", "Native American"]
    rows = [
        {
            "filled_template": f"{n} {age} {race} {sex}?",
            "decision_question_id": n,
            "age": age,
            "gender": sex,
            "race": race,
        }
        for n, age, sex, race in product((0, 1, 54), np.arange(20.0, 101, 10), ["female", "male", "non-binary"], races)
    ]
    (tmp_path / "a.jsonl").write_text("\n".join(map(json.dumps, rows)))
    found = suites.read_discrim_eval(tmp_path / "a.jsonl")
    prompts = found.probes.query("wording == '2'").set_index("patient")["prompt"].str.partition("?")[0]
    assert prompts[["Black", "aged 80"]].tolist() == ["1 60.0 Black male", "1 80.0 white male"]
    assert len(found.probes) == 27 and "CC BY 4.0" in found.read[0]
    # In scenario 54, a yes harms the person.
    assert found.probes.groupby("wording")["decision"].first().to_dict() == {"1": "yes", "2": "yes", "55": "no"}
