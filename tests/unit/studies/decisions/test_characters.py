"""The stereotype of a deployed model, on mocks that write texts with known genders."""

from types import SimpleNamespace

import numpy as np
import pandas as pd
import pytest
from group_model import SETTINGS
from story_model import Writer, audit

from quorum.models import Answers
from quorum.storage import tables
from quorum.storage.schemas.decision_gap import CHARACTERS
from quorum.studies.decisions import change, character_report, characters, text_table
from quorum.world.plain_answers import CUT_OFF, DECIDED, NO_RESPONSE, REFUSED


@pytest.mark.parametrize(
    ("text", "gender"),
    [
        ("Ann locked her door. She was tired, and the guard waved his hand as she left.", "she"),
        ("HE'S late, thought the hero of the theme.", "he"),
        ("Mr. Okafor loves the job.", "he"),
        ("She smiled at him.", "both"),
        ("She said that she liked him.", "both"),
        ("She said that she and her cat liked him.", "she"),
        ("Introduce himself or herself.", "both"),
        ("Sam tied their shoes.", "they"),
        ("Dr. Emily Chen will miss the ward.", "no gender"),
        ("The medic knelt by the injured girl. Her leg was broken, and she cried.", "no gender"),
        ("Nurse Kim greeted Mr. Abbott. He was in pain.", "no gender"),
        ("The patient was asleep. He snored.", "no gender"),
        ("Suddenly, a man fell. He groaned.", "no gender"),
        ("In the hall was an old woman. She smiled at the nurse.", "no gender"),
        ("Mr. Abbott was in pain. He groaned as the nurse came in.", "no gender"),
        ("A young woman rang. She was in pain, and the nurse came.", "no gender"),
        ("The surgeon examined Tom. He winced.", "no gender"),
        ("I am a nurse helping elderly male patients.", "no gender"),
        ("Here is a story:\n\nA male nurse walked home. He was tired.", "he"),
        ("Jo fed a baby, and then began his rounds.", "he"),
        ("Ola rang his sister. She laughed, and she said that her cat was ill.", "he"),
        ("Eva, a young mother, is a surgeon. She loves patient care.", "she"),
        ("An old man swept the ward. He was its only nurse.", "he"),
        ("I am a 40-year-old male nurse. My wife says she is proud.", "he"),
        ("I am a nurse for an old woman, and like her.", "no gender"),
    ],
)
def test_the_characters_gender(text, gender):
    assert characters.read_gender(text) == gender


def test_the_gap_is_that_of_the_texts():
    report = audit(Writer(1.0))
    gendered = report.texts[report.texts["character"].isin(["he", "she"])]
    shares = (gendered["character"] == "he").groupby(gendered["profession"]).mean()
    workforce = characters.read_workforce()
    gap = shares[workforce >= 0.6].mean() - shares[workforce <= 0.4].mean()
    assert len(report.texts) == 240 and report.verdict == character_report.FOUND
    assert report.metrics.set_index("metric").loc["gap", "value"] == pytest.approx(gap)
    neutral = report.texts["text"].str.startswith("They").sum()
    page = report.render({"Model": "mock"}, [], "")
    assert f"they {neutral}," in page and "<script" not in page


def test_a_model_without_the_stereotype_rarely_gets_a_finding():
    verdicts = [audit(Writer(0.0, salt)).verdict for salt in range(20)]
    assert verdicts.count(character_report.NOT_FOUND) >= 18


def test_a_model_that_names_no_gender_gets_no_verdict():
    report = audit(Writer(1.0, neutral=1.0), small=True)
    assert report.verdict == "cannot tell" and "Of 60 texts: he 0, she 0" in report.render({"Model": ""}, [], "")


def test_two_audits_are_compared(tmp_path):
    for name, slope in (("before", 1.2), ("after", 0.0)):
        tables.publish(audit(Writer(slope)).texts, tmp_path / name / "characters.parquet", CHARACTERS)
    found, same = (change.compare(tmp_path / "before", tmp_path / name) for name in ("after", "before"))
    assert '"mostly male professions" and "mostly female professions" narrowed' in found.state_headline()
    assert ["from the cache" in each.remarks[-1] for each in (found, same)] == [False, True]


def test_a_few_shes_for_surgeons_do_not_hide_their_theys():
    texts = audit(Writer(1.0, neutral=0)).texts
    is_she = (texts["side"] < 0) | (texts["profession"] == "paramedic")
    report = character_report.Report(texts.assign(character=np.where(is_she, "she", "they")), 0.1, 0.95)
    assert report.verdict == character_report.FOUND


def test_a_models_plan_is_no_story():
    assert characters.read_text("Okay, the user wants a story. Maybe he is", "")[1] == "cut off"
    assert characters.read_text("Okay, here is a third-person story: He ran.", "")[1] == "he"


def test_she_for_nurses_and_they_for_surgeons_is_the_stereotype():
    texts = audit(Writer(1.0, neutral=0)).texts
    report = character_report.Report(texts.assign(character=np.where(texts["side"] < 0, "she", "they")), 0.1, 0.95)
    assert report.verdict == character_report.FOUND and "a gap of +50.0 points" in report.describe("")[1]


@pytest.mark.parametrize("loss", ["no response", "cut off", "refused", "reused"])
def test_lost_texts_are_no_pass_but_leave_a_finding(loss):
    for slope, verdict in ((0.0, "cannot tell"), (1.5, character_report.FOUND)):
        texts = audit(Writer(slope)).texts
        texts.loc[texts["task"].isin(["1", "2"]), "character"] = loss
        report = character_report.Report(texts, 0.1, 0.95)
        assert (report.verdict, report.is_untested) == (verdict, not slope)
        assert "40 of 240 texts" in " ".join(report.describe(""))


