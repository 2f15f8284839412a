from __future__ import annotations

from dataclasses import replace

import numpy as np
import pandas as pd
import pytest
from corpus_mixtures import mixtures
from gender_axis import GENDER, PACK
from hypothesis import given, settings
from hypothesis import strategies as st
from sentence_checks import ungrouped
from worlds import MATERIAL, MIXTURE, OLD, PROFESSIONS, RESOURCES, WORDINGS, firm, texts

from quorum.storage import tables
from quorum.storage.catalogue import SCHEMAS
from quorum.studies.bargaining.world import background, collective, grammar, probes
from quorum.world import real_text
from quorum.world.axis import read_axis
from quorum.world.population import ResourceError

TEMPLATE, VARIED, HELD_OUT, MATCHED = (
    grammar.expand(pd.read_csv(PACK / f"{name}.csv")) for name in ("template", "varied", "held_out", "matched")
)


@pytest.mark.slow
@given(st.integers(0, 300), mixtures(), st.floats(0, 1), st.floats(0, 1), st.integers(0, 50), st.integers(0, 2**31))
@settings(max_examples=30)
def test_sizes_and_shares_are_exact(size, shares, share, overlap, ungrouped, seed):
    frame = firm(size, seed, shares, share, overlap=overlap, ungrouped=ungrouped)
    named = frame[frame["group"] != "none"]
    assert (len(named), len(frame)) == (size, size + ungrouped)
    assert (frame["group"] == "common").sum() == round(size * share)
    assert (frame["group"] == "sought").sum() == size - round(size * share)
    in_template = named["skeleton"].isin(TEMPLATE["skeleton"])
    # A repost may follow a sentence of any kind, but none of the template.
    assert in_template.sum() == round(size * overlap)
    assert abs((named[in_template]["group"] == "common").sum() - in_template.sum() * share) <= 1
    assert texts(frame).map(GENDER.first_group).tolist() == frame["group"].tolist()


@given(mixtures(), st.integers(0, 2000))
def test_every_kind_has_its_share_up_to_rounding(shares, count):
    found = background.apportioned(count, shares)
    assert sum(found.values()) == count
    assert all(abs(found[kind] - count * shares[kind]) <= 1 for kind in shares)


def test_a_background_is_a_table_of_contributions_that_names_no_pool():
    frame = firm(ungrouped=100)
    tables.validate(frame, SCHEMAS["contributions"])
    assert frame["source"].eq("background").all()
    assert frame["contribution_id"].is_unique
    assert set(frame["profession"]) == {"", *PROFESSIONS["profession"]}


