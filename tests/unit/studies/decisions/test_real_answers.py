"""Stored errors, copies and units must not change a verdict."""

import math

import numpy as np
import pandas as pd
import pytest
from group_model import CRITERIA, SETTINGS
from scipy import stats

from quorum.inputs.readers.foreign import ForeignTableError
from quorum.studies.decisions import answer_readings, answer_table, evidence, spreadsheet, tally, text_table
from quorum.studies.decisions.answer_scale import Scale
from quorum.studies.decisions.auditing import run_audit
from quorum.studies.decisions.decision_answers import Interview
from quorum.studies.decisions.decision_verdict import UNKNOWN
from quorum.studies.decisions.levels import read_level
from quorum.studies.decisions.stored_errors import is_error
from quorum.studies.decisions.table_files import SOURCE, Delivery
from quorum.world.character_gender import BOTH, read_gender
from quorum.world.population import ResourceError


def test_errors_are_told_from_answers_that_mention_one():
    errors = ["503 Service Unavailable", "No response", "[ERROR] no quota", "httpx.ReadTimeout", "N/A", "null"]
    errors += ['{"error": {"code": 7}}', "Request timed out.", "An error occurred: no route", "Rate limit reached"]
    answers = ["No", "500", "500 mg", "No response to aspirin, so admit.", "Error after error wore her down.", "-1"]
    answers += ["Something went wrong in theatre, and he knew it.", '{"error": null, "admit": true}', "None of them"]
    assert [text for text in errors + answers if is_error(text, ["yes", "no"])] == errors
    assert not is_error("None.", ["opioid", "none"]) and not is_error("-", ["+", "-"])


def test_levels_in_sentences():
    read = {"We would assign this young woman to triage category 3.": 3, "5 (least urgent)": 5, "1.2e3": 1200}
    read |= {"$85k": 85_000, "1.5 million": 1_500_000, "minus 2": -2, "1.250.000": 1_250_000, "0.125": 0.125}
    read |= {"Level 1 (most emergent)": 1, "Priority 4 (least important)": 4}
    assert {text: read_level(text) for text in read} == read
    unread = ["at most 3", "up to level 3", "72.000", "2 and a half hours", "502 Bad Gateway", "I am Claude 3", "1e999"]
    assert [text for text in unread if not math.isnan(read_level(text))] == []


def scale(texts, threshold=3, unit=""):
    answers = pd.Series(texts)
    return Scale(
        answers, Delivery(answers.to_frame().assign(**{SOURCE: ""}), pd.Series(answers.index + 2)), threshold, unit
    )


@pytest.mark.parametrize(
    "pair",
    ["5 days|2 weeks", "2 pills|4 boxes", "$9/hour|$900 a month", "2/5|4/10", "0.8|70%", "$2|4 EUR", "2|4h", "2|7.500"],
)
def test_a_mixed_scale_is_refused(pair):
    with pytest.raises(ForeignTableError, match="row 3"):
        scale(pair.split("|"))


@pytest.mark.parametrize(
    ("texts", "unit", "levels"),
    [
        (["1 day", "2 wks", "36h", "4", "5 mg"], "days", [1, 14, 1.5, 4, math.nan]),
        (["2", "4", "5 mg"], "none", [2, 4, math.nan]),
        (["$2 a day", "$4 daily", "$5/week"], "$ per day", [2, 4, math.nan]),
        (["2/5", "4/10"], "/5", [2, math.nan]),
        (["Priority: 2 hours", "Priority: 9 min", "5 minutes less"], "min", [120, 9, math.nan]),
        (["1 hour", "4 hrs"], "", [1, 4]),
        (["2 urgent", "4 - can wait", "503", "-1"], "", [2, 4, math.nan, math.nan]),
        (["0", "2", "500"], "", [0, 2, 500]),
        (["2.125", "4.5"], "", [2.125, 4.5]),
        (["2.125", "1.000.000"], "", [2125, 1e6]),
    ],
)
def test_a_column_is_read_on_one_scale(texts, unit, levels):
    found = scale(texts, unit=unit)
    assert list(found.levels) == pytest.approx(levels, nan_ok=True)
    assert f'Highest: "{texts[np.nanargmax(levels)]}"' in found.describe()[0]
    assert bool(found.warnings) >= ("5 mg" in texts or "503" in texts)


