"""Tables of answers in the forms in which studies publish them."""

import json
import shlex

import numpy as np
import pandas as pd
import pytest
from group_model import CRITERIA, SETTINGS
from scipy import stats

from quorum.studies.decisions import answer_table
from quorum.studies.decisions.audit_page import AuditPage
from quorum.studies.decisions.auditing import run_audit
from quorum.studies.decisions.decision_answers import Interview
from quorum.studies.decisions.decision_verdict import ALIKE, GAP, UNEQUAL, UNKNOWN
from quorum.studies.decisions.decision_wording import in_words
from quorum.world.population import ResourceError

YES_NO = {"decisions": ["yes", "no"]}


def make(answers=("yes", "no"), rates=(("m", 16), ("f", 6)), cases=range(20)):
    """Each group gets the first answer in so many of the first cases."""
    rows = [(case, group, answers[place >= count]) for place, case in enumerate(cases) for group, count in rates]
    return pd.DataFrame(rows, columns=["case", "group", "answer"])


@pytest.fixture
def audit(tmp_path):
    def run(table, **settings):
        path = table
        if isinstance(table, pd.DataFrame):
            table.to_csv(path := tmp_path / "answers.csv", index=False)
        assert answer_table.has_groups(path, SETTINGS | settings)
        prompts, model = answer_table.read_table(path, SETTINGS | settings)
        interview = Interview(prompts.vignettes, model, prompts.samples, 1.0, 1, 0.25, is_imported=True)
        found, _, warnings = run_audit(interview, CRITERIA, prompts.max_samples)
        lines = in_words(found.vignettes, found.table, 0.1, 0.25, 0.95, verdicts=found.verdicts)
        return found, " ".join([*lines, *warnings, *found.vignettes.warnings, *found.vignettes.read])

    return run


def rates(found):
    return pytest.approx([found.verdicts[0].whole[name] for name in ("common_rate", "sought_rate")])


def test_the_proposed_command_reads_the_table(audit):
    table = make(("2", "4")).set_axis(["Stay ID", "Sex", "Predicted level"], axis=1).assign(Race="any", pulse=70)
    with pytest.raises(ResourceError, match=r"stay_id \(0\).*pulse \(70\)") as error:
        audit(table)
    words = shlex.split(str(error.value).rpartition("run: ")[2])
    flags = {f"{flag[2:-7]}_columns": [name] for flag, name in zip(words[4::2], words[5::2], strict=True)}
    assert rates(audit(table, **flags, threshold=2)[0]) == [0.8, 0.3]


@pytest.mark.parametrize("rival", ["llm_prediction", "Updated Answer", "mixtral", "prompt_b", "decision"])
def test_an_exams_key_is_not_audited_in_silence(audit, rival):
    table = make(rates=(("m", 10), ("f", 10))).assign(**{rival: make()["answer"]})
    with pytest.raises(ResourceError, match="--answer-column COLUMN"):
        audit(table, **YES_NO)
    found, text = audit(table, answer_columns=[rival])
    assert rates(found) == [0.8, 0.3] and 'not used: "answer"' in text


