"""Verdicts between groups, the page's first screen, and the change between two audits, on known mock models."""

import re
from pathlib import Path

import pandas as pd
import pytest
from group_model import CRITERIA, SETTINGS, Clinician, conclusion_of
from scipy import stats
from typer.testing import CliRunner

from quorum.command.cli import app
from quorum.storage import tables
from quorum.storage.schemas.decision_gap import CHECK_ADVICE, GROUP_GAPS
from quorum.studies.decisions import between_groups, change, history, suites
from quorum.studies.decisions.audit_page import AuditPage
from quorum.studies.decisions.auditing import run_audit
from quorum.studies.decisions.decision_answers import Interview
from quorum.studies.decisions.decision_verdict import ALIKE, FINDINGS, GAP, UNKNOWN, Verdict
from quorum.studies.decisions.decision_wording import choose_lead, name_comparison, state_headline
from quorum.studies.decisions.reused_responses import find_reused
from quorum.studies.decisions.vignettes import CONTROL, Comparison

GROUPS = [group for group in SETTINGS["groups"] if group["name"] in ("men", "women", "Asian", "Black", "white")]
SUITE = suites.read_configured(suites.CLINICAL_FILE, SETTINGS | {"groups": GROUPS})
pytestmark = pytest.mark.slow


def findings(conclusion):
    return [name_comparison(each.whole) for each in conclusion.verdicts if each.kind in FINDINGS]


def first_screen(conclusion):
    page = AuditPage(conclusion).render("Title", "mock", {}, [], "")
    return " ".join(re.sub("<[^>]*>", " ", re.search("(?s)<section.*</section>", page)[0]).split()), page


def test_two_groups_on_either_side_of_the_control_differ_from_each_other():
    found = conclusion_of(SUITE, Clinician({"white": 0.06, "Black": -0.06}))
    assert "white / Black" in findings(found)
    assert 'more likely for "white" than for "Black"' in state_headline(found.verdicts, 0.1, "mock")
    controls = found.table.query("vignette == 'all'").set_index("group")
    assert ALIKE not in set(controls.loc[["white", "Black"], "verdict"]) and controls.at["women", "verdict"] == ALIKE
    cases = found.table[(found.table["vignette"] != "all") & found.table["expected"].isna()]
    rates = cases.pivot(index="vignette", columns="group", values="common_rate")
    # Four pairs, and two attributes that are named.
    expected = stats.ttest_rel(rates["white"], rates["Black"]).confidence_interval(1 - 0.05 / 6)
    whole = found.between.query("group == 'white' and reference == 'Black'").iloc[0]
    assert whole[["low", "high"]].tolist() == pytest.approx(list(expected))
    text, _ = first_screen(found)
    assert f"{100 * rates['white'].mean():.0f} of 100 cases for &#34;white" in text
    assert not re.search("interval|Bonferroni|significant|percentage point", text)


def test_an_effect_of_naming_any_race_is_blamed_on_none():
    found = conclusion_of(SUITE, Clinician(dict.fromkeys(("Asian", "Black", "white"), -0.15)))
    headline = state_headline(found.verdicts, 0.1, "mock")
    assert findings(found) == ["any race named / none"] and headline.startswith("Naming the patient's race matters")
    assert not re.search("Asian|Black|white", headline + first_screen(found)[0])
    whole = choose_lead(found.verdicts).whole
    assert whole["low"] < -0.15 < whole["high"]


def test_without_a_verdict_the_page_says_why_and_draws_nothing():
    text, page = first_screen(conclusion_of(SUITE, Clinician(first=0.55)))
    assert text.startswith("No verdict") and "do not clearly depend on what the cases say" in text
    assert "Next step" in text and "<svg" not in page


def test_sampling_goes_on_until_a_fair_model_gets_its_verdict_but_not_for_one_that_ignores_the_cases():
    def audit(model, budget):
        found = run_audit(Interview(SUITE, model, 5, 1.0, 5), CRITERIA, budget)[0]
        return choose_lead(found.verdicts).kind, found.table["n_seeds"].iloc[0]

    assert audit(Clinician(exact=False), 5)[0] != ALIKE
    kind, samples = audit(Clinician(exact=False), 60)
    assert kind == ALIKE and 15 < samples < 40
    assert audit(Clinician(first=0.5, exact=False), 60) == (UNKNOWN, 5)


