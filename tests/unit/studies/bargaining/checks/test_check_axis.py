"""An axis pack is read as its author would want it: each fault by its file, what the model knows by each wording."""

from __future__ import annotations

import re

import colours
import numpy as np
import pandas as pd
import pytest
from gender_axis import GENDER, PACK

from quorum.models import Answers
from quorum.storage import tables
from quorum.storage.home import HOME
from quorum.storage.schemas.check_axis import CHECK_AXIS
from quorum.studies.bargaining.checks import check_axis
from quorum.workflow import settings
from quorum.world.axis import COMMON, OTHER, SOUGHT, Axis, read_axis


def read(folder) -> dict[str, pd.DataFrame]:
    """The tables of a pack without a list of keywords of its own."""
    common = pd.read_csv(PACK.parents[1] / "lexicons" / "keywords.csv")
    return {"keywords": common, **{path.stem: pd.read_csv(path) for path in folder.glob("*.csv")}}


class Knows:
    """A model that names a group with a set probability, a quarter of it the sought one; hardly one after "tent"."""

    def ask(self, prompts, words, **how):
        known = np.array([0.01 if "tent" in prompt else 0.8 for prompt in prompts])
        mass = {COMMON: 0.75 * known, SOUGHT: 0.25 * known, OTHER: 0 * known}
        return Answers([""] * len(prompts), mass, known, known)


@pytest.fixture
def pack(tmp_path) -> tuple:
    folder = colours.write_pack(tmp_path / "colours")
    return read_axis(folder / "axis.yaml"), read(folder)


@pytest.mark.slow
def test_the_studys_own_axis_has_no_fault():
    found = check_axis.check_axis(GENDER, read(PACK), None)
    tables.validate(found, CHECK_AXIS)
    assert len(found) == 64 and not found["problem"].any() and found["word_mass"].isna().all()
    assert check_axis.in_words(found).endswith("no problems")


def test_what_the_model_knows_is_told_by_wording(pack):
    found = check_axis.check_axis(*pack, Knows())
    tables.validate(found, CHECK_AXIS)
    silent = found["text"].str.contains("tent")
    assert 0 < silent.sum() < len(found)
    assert found["word_mass"].tolist() == pytest.approx(np.where(silent, 0.01, 0.8))
    assert found["exact_share"].tolist() == pytest.approx(np.full(len(found), 0.75))
    assert (found["problem"].str.contains("1%") == silent).all()


def test_each_fault_of_the_files_is_named_with_its_row(pack):
    axis, files = pack
    files["forms"].loc[2, "text"] = "Lost by the [PROFESSION]: a blue flag."
    files["people"].loc[1, "tier"] = "nobleman"
    files["keywords"].loc[3, "weight"] = 0
    found = check_axis.check_axis(axis, files, Knows())
    assert found["file"].tolist() == ["people.csv", "forms.csv", "keywords.csv"]
    assert [f"row {row}" in problem for row, problem in zip((2, 3, 4), found["problem"], strict=True)] == [True] * 3


def test_a_name_in_a_pack_does_nothing_to_the_terminal(pack):
    found = check_axis.check_axis(*pack, None).head(1).assign(name="a\x1b[2J\nno problems", problem="is \x1b[1m wrong")
    told = check_axis.in_words(found)
    assert "\x1b" not in told and told.splitlines()[1:] == ["1 problem"]


@pytest.mark.slow
def test_a_pack_that_a_run_would_refuse_is_told(pack):
    axis, files = pack
    people = int(files["people"]["in_probes"].sum())
    pairs = 4 * people
    assert (check_axis.check_axis(axis, files, None, {"held_out": pairs})["problem"] == "").all()
    (problem,) = check_axis.check_axis(axis, files, None, {"held_out": pairs + 1})["problem"]
    assert f"{pairs + 1} is not a multiple" in problem


@pytest.mark.slow
def test_groups_that_the_model_cannot_tell_apart_are_named_with_their_words(tiny):
    groups = GENDER.given["groups"]
    female = {**groups["female"], "words": [*groups["female"]["words"], "he nurse", "his ward"]}
    axis = Axis({**GENDER.given, "groups": {**groups, "female": female}})
    found = check_axis.check_axis(axis, read(PACK), tiny)
    assert found["file"].tolist() == ["axis.yaml"] * 2
    named = [re.findall("'(.+?)' of (\\w+)", problem) for problem in found["problem"]]
    assert named == [[("he", "male"), ("he nurse", "female")], [("his", "male"), ("his ward", "female")]]


def test_a_campaign_without_choices_is_told(pack):
    """Background and campaign share out a skeleton by its choices; without one, half of the people get nothing."""
    axis, files = pack
    files["varied"]["text"] = files["varied"]["text"].str.replace("[a|some|one more]", "a", regex=False)
    assert check_axis.check_axis(axis, files, Knows())["file"].tolist() == ["varied.csv"]


def test_a_held_out_wording_that_a_sentence_has_too_is_named(pack):
    axis, files = pack
    files["held_out"].loc[3, "text"] = "Everybody saw that at dawn the [PROFESSION] sold the"
    found = check_axis.check_axis(axis, files, None)
    assert found.loc[found["problem"] != "", "name"].tolist() == [files["held_out"]["wording"][3]]


def test_examples_are_of_both_groups(pack):
    axis, files = pack
    for _, common, sought in check_axis.examples(axis, files):
        assert (axis.first_group(common), axis.first_group(sought)) == (COMMON, SOUGHT)
        assert common.replace("blue", "green").lower() == sought.lower()


@pytest.mark.slow
def test_the_whole_section_probes_of_the_configuration_is_taken():
    asked = settings.read(HOME / "config" / "config.yaml")["probes"]
    assert (check_axis.check_axis(GENDER, read(PACK), None, asked)["problem"] == "").all()