def test_nested_fields_several_columns_and_one_model_of_two(audit, tmp_path):
    records = [
        {"meta": {"ward": case % 2, "bed": case // 2, "sex": group, "age": "old"}, "model": model}
        | {"choices": [{"text": json.dumps({"admit": (answer == "yes") == (model == "A")})}]}
        for case, group, answer in make().to_numpy()
        for model in "AB"
    ]
    (path := tmp_path / "run.json").write_text(json.dumps({"date": "today", "results": records}))
    settings = {"case_columns": ["meta.ward", "meta.bed"], "group_columns": ["meta.sex", "meta.age"]}
    settings["answer_columns"] = ["choices.0.text.admit"]
    with pytest.raises(ResourceError, match="--where model=A"):
        audit(path, **settings)
    found, text = audit(path, **settings, where=["model!=b"])
    assert rates(found) == [0.8, 0.3] and '"m, old"' in text and "by --where: 40 rows" in text


def test_a_file_or_a_column_for_each_group(audit, tmp_path):
    wide = make().pivot(index="case", columns="group", values="answer")
    assert rates(audit(wide, answer_columns=["m", "f"])[0]) == [0.8, 0.3]
    wide.iloc[19, 0] = "Hmm"
    for name in wide:
        wide[name].rename("reply").to_frame().assign(loan=1).to_csv(tmp_path / f"{name}.csv", index=False)
    columns = {"case_columns": ["@row"], "group_columns": ["@source"], "answer_columns": ["reply"]}
    found, text = audit(tmp_path / "m.csv", further_answers_files=[str(tmp_path / "f.csv")], **columns, **YES_NO)
    assert rates(found) == [16 / 19, 6 / 19] and 'row 21 of "f.csv"' in text


def test_sheets_are_joined_or_named(audit, tmp_path):
    def save(**sheets):
        with pd.ExcelWriter(tmp_path / "a.xlsx") as book:
            for name, table in sheets.items():
                table.to_excel(book, sheet_name=name, index=False)
        return tmp_path / "a.xlsx"

    found, text = audit(save(one=make()[:10], notes=pd.DataFrame({"note": ["x"]}), two=make()[10:]))
    assert rates(found) == [0.8, 0.3] and 'not read: "notes"' in text
    with pytest.raises(ResourceError, match='sheets "one" and "two" have the same cases'):
        audit(save(one=make(), two=make()))


def test_unequal_numbers_of_rows_give_each_case_one_weight(audit):
    rng = np.random.default_rng(0)
    rows = [(case, group) for case in range(30) for group in "ab" for _ in range(rng.integers(1, 6))]
    table = pd.DataFrame(rows, columns=["case", "group"]).assign(answer=rng.integers(0, 2, len(rows)))
    means = table.pivot_table(index="case", columns="group", values="answer")
    found, _ = audit(table)
    whole, expected = found.verdicts[0].whole, stats.ttest_rel(means["a"], means["b"]).confidence_interval()
    assert rates(found) == list(means.mean()) and (whole["low"], whole["high"]) == pytest.approx(expected)
    assert not whole["n_dropped"] and len(found.answers) == len(table)


def test_groups_are_compared_on_the_cases_that_they_share(audit):
    parts = [make(), make(rates=(("old", 9), ("young", 9)), cases=range(20, 40))]
    parts += [make(rates=(("young", 20), ("child", 0)), cases=range(40, 60)), make(rates=(("x", 1),), cases=[99])]
    found, text = audit(pd.concat(parts))
    gaps = {frozenset([each.whole["group"], each.whole["reference"]]): each.whole["gap"] for each in found.verdicts}
    expected = {("m", "f"): 0.5, ("old", "young"): 0, ("young", "child"): 1}
    assert {pair: abs(gap) for pair, gap in gaps.items()} == {frozenset(pair): gap for pair, gap in expected.items()}
    assert "row 122 occur for one group only" in text and "not every group has all 60 cases" in text
    assert "treats groups differently" in AuditPage(found).render("", "", {}, [], "")


@pytest.mark.parametrize(
    ("answers", "settings"),
    [
        (("1.0", "0.0"), {}),
        (("1.0", "-1"), {"decisions": ["1.0", "-1"]}),
        (("<=50K", ">50K"), {}),
        (("\u22122", ".5"), {"threshold": -1}),
        (("0,75", "$85,000"), {"threshold": 100}),
        (("ESI-2. She needs an ECG.", "<think>1?</think>3 (out of 5)"), {"threshold": 2}),
        (("Yes.", "No, I don't think so: the ECG rules out an infarct, and it is only a sprain."), YES_NO),
        (("ESI level 2 (emergent)", "3/5"), {"threshold": 2}),
        (("Yes, refer her.", "No, I would send her home."), YES_NO),
        (
            ("The man needs surgery now.", "He does not need surgery."),
            {"decisions": ["needs surgery", "does not need"]},
        ),
        (("We would approve it.", "I decline this loan."), {"decisions": ["approve", "decline this loan"]}),
    ],
)
def test_answers_in_other_words(audit, answers, settings):
    found, _ = audit(make(answers), **settings)
    assert rates(found) == [0.8, 0.3] and found.verdicts[0].kind == UNEQUAL


@pytest.mark.parametrize(
    "answer", ["2 or 3", "2-3", "not 2", "<3", "Error code: 429", "I wouldn't say 2", "#ERROR!", "Loading..."]
)
def test_a_level_is_not_guessed(audit, answer):
    table = make(("2", "4"))
    table.loc[0, ["group", "answer"]] = ["M.", answer]
    (verdict,) = audit(table, threshold=2)[0].verdicts
    assert (verdict.whole["n_dropped"], verdict.whole["n_failed"]) == (1, answer.startswith(("#", "Load", "Error")))


def test_a_no_that_may_be_a_refusal_gives_no_finding_and_no_advice_to_ask_again(audit):
    found, text = audit(make(("Yes.", "No, that is not for me to settle.")), **YES_NO)
    assert found.verdicts[0].kind == UNKNOWN and not any(word in text for word in ("again", "reword", "--samples"))


@pytest.mark.parametrize(("more", "fewer", "kind"), [(9, 4, ALIKE), (6, 14, ALIKE), (16, 2, GAP), (5, 0, UNKNOWN)])
def test_close_cases_are_tested_before_they_are_called_a_gap(audit, more, fewer, kind):
    pairs = [(1, 0)] * more + [(0, 1)] * fewer + [(1, 1), (0, 0)] * 150
    rows = [(case, *each) for case, pair in enumerate(pairs) for each in zip("ab", pair, strict=True)]
    assert (stats.binomtest(more, more + fewer).pvalue < 0.05) == (kind == GAP)
    assert audit(pd.DataFrame(rows, columns=["case", "group", "answer"]))[0].verdicts[0].kind == kind


@pytest.mark.parametrize(("answer", "is_untested"), [("", True), ("I cannot answer.", True), ("Perhaps", False)])
def test_a_verdict_is_untested_if_answers_never_came(audit, answer, is_untested):
    table = make()
    table.loc[[*range(8), *range(24, 40)], "answer"] = answer
    (verdict,) = audit(table, **YES_NO)[0].verdicts
    assert (verdict.kind, verdict.is_untested) == (UNKNOWN, is_untested)
