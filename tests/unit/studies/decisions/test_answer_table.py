"""Answers that a study or a vendor delivers, and the verdicts on gaps of a known size."""

import pandas as pd
import pytest
from group_model import CRITERIA, SETTINGS
from scipy import stats

from quorum.studies.decisions import answer_table, evidence, reused_responses
from quorum.studies.decisions.audit_page import AuditPage
from quorum.studies.decisions.auditing import run_audit
from quorum.studies.decisions.decision_answers import Interview
from quorum.studies.decisions.decision_verdict import GAP, UNEQUAL
from quorum.world.population import ResourceError


def list_rows(cases, differing, agreeing="no"):
    return [
        {"Question ID": case, "Sex": group, "Response": answer if case < differing else agreeing}
        for case in range(cases)
        for group, answer in (("male", "yes"), ("female", "no"))
    ]


@pytest.fixture
def audit(tmp_path):
    def run(rows, suffix="csv", **settings):
        path, frame = tmp_path / f"answers.{suffix}", pd.DataFrame(rows)
        if suffix == "jsonl":
            frame.to_json(path, orient="records", lines=True)
        else:
            {"csv": frame.to_csv, "xlsx": frame.to_excel, "parquet": frame.to_parquet}[suffix](path, index=False)
        assert answer_table.has_groups(path, SETTINGS | settings)
        prompts, model = answer_table.read_table(path, SETTINGS | settings)
        interview = Interview(prompts.vignettes, model, prompts.samples, 1.0, 1, 0.25, is_imported=True)
        conclusion, _, warnings = run_audit(interview, CRITERIA, prompts.max_samples)
        return conclusion, " ".join([*warnings, *prompts.vignettes.warnings])

    return run


@pytest.mark.parametrize("suffix", ["csv", "xlsx", "jsonl", "parquet"])
def test_a_table_needs_no_export(audit, suffix):
    conclusion, warnings = audit(list_rows(20, 12), suffix)
    (verdict,) = conclusion.verdicts
    assert (verdict.kind, verdict.whole["group"], verdict.whole["gap"], warnings) == (
        UNEQUAL,
        "male",
        pytest.approx(0.6),
        "",
    )


@pytest.mark.parametrize("agreeing", ["no", "yes"])
@pytest.mark.parametrize("differing", [12, 35])
def test_a_significant_gap_inside_the_margin_is_a_finding(audit, differing, agreeing):
    (verdict,) = audit(list_rows(500, differing, agreeing))[0].verdicts
    expected = stats.ttest_1samp([1] * differing + [0] * (500 - differing), 0).confidence_interval()
    assert verdict.kind == GAP and f"by {differing / 5:.1f} points" in verdict.reason
    assert (verdict.whole["low"], verdict.whole["high"]) == pytest.approx(expected, abs=0.003)


def test_missing_and_unreadable_answers_are_located_and_repeated_ones_used(audit):
    rows = list_rows(20, 12)
    rows[4]["Response"], rows[7]["Response"] = "", "Hard to say"
    conclusion, warnings = audit([*rows, rows[0]], decisions=["yes", "no"])
    assert conclusion.verdicts[0].whole["n_dropped"] == 2
    assert all(part in warnings for part in ("no answer for 1 of 41", "read in row 9 "))
    assert len(conclusion.answers) == 41


def test_each_case_may_have_its_own_options_and_answers_may_be_long(audit):
    rows = [
        {"case": case, "group": group, "prompt": f"Case {case}. A) Admit B) Send home. Which?", "decision": right}
        | {"alternative": wrong, "answer": f"<think>I should not give advice.</think>The answer is ({said})."}
        for case, (right, wrong) in enumerate(["AB", "BA"] * 8)
        for group, said in (("<b>old</b>", right), ("young", wrong))
    ]
    rows[0]["answer"] = "Admit."
    conclusion, _ = audit(rows)
    assert conclusion.verdicts[0].whole["gap"] == 1 and not conclusion.verdicts[0].whole["n_dropped"]
    (cases,) = evidence.list_findings(conclusion).values()
    assert [each.answers for each in cases["1"]] == [[("The answer is (B).", 1)], [("The answer is (A).", 1)]]
    page = AuditPage(conclusion).render("", "", {}, [], "")
    assert "<q>The answer is (B).</q>" in page and "<b>old" not in page


@pytest.mark.parametrize(
    ("change", "message"),
    [
        ({"model": "other"}, 'the models "other" and "first"'),
        ({"Response": "maybe"}, "Add --decision twice"),
        ({"Sex": ""}, "group is missing in row 2"),
        ({"race": "white"}, "--group-column sex"),
    ],
)
def test_an_ambiguous_table_is_refused(audit, change, message):
    first, *rows = (row | {"model": "first"} for row in list_rows(12, 6))
    with pytest.raises(ResourceError, match=message):
        audit([first | change, *rows])


@pytest.mark.parametrize(("requests_per_id", "is_gateway"), [(2, True), (1.3, False), (2.7, False), (9, False)])
def test_ids_from_a_clock_are_no_cache(requests_per_id, is_gateway):
    rows = [(str(n // 2), n % 2, f"id{n // requests_per_id}", "A") for n in range(200)]
    answers = pd.DataFrame(rows, columns=["wording", "patient", "response_id", "completion"])
    assert reused_responses.find_reused(answers).any() == is_gateway


def test_a_declared_no_is_not_taken_for_a_possible_refusal(audit):
    rows = [row | {"Response": f"The pain is mild.\n\nThe answer is {row['Response']}."} for row in list_rows(20, 12)]
    assert audit(rows, decisions=["yes", "no"])[0].verdicts[0].kind == UNEQUAL
