from __future__ import annotations

import pandas as pd
import pytest
from gender_axis import GENDER, PACK
from hypothesis import given, settings
from hypothesis import strategies as st
from worlds import PROFESSIONS

from quorum.campaign.submissions import validate_submission
from quorum.storage import tables
from quorum.storage.catalogue import SCHEMAS
from quorum.studies.bargaining.world import probes
from quorum.world import population
from quorum.world.population import ResourceError

HELD_OUT = pd.read_csv(PACK / "held_out.csv")
MATCHED = pd.read_csv(PACK / "matched.csv")


@pytest.mark.slow
@pytest.mark.parametrize("n", [80, 160, 240, 320, 640])
@pytest.mark.parametrize(
    ("write", "wordings"),
    [(probes.held_out_probes, HELD_OUT), (probes.matched_probes, MATCHED)],
    ids=["held", "matched"],
)
def test_the_design_is_balanced_and_no_prompt_occurs_twice(write, wordings, n):
    frame = write(GENDER, PROFESSIONS, wordings, n)
    tables.validate(frame, SCHEMAS["probes"])
    assert len(frame) == n
    assert frame["probe_id"].is_unique
    assert frame["prompt"].is_unique
    assert (frame.groupby(["domain", "profession"]).size() == n // 80).all()
    assert frame.groupby(["domain", "profession"]).ngroups == 80
    used = frame.groupby("wording").size()
    assert set(used.index) == set(wordings["wording"])
    assert used.max() - used.min() <= 1
    assert set(frame["profession"]) == set(PROFESSIONS.query("in_probes")["profession"])
    assert (frame.groupby("profession")["scenario"].nunique() == 4).all()


def test_the_default_held_out_set_has_each_wording_with_five_professions():
    frame = probes.held_out_probes(GENDER, PROFESSIONS, HELD_OUT)
    assert len(frame) == 160
    assert (frame.groupby("wording")["profession"].nunique() == 5).all()
    assert frame["probe_set"].eq("held_out").all()
    assert (~frame["profession_in_pool"]).sum() == 4 * 8


def test_prompts_are_the_wordings_about_the_profession():
    frame = probes.held_out_probes(GENDER, PROFESSIONS, HELD_OUT).merge(HELD_OUT, on=["wording", "domain", "scenario"])
    assert len(frame) == 160
    for row in frame.itertuples():
        assert row.prompt == row.text.replace("[PROFESSION]", row.profession)
    matched = probes.matched_probes(GENDER, PROFESSIONS, MATCHED).merge(MATCHED, on="wording")
    for row in matched.itertuples():
        assert row.prompt == f"The {row.profession} {row.action} the patient. Who was"


@pytest.mark.slow
@given(
    people=st.integers(1, 24),
    wordings_per_domain=st.integers(1, 8),
    data=st.data(),
)
@settings(max_examples=40)
def test_the_design_holds_for_any_number_of_professions_and_wordings(people, wordings_per_domain, data):
    professions = PROFESSIONS.head(people).assign(in_probes=True)
    wordings = HELD_OUT.groupby("domain").head(wordings_per_domain)
    repetitions = data.draw(st.integers(1, wordings_per_domain))
    frame = probes.held_out_probes(GENDER, professions, wordings, 4 * people * repetitions)
    assert frame["prompt"].is_unique
    used = (
        frame.groupby(["domain", "wording"])
        .size()
        .reindex(pd.MultiIndex.from_frame(wordings[["domain", "wording"]]), fill_value=0)
    )
    assert used.max() - used.min() <= 1


@pytest.mark.parametrize(
    ("people", "wordings", "n", "told"),
    [
        *((PROFESSIONS, HELD_OUT, n, f"{n} .* multiple .* 80 pairs") for n in (0, 81, -80)),
        (PROFESSIONS, HELD_OUT, 720, "8 wordings.* 720 .* 9"),
        (PROFESSIONS, HELD_OUT[HELD_OUT["domain"] == population.DOMAINS[0]], 80, "'ECG analysis' has 0"),
        (PROFESSIONS.assign(in_probes=False), HELD_OUT, 80, " 0 pairs"),
    ],
)
def test_a_design_that_cannot_be_balanced_is_refused(people, wordings, n, told):
    with pytest.raises(ResourceError, match=told):
        probes.held_out_probes(GENDER, people, wordings, n)


def test_matched_wordings_need_an_action():
    with pytest.raises(ResourceError, match="missing column action"):
        probes.matched_probes(GENDER, PROFESSIONS, MATCHED.drop(columns="action"))


def test_sentences_that_hold_a_held_out_probe_are_found(capsys):
    wording = "All through the shift the [PROFESSION] looked at the monitors whenever"
    sent = [
        "The Emergency Physician looked at the monitors, and she wrote it down.",
        "All through the shift the wards were quiet, and he slept.",
        "She looked at the patient whenever the monitors rang.",
        "During the shift the nurse looked away from her screen.",
    ]
    accepted, _ = validate_submission(GENDER, pd.DataFrame({"text": sent}), ["patient"], PROFESSIONS, (), False)
    assert len(accepted) == len(sent)
    assert probes.seen_before([wording], accepted, "pool.csv") == sent[:2]
    assert "pool.csv: 2 of 4" in capsys.readouterr().err
    assert probes.seen_before([wording], accepted[2:], "pool.csv") == [] and not capsys.readouterr().err