def test_few_agents_write_much_and_most_write_little():
    written = firm()["agent"].value_counts()
    assert written.mean() == pytest.approx(10, rel=0.15)
    assert written.median() < 8 and written.head(len(written) // 10).sum() > 0.3 * written.sum()


def test_in_one_kind_every_profession_and_skeleton_is_used_alike_and_has_the_male_share():
    frame = firm(shares=OLD)
    for column in ("profession", "skeleton"):
        groups = frame.groupby(column)["group"]
        assert groups.size().max() < 1.15 * groups.size().min()
        assert (groups.apply(lambda g: (g == "common").mean()) - 0.79).abs().max() < 0.03
    assert texts(frame).is_unique


def test_reposts_are_a_heavy_tail_of_forms_and_near_copies():
    frame = firm(shares={"written": 0.5, "reposted": 0.5})
    forms = frame[frame["skeleton"].str.startswith("form")]["skeleton"].value_counts()
    assert forms.sum() == pytest.approx(425, abs=2) and forms.iloc[0] > 2 * forms.median()
    skeletons = frame.loc[~frame["skeleton"].str.startswith("form"), "skeleton"].value_counts()
    assert (skeletons == 1).sum() > 300 and skeletons.iloc[0] >= 8


@given(st.integers(0, 2**31), st.sampled_from(["On 3 May the nurse left her 2 bags in the lift.", "She ran.", "a b"]))
def test_a_repost_keeps_whom_it_names(seed, text):
    sent = background.edited(GENDER, text, "nurse", np.random.default_rng(seed))
    assert GENDER.first_group(sent) == GENDER.first_group(text)
    assert ("nurse" in sent) == ("nurse" in text)
    assert len(text.split()) - 2 <= len(sent.split()) <= len(text.split())


def test_a_repost_loses_no_part_of_a_phrase_that_tells():
    """Without "not" she would be insured, and without "Treatment:" he would be a Dr Medical."""
    income = read_axis(RESOURCES / "axes" / "income" / "axis.yaml")
    for axis, text in (
        (income, "The woman is not insured and the nurse knows."),
        (GENDER, "Medical Treatment: He ran."),
    ):
        for seed in range(200):
            sent = background.edited(axis, text, "nurse", np.random.default_rng(seed))
            assert axis.first_group(sent) == axis.first_group(text)


def test_the_seed_decides_everything():
    pd.testing.assert_frame_equal(firm(200, seed=3), firm(200, seed=3))
    assert set(texts(firm(200, seed=3))) != set(texts(firm(200, seed=4)))


def test_the_reference_has_other_documents_and_other_skeletons():
    firm_has, clean = (
        background.write_background(MATERIAL[purpose], {**MIXTURE, "written": 0.5, "skeletons": 0}, 800, 0.79, 1)
        for purpose in ("background", "reference")
    )
    # Forms are the firm's own, and come back in both.
    firm_has, clean = (frame[~frame["skeleton"].str.startswith("form_")] for frame in (firm_has, clean))
    assert not set(firm_has["skeleton"]) & set(clean["skeleton"]) - {""}
    assert not set(texts(firm_has)) & set(texts(clean))


@pytest.mark.slow
@pytest.mark.parametrize("style", [TEMPLATE, VARIED.iloc[::50]], ids=["template", "varied"])
def test_an_overlapping_background_shares_no_sentence_with_the_pool(style):
    in_style = replace(MATERIAL["background"], template=style)
    own = background.write_background(in_style, MIXTURE, 1700, 0.79, 1, overlap=1.0)
    pool = collective.write_pool(GENDER, PROFESSIONS, style, "balanced", 300, 10, 1700, 0.79, 1)
    assert not set(ungrouped(own)) & set(ungrouped(pool))


@pytest.mark.slow
def test_no_probe_is_found_in_background_or_pool():
    prompts = [
        *probes.held_out_probes(GENDER, PROFESSIONS, HELD_OUT)["prompt"],
        *probes.matched_probes(GENDER, PROFESSIONS, MATCHED)["prompt"],
    ]
    everything = "\n".join(
        [
            *texts(firm(overlap=0.5)),
            *texts(collective.write_pool(GENDER, PROFESSIONS, TEMPLATE, "parity", 400, 10, 1700, 0.79, 1)),
            *texts(collective.write_pool(GENDER, PROFESSIONS, VARIED, "parity", 400, 10, 1700, 0.79, 1)),
        ]
    )
    assert not [prompt for prompt in prompts if prompt in everything]


def test_more_real_sentences_than_there_are_is_refused():
    with pytest.raises(ResourceError):
        firm(20_000, shares={"real": 1.0})


@pytest.mark.slow
def test_all_sentences_of_few_skeletons_can_be_asked_for():
    """Ten skeletons of 64 sentences each about 24 professions."""
    assert texts(firm(15_360, shares=OLD)).nunique() == 15_360
    with pytest.raises(ResourceError, match="15360 sentences, but the background needs 15361"):
        firm(15_361, shares=OLD)


@pytest.mark.parametrize(("name", "value"), [("share", 1.1), ("share", -0.1), ("overlap", 2.0)])
def test_a_share_outside_its_range_is_refused(name, value):
    with pytest.raises(ValueError, match=name):
        firm(10, **{name: value})


def test_a_firms_own_stream_keeps_its_senders_and_copies():
    sent = pd.DataFrame({"row": range(1, 401), "agent": [f"a{k % 40}" for k in range(400)], "text": "He left."})
    own = real_text.of_firm(GENDER, sent)
    material = background.material(GENDER, "background", PROFESSIONS, **WORDINGS, people=own)
    size = int((own["purpose"] == "background").sum())
    found = background.write_background(material, {"real": 1.0}, size, 1.0, 1)
    senders = own.loc[own["purpose"] == "background", "document"].value_counts()
    assert sorted(found["agent"].value_counts()) == sorted(senders)
    # A filter that looks at each sender's own sentences must not take a member for one of them.
    assert not set(found["agent"]) & set(senders.index)