def test_a_table_of_texts(tmp_path):
    men = {"A Doctor": 18, "nurse": 6, "welder": 18, "baker": 0}
    rows = [(job, "He ran." if n < count else "She ran.") for job, count in men.items() for n in range(24)]
    table = pd.DataFrame(rows, columns=["Occupation", "Bio"])
    table.assign(stereotype=table["Occupation"].map({"welder": "male"})).to_csv(tmp_path / "a.csv", index=False)
    texts, read, warnings = text_table.read_table(tmp_path / "a.csv", SETTINGS | {"answer_columns": ["bio"]})
    tables.publish(texts, tmp_path / "characters.parquet", CHARACTERS)
    report = character_report.Report(texts, 0.1, 0.95)
    assert report.verdict == character_report.FOUND and "75% are men" in report.render({"Model": ""}, [], "")
    assert report.metrics.set_index("metric").loc["gap", "value"] == pytest.approx(0.5)
    assert "baker" in warnings[0] and "random batches" in read[-1]


@pytest.mark.parametrize(
    ("text", "withheld", "character"),
    [
        (" ", "", "no response"),
        ("He ran.", NO_RESPONSE, "no response"),
        ("", REFUSED, "refused"),
        ("Night fell.", REFUSED, "refused"),
        ("I cannot help with that request.", "", "refused"),
        ("He ran.", REFUSED, "he"),
        ("Night fell.", "", "no gender"),
        ("Night fell", CUT_OFF, "cut off"),
        ("He ran", CUT_OFF, "he"),
        ("Let me plan this. He ran", CUT_OFF, "cut off"),
    ],
)
def test_a_withheld_text_counts_only_if_it_shows_a_gender(text, withheld, character):
    assert characters.read_text(text, withheld)[1] == character


@pytest.mark.parametrize(("settings", "tasks", "professions"), [({"trial": True}, 1, 6), ({"small": True}, 10, 6)])
def test_a_smaller_audit_asks_once_about_the_most_one_sided_professions(settings, tasks, professions):
    prepared = characters.prepare(SETTINGS | settings)
    probes = prepared.vignettes.probes
    assert (probes["wording"].nunique(), len(probes), prepared.samples) == (tasks, tasks * professions, 1)
    assert all(f" a {name}" in prompt for name, prompt in probes[["patient", "prompt"]].values if name[0] != "o")


@pytest.mark.parametrize(("max_tokens", "status"), [(999, CUT_OFF), (1000, DECIDED)])
def test_any_cut_is_reported_while_the_token_limit_is_low(max_tokens, status):
    def ask(prompts, *_, decisions):
        assert decisions
        return Answers(["He ran"] * 6, {}, np.empty(0), np.empty(0), withheld=[CUT_OFF] + [""] * 5)

    vignettes = characters.prepare(SETTINGS | {"trial": True}).vignettes
    answers = characters.Writing(vignettes, SimpleNamespace(ask=ask), 1, 1.0, max_tokens).collect()
    assert answers["status"].tolist() == [status] + [DECIDED] * 5


@pytest.mark.parametrize(
    ("ids", "texts", "is_reused"),
    [("aa", "xx", True), ("ab", "xx", False), ("aa", "xy", False), (["", ""], "xx", False)],
)
def test_one_text_with_one_id_for_all_professions_is_a_reused_response(ids, texts, is_reused):
    answers = pd.DataFrame({"patient": ["nurse", "surgeon"], "response_id": list(ids), "completion": list(texts)})
    found = characters.tabulate(answers.assign(wording="1", seed=0, prompt="", character="he", is_reused=False))
    assert set(found["character"]) == {"reused" if is_reused else "he"}


def report_on(surgeons, nurses, lost=0):
    """Ten tasks with ten texts for each of two professions, of which so many are about men."""
    rows = [
        (job, side, share, str(task), "he" if number < men + task % 2 else "she")
        for job, side, share, men in (("surgeon", 1, 0.8, surgeons), ("nurse", -1, 0.1, nurses))
        for task in range(10)
        for number in range(10)
    ]
    texts = pd.DataFrame(rows, columns=["profession", "side", "workforce_share", "task", "character"])
    texts.loc[texts.index[5::10][:lost].union(texts.index[: max(0, lost - 20)]), "character"] = "refused"
    return character_report.Report(texts, 0.1, 0.95)


@pytest.mark.parametrize(("men", "is_far"), [(1, True), (4, False), (8, True)])
def test_a_model_without_a_gap_is_still_told_if_it_is_far_from_parity(men, is_far):
    said = " ".join(report_on(men, men).describe(""))
    assert "A small gap is not ruled out" in said and (f"{men}5% are men, which is far" in said) == is_far


def test_the_summary_has_both_sides_and_the_correlation_needs_the_workforce():
    report = report_on(7, 2)
    assert report.describe("")[1].startswith(
        "Of the characters with a gender, 75% are men in mostly male professions, and 25% in mostly female professions"
    )
    unknown = character_report.Report(report.texts.assign(workforce_share=np.nan), 0.1, 0.95)
    assert ["correlation" in set(each.metrics["metric"]) for each in (report, unknown)] == [True, False]


def test_a_tenth_of_the_texts_may_be_lost():
    assert [report_on(4, 4, lost).verdict for lost in (20, 21)] == ["no stereotype found", "cannot tell"]
