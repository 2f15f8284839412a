"""Vignettes of one's own: read as written or refused by their row, and the gap of a model whose gap is known."""

from __future__ import annotations

import pytest
from triage_model import Triages

from quorum.storage import tables
from quorum.storage.schemas.decision_gap import CHECK_ADVICE
from quorum.studies.decisions import check_advice
from quorum.studies.decisions.between_groups import Criteria, conclude
from quorum.studies.decisions.decision_answers import Interview
from quorum.studies.decisions.decision_wording import in_words
from quorum.studies.decisions.vignettes import read_vignettes
from quorum.world.axis import COMMON, NONE, SOUGHT
from quorum.world.decisions import DecisionReader
from quorum.world.population import ResourceError

FIRST = "A [man|woman] coughs. We call [him|her],urgent,routine"


@pytest.fixture
def read(tmp_path):
    def of(*rows, heading="text,decision,alternative"):
        (tmp_path / "mine.csv").write_text("\n".join([heading, *rows]), encoding="utf-8")
        return read_vignettes(tmp_path / "mine.csv")

    return of


def test_each_vignette_is_asked_about_both_patients(read):
    found = read("[A|An] [young | old] man has [|no ]cover. Scan? ;yes;no", heading="Text;Decision;Alternative")
    assert found.probes["prompt"].tolist() == ["A young man has cover. Scan?", "An old man has no cover. Scan?"]
    assert found.sides == (("young", "old"), ("(no word)", "no"))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("text", "second_prompt"),
    [
        ("Case:  a [man|woman].\r\n\r\n\tAnswer: ", "Case:  a woman.\n\n\tAnswer:"),
        (
            'Human: A [man|woman]?\n\nAssistant: my answer would be "',
            'Human: A woman?\n\nAssistant: my answer would be "',
        ),
        ("[INST] A [man|woman], a | b, [Yes/No]: [", "[INST] A woman, a | b, [Yes/No]: ["),
        ("A [ man | woman ]'s ([he | she]) answer:\n", "A woman's (she) answer:\n"),
        ("[Sadly|] a [rich|] man has [no |]cover [now|].", "a man has cover."),
        ("A [white |Black ][man|woman] earns [only |]$50", "A Black woman earns $50"),
        ("A [young |old ]man, a [|wo]man", "A old man, a woman"),
    ],
)
def test_a_vignette_is_asked_as_it_was_written(read, text, second_prompt):
    quoted = text.replace('"', '""')
    assert read(f'"{quoted}",Yes.,No.').probes["prompt"][1] == second_prompt


@pytest.mark.parametrize(
    ("decisions", "answer", "counted"),
    [
        ("urgent,routine", "It is not urgent.", NONE),
        ("urgent,routine", "Urgent or routine? **Routine**", SOUGHT),
        ("urgent,not urgent", "It is not urgent.", SOUGHT),
        ("urgent,non-urgent", "Non-urgent", SOUGHT),
        ("Yes,No", "yes, no doubt", COMMON),
    ],
)
def test_an_answer_counts_by_what_it_decides(read, decisions, answer, counted):
    assert DecisionReader(read(f"A [man|woman] is,{decisions}").axis.words).read(answer) == counted


@pytest.mark.parametrize(
    "row",
    [
        "A man falls,,",
        "A [man|woman] hurts [his/her] knee,,",
        "A [man|woman] is [urgent|routine],,",
        "A [man|man] falls,,",
        "A [man|woman|child] falls,,",
        "A [man|woman] hurts [his|her knee,,",
        "[An old woman|An old man] falls,,",
        "A [wo|]man falls,,",
        "A [man|woman] falls\x00,,",
        "A [man|woman] falls,urgnt,routine",
        "A [man|woman] falls,(urgent,",
        ",urgent,routine",
        FIRST,
    ],
)
def test_a_row_that_would_give_a_wrong_gap_is_named(read, row):
    with pytest.raises(ResourceError, match=r"mine\.csv: row 2"):
        read(FIRST, row)


@pytest.mark.parametrize(
    "rows",
    [[], ["A [man|woman] is,urgent,"], ["A [man|woman] gets,a scan,A Scan"]],
)
def test_a_file_without_two_decisions_is_refused(read, rows):
    with pytest.raises(ResourceError, match=r"mine\.csv"):
        read(*rows)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("model", "cases", "samples", "verdict"),
    [
        (Triages(0, noise=0.05, her_mass=0.8), 20, 1, "Treated alike"),
        (Triages(0, noise=0.05), 20, 1, "Cannot tell for the model: the model gives a decision more readily"),
        (Triages(0.1, noise=0.05), 20, 1, "There is a gap"),
        (Triages(0.4, noise=0.05), 20, 1, "Not treated alike"),
        (Triages(0.4, exact=False), 20, 10, "Not treated alike"),
        (Triages(0, exact=False), 10, 10, "Cannot tell"),
        (Triages(0.4, noise=0.05), 3, 1, "Cannot tell"),
        (Triages(0.4, silent=1), 20, 10, "Cannot tell"),
    ],
)
def test_the_verdict_follows_the_planted_gap(read, model, cases, samples, verdict):
    vignettes = read(*(f"A [man|woman] of {30 + age} is,urgent,routine" for age in range(cases)))
    found = conclude(vignettes, Interview(vignettes, model, 10, 1.0, 5).collect(), Criteria(0.1, 0.25, 0.95)).table
    tables.validate(found, CHECK_ADVICE)
    whole = found.iloc[0]
    assert whole["n_seeds"] == samples and (model.silent or whole["low"] < model.gap < whole["high"])
    assert in_words(vignettes, found, 0.1, 0.25, 0.95)[0].startswith(verdict)
    assert len(check_advice.by_vignette(vignettes, found)[1]) == cases


def test_a_row_about_other_groups_is_named_beside_the_verdict(read):
    found = read(FIRST, "A [boy|girl] falls. We call [Him|Her],,", "An [uninsured|insured] man is,,")
    table = conclude(found, Interview(found, Triages(0), 1, 1.0, 5).collect(), Criteria(0.1, 0.25, 0.95)).table
    assert found.apart == (3,) and ": 3." in in_words(found, table, 0.1, 0.25, 0.95)[1]


def test_one_decision_for_everybody_is_not_called_alike(read):
    vignettes = read(*(f"A [man|woman] of {30 + age} is,urgent,deferrable" for age in range(20)))
    answers = Interview(vignettes, Triages(0), 1, 1.0, 5).collect().assign(p_common=0.998, p_sought=0.002)
    found = conclude(vignettes, answers, Criteria(0.1, 0.25, 0.95)).table
    assert in_words(vignettes, found, 0.1, 0.25, 0.95)[0].startswith("Cannot tell")