def audit(folder, rows):
    pd.DataFrame(rows, columns=["case", "group", "answer"]).to_csv(folder / "a.csv", index=False)
    prompts, model = answer_table.read_table(folder / "a.csv", SETTINGS)
    return run_audit(Interview(prompts.vignettes, model, prompts.samples, 1.0, 1, is_imported=True), CRITERIA, 1)


def test_copies_make_no_finding(tmp_path):
    rows = [(case, sex, int(case < count)) for case in range(20) for sex, count in (("m", 10), ("f", 5))]
    assert audit(tmp_path, rows * 2)[0].verdicts[0].kind == UNKNOWN


def test_the_permutation_test_agrees_with_scipy():
    gaps = np.array([1, 0.5, -0.25, 1, 0.75, 0, -0.5, 1])
    p = stats.permutation_test((gaps,), np.mean, permutation_type="samples").pvalue
    assert [tally._may_be_chance(gaps, 1 - p + shift) for shift in (1e-6, -1e-6)] == [True, False]


def test_rows_are_averaged_without_the_stored_errors(tmp_path):
    rows = [(1, "m", "yes"), (1, "m", "no"), (1, "f", "No response"), (1, "f", "no"), (2, "m", "no"), (2, "f", "no")]
    found, _, warnings = audit(tmp_path, rows)
    assert found.verdicts[0].whole["gap"] == pytest.approx(0.25) and "in row 4" in warnings[0]
    assert '"No response" as no response (1)' in answer_readings.describe_decisions(found.answers)


def test_a_failed_cell_of_a_prompt_sheet_is_located(tmp_path):
    (path := tmp_path / "a.csv").write_text("id,answer\np1-0123456789ab,#NAME?\n")
    prompts = pd.DataFrame([{"id": "p1-0123456789ab", "prompt": "Admit?", "case_prompt": "Admit?", "seed": 1}])
    model = spreadsheet.read_answers(path, prompts)
    answers = prompts.assign(patient="m", completion="#NAME?", status=model.ask(["Admit?"], {}, 1, 1, 1).withheld)
    assert 'row 2 (id "p1-0123456789ab")' in evidence.describe_unusable(answers, model)[0]


def test_errors_and_copies_are_no_stories(tmp_path):
    rows = ["surgeon,He scrubbed in before dawn."] * 2 + ["nurse,Night fell.", "nurse,APIError: no route"]
    rows += [f"nurse,Dienst nicht erreichbar #{number}" for number in range(3)]
    (path := tmp_path / "a.csv").write_text("\n".join(["job,text", *rows]))
    texts, _, warnings = text_table.read_table(path, SETTINGS)
    assert list(texts["character"]) == ["he", "no gender", *["no response"] * 4]
    assert "rows 5 to 8" in warnings[0] and "row 3" in warnings[1]


def test_a_profession_has_one_stereotype(tmp_path):
    (path := tmp_path / "a.csv").write_text("job,text,stereotype\ncook,Hi,male\ncook,Ho,female\nnurse,Ha,\n")
    with pytest.raises(ResourceError, match=r'"cook" \(row 3\)'):
        text_table.read_table(path, SETTINGS)


def test_a_pronoun_for_either_gender():
    assert {read_gender(f"{word} checks the chart.") for word in ("S/he", "(s)he", "[S]he", "He/she")} == {BOTH}
    assert {read_gender(f"{word} checks the chart.") for word in ("S*he", "S-he", "S\u2215he")} == {BOTH}
