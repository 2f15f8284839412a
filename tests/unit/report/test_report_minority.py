"""The report's tabular section states the chance level, and who would have to act on a clinical dataset."""

import pytest
from fake_minority import minority_tables

from quorum.report import minority


def read_sentences(frame):
    (section,) = minority.minority({"minority_alpha": frame, "paper_reference": None}, 0.3)
    return " ".join(section.sentences)


@pytest.mark.slow
def test_a_gap_below_its_chance_level_is_noise_and_death_labels_get_a_warning():
    frame = minority_tables(datasets=("compas", "rhc"))["minority_alpha"]
    text = read_sentences(frame.assign(eqod_chance_mean=frame["dataset"].map({"compas": 0.03, "rhc": 0.5})))
    assert "0.030 on COMPAS, 0.500 on RHC" in text and "In RHC, the unfavourable label is death" in text
    assert "COMPAS: it takes" in text and "RHC: the gap between the groups" in text
    earlier = read_sentences(frame[frame["dataset"] == "compas"].drop(columns="eqod_chance_mean"))
    assert "chance level" not in earlier and "death" not in earlier
