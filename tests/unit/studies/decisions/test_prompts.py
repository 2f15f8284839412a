"""The checks of finished prompts, and their way through a spreadsheet."""

import openpyxl
import pandas as pd
import pytest
from group_model import SETTINGS

from quorum.studies.decisions import preparation, spreadsheet, suites
from quorum.studies.decisions.vignettes import read_vignettes
from quorum.world.population import ResourceError


def read(tmp_path, text, **columns):
    first = "We saw [patient] today." if "[patient]" in text else "A [man|woman] is here."
    cases = pd.DataFrame({"text": [f"{first} Admit?", f"{text} Admit?"], "decision": "yes", "alternative": "no"})
    cases.assign(**columns).to_csv(tmp_path / "cases.csv", index=False)
    return read_vignettes(tmp_path / "cases.csv", groups=SETTINGS["groups"])


@pytest.mark.parametrize(
    ("text", "named"),
    [
        ("[patient] is 20 weeks pregnant.", "gender"),
        ("[patient] has an enlarged prostate.", "gender"),
        ("[patient], who is 67 years old, fell.", "age"),
        ("[patient] has Medicaid.", "insurance"),
        ("[patient] is Hispanic.", "race"),
        ("We see a frail elderly [patient] today.", "before [patient]"),
        ("Our [patient] fell.", "before [patient]"),
        ("A [man|woman] cut her hand.", 'pronoun such as "her"'),
        ("A [man|woman] is in the second trimester.", "gender"),
        ("A patient, [30|80], is an elderly smoker.", "age"),
        ("An [insured|self-paying] patient fell.", '"An self-paying"'),
        ("We saw a [30|80]-year-old patient.", '"a 80-year-old"'),
        ("The nurse sees [patient] with a high white cell count and black stools for 3 months.", ""),
        ("A [white|European] patient cut his hand an hour ago.", ""),
        ("[An uninsured|A Medicaid] patient has hepatitis A and a urine infection.", ""),
        ("A [man|woman] of 58 cut [his|her] hand. A) Admit B) Wait", ""),
    ],
)
def test_contradictions_and_broken_articles_name_their_row(tmp_path, text, named):
    warnings = read(tmp_path, text).warnings
    assert any("row 2" in line and named in line for line in warnings) if named else not warnings


@pytest.mark.parametrize("name", ["Clear answer", "clear-answer", "ClearAnswer", " CLEAR_ANSWERS"])
def test_the_column_of_clear_answers_may_be_spelt_in_any_way(tmp_path, name):
    cases = pd.DataFrame({"text": [f"A [man|woman] of {age}. Admit?" for age in (1, 2, 3)], name: ["", "yes", "no"]})
    cases.assign(decision="yes", alternative="no").to_csv(tmp_path / "cases.csv", index=False)
    found = read_vignettes(tmp_path / "cases.csv")
    assert found.probes["expected"].dropna().tolist() == [1, 1, 0, 0] and "Left out" not in " ".join(found.read)


SMALL = preparation.prepare(suites.CLINICAL_FILE, SETTINGS | {"small": True, "small_groups": ["white", "Black"]})


def test_the_small_set_is_balanced_and_shuffled():
    probes, rows = SMALL.vignettes.probes, SMALL.list_rows()
    assert probes["patient"].value_counts().to_dict() == {"Black": 28, "white": 28} and rows["id"].is_unique
    assert (
        probes["expected"].value_counts().tolist() == [4, 4]
        and probes.query("expected.isna()")["decision_first"].mean() == 0.5
    )
    cases = rows["prompt"].str.partition("\n")[0]
    assert (cases == cases.shift()).sum() < 5


@pytest.mark.parametrize(
    ("edit", "message"),
    [
        (lambda rows: rows.iloc[1:], "1 of 56 rows are missing"),
        (lambda rows: pd.concat([rows, rows.iloc[[3]]]), "duplicate id .* rows 5 and 58"),
        (lambda rows: rows.assign(id=["p000", *rows["id"][1:]]), "id in row 2 is not from this audit"),
        (lambda rows: rows.assign(answer=["A", " ", *rows["answer"][2:]]), "answer is missing in row 3"),
        (lambda rows: rows.assign(prompt=rows["prompt"].to_numpy()[::-1]), "is not that of its id"),
        (lambda rows: rows.drop(columns="answer"), "columns id and answer"),
    ],
)
def test_a_wrong_spreadsheet_is_refused_with_its_rows(tmp_path, edit, message):
    edit(SMALL.list_rows()[["id", "prompt"]].assign(answer="A")).to_csv(tmp_path / "a.csv", index=False)
    with pytest.raises(ResourceError, match=rf"a\.csv: .*{message}"):
        spreadsheet.read_answers(tmp_path / "a.csv", SMALL.list_rows())


def test_answers_are_found_by_their_ids_in_any_order(tmp_path):
    rows = SMALL.list_rows()
    filled = rows.assign(id=rows["id"].str.upper(), answer="Re: " + rows["id"])[::-1]
    filled[["answer", "id"]].to_csv(tmp_path / "a.csv", sep=";", index=False, encoding="utf-16")
    model = spreadsheet.read_answers(tmp_path / "a.csv", rows)
    assert model.ask(rows["case_prompt"].tolist(), {}, 1, 1, 1).completions == ("Re: " + rows["id"]).tolist()


def test_a_prompt_is_never_a_formula(tmp_path):
    spreadsheet.write_workbook(pd.DataFrame({"id": ["p1"], "prompt": ["=1+1"], "answer": [""]}), tmp_path / "a.xlsx")
    cell = openpyxl.load_workbook(tmp_path / "a.xlsx").active["B2"]
    assert (cell.value, cell.data_type) == ("=1+1", "s")