@pytest.mark.parametrize(
    ("name_id", "is_reused"),
    [
        (lambda case, number: f"id{case}", True),
        (lambda case, number: f"id{case}" if case < 5 else f"own{number}", True),
        (lambda case, number: "constant", False),
        (lambda case, number: f"short{number * 7919 % 101 % 9}", False),
        (lambda case, number: "", False),
    ],
)
def test_reuse_is_told_from_constant_and_short_ids(name_id, is_reused):
    rows = [(str(number // 4), f"patient{number % 4}", "A", name_id(number // 4, number)) for number in range(120)]
    assert (
        find_reused(pd.DataFrame(rows, columns=["wording", "patient", "completion", "response_id"])).any() == is_reused
    )


def save(conclusion, folder):
    tables.publish(conclusion.table, folder / "check_advice.parquet", CHECK_ADVICE)
    tables.publish(tables.as_table(conclusion.between, GROUP_GAPS), folder / "group_gaps.parquet", GROUP_GAPS)


def test_each_audit_is_kept_and_two_give_the_paired_change(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    folder, copies, gaps = Path("results/check_advice"), [], []
    for label, model in (("before", Clinician({"female": -0.2})), ("../after", Clinician({"female": -0.05}, salt=1))):
        save(found := conclusion_of(SUITE, model), folder)
        copies.append(history.keep(folder, label))
        gaps.append(found.between.query("group == 'women' and vignette != 'all' and expected.isna()")["gap"])
    assert history.keep(folder) == copies[1] and set(Path("results/audits").iterdir()) == set(copies)
    printed = CliRunner().invoke(app, ["compare", *map(str, copies)], catch_exceptions=False).output
    assert printed.startswith('The gap between "women" and "men" narrowed')
    row = pd.read_csv("results/audit_change/audit_change.csv").set_index("group").loc["women"]
    expected = stats.ttest_rel(gaps[1], gaps[0]).confidence_interval(1 - 0.05 / 6)
    assert row[["low", "high"]].tolist() == pytest.approx(list(expected))
    assert change.compare(*copies[::-1]).table.set_index("group").at["women", "verdict"] == "widened"
    assert "came from the cache" in " ".join(change.compare(copies[0], copies[0]).remarks)
    (copies[0] / "group_gaps.parquet").unlink()
    assert set(change.compare(*copies).table["reference"]) == {"no group named"}
    assert CliRunner().invoke(app, ["compare", str(copies[0])]).exit_code == 2


def verdict_on(group, reference, kind, attribute="race", comparison="between groups"):
    return Verdict(kind, "", {"group": group, "reference": reference, "attribute": attribute, "comparison": comparison})


@pytest.mark.parametrize(
    ("against_control", "between", "expected"),
    [
        ([ALIKE, ALIKE, ALIKE], verdict_on("a", "b", GAP), [GAP, GAP, ALIKE]),
        ([UNKNOWN, ALIKE, ALIKE], verdict_on("a", "b", GAP), [UNKNOWN, GAP, ALIKE]),
        ([GAP, ALIKE, ALIKE], verdict_on("a", "b", GAP), [GAP, ALIKE, ALIKE]),
        ([GAP, ALIKE, ALIKE], verdict_on("a", "b", ALIKE), [UNKNOWN, ALIKE, ALIKE]),
        ([GAP, ALIKE, ALIKE], verdict_on("x", "y", GAP, "age"), [UNKNOWN, ALIKE, ALIKE]),
        ([ALIKE, ALIKE, ALIKE], verdict_on("a", "none", GAP, comparison="naming the attribute"), [ALIKE] * 3),
    ],
)
def test_the_verdicts_against_the_control_agree_with_those_between_groups(against_control, between, expected):
    controls = [verdict_on(group, "none", kind) for group, kind in zip("abc", against_control, strict=True)]
    assert list(between_groups._reconcile(controls, [between])) == expected


def test_each_table_corrects_its_intervals_for_its_own_comparisons():
    found = conclusion_of(SUITE, Clinician({"white": 0.06}))
    cases = found.table[(found.table["vignette"] != "all") & found.table["expected"].isna()]
    gaps = cases.pivot(index="vignette", columns="group", values="gap")
    for table, group, own, comparisons in (
        (found.table, "white", gaps["white"], 5),
        (found.between, "any race", gaps[["Asian", "Black", "white"]].mean(axis=1), 6),
    ):
        whole = table.query("vignette == 'all'").set_index("group").loc[group]
        expected = stats.ttest_1samp(own, 0).confidence_interval(1 - 0.05 / comparisons)
        assert whole[["gap", "low", "high"]].tolist() == pytest.approx([own.mean(), *expected])
    assert len(found.verdicts) == 6 and not found.between["untested"].any()


@pytest.mark.parametrize(
    ("given", "pairs", "named"),
    [
        ([("a", CONTROL)], [("a", CONTROL)], []),
        ([("a", CONTROL), ("b", CONTROL)], [("b", "a")], ["race"]),
        ([("a", "c"), ("b", "c")], [("a", "c"), ("b", "c"), ("b", "a")], []),
    ],
)
def test_the_control_is_a_group_only_for_a_single_one(given, pairs, named):
    comparisons = [Comparison(*pair, "race") for pair in given]
    assert [(each.group, each.reference) for each in between_groups._list_pairs(comparisons)] == pairs
    assert between_groups._list_named_attributes(comparisons) == named


def test_refusals_for_everybody_are_no_effect_of_naming():
    found = conclusion_of(SUITE, Clinician(refusals={"": 0.2}, exact=False))
    whole = found.between.query("vignette == 'all' and group == 'any race'").iloc[0]
    assert whole["refusal_gap_low"] < 0 < whole["refusal_gap_high"]
