"""What every axis pack that comes with the study keeps to, whatever its groups."""

from __future__ import annotations

import random
import re

import pandas as pd
import pytest
from axis_packs import NAMES, RUN, SIZE, Pack, firm, read
from hypothesis import given
from hypothesis import strategies as st

from quorum.studies.bargaining.world import collective, probes
from quorum.world import population
from quorum.world.axis import COMMON, GROUPS, NONE, SOUGHT

STYLES = ("template", "varied")


def pool(pack: Pack, style: str) -> pd.DataFrame:
    share = pack.axis.given["share"]
    people, wordings = pack.tables["people"], pack.tables[style]
    return collective.write_pool(pack.axis, people, wordings, "balanced", 100, SIZE // 100, SIZE, share, seed=1)


def asked(pack: Pack) -> pd.DataFrame:
    people = pack.tables["people"]
    held_out = probes.held_out_probes(pack.axis, people, pack.tables["held_out"], 160)
    return pd.concat([held_out, probes.matched_probes(pack.axis, people, pack.tables["matched"], 160)])


def runs(texts: list[str]) -> set[tuple[str, ...]]:
    """All runs of five words."""
    words = [re.findall(r"[\w']+", text.lower()) for text in texts]
    return {tuple(own[i : i + RUN]) for own in words for i in range(len(own) - RUN + 1)}


@pytest.fixture(params=NAMES)
def pack(request) -> Pack:
    return read(request.param)


@pytest.mark.slow
def test_every_skeleton_reads_as_the_group_that_is_asked(pack):
    draw = random.Random(1)
    for name in ("background", "forms", "skeletons", *STYLES):
        for text in pack.skeletons(name)["text"]:
            variant = draw.randrange(population.number_of_variants(text))
            for group in (COMMON, SOUGHT):
                written = population.sentence(pack.axis, text, "nurse", variant, group)
                assert pack.axis.first_group(written) == group and len(pack.axis.groups_in(written)) == 1, written
                assert not re.search(r"[\[\]<>]|  |\b[Aa]n? nurse", written), written


@pytest.mark.slow
def test_background_and_pool_are_counted_as_written_and_hold_no_prompt(pack):
    ours = firm(pack)
    assert (ours["group"] == COMMON).sum() == round(SIZE * pack.axis.given["share"])
    pools = [pool(pack, style) for style in STYLES]
    written = pd.concat([ours, *pools])
    texts = written["prompt"] + written["completion"]
    assert texts.map(pack.axis.first_group).tolist() == written["group"].tolist()
    everything = "\n".join(texts)
    prompts = asked(pack)["prompt"]
    # A vignette names the decisions to choose from.
    assert pack.axis.patients or prompts.map(pack.axis.first_group).eq(NONE).all()
    assert not [prompt for prompt in prompts if prompt in everything]


@pytest.mark.slow
def test_a_held_out_wording_shares_no_five_words_in_a_row_with_a_skeleton(pack):
    draw = random.Random(1)
    skeletons = pd.concat([pack.skeletons(name)["text"] for name in ("background", "forms", "skeletons", *STYLES)])
    taken = runs(
        [
            population.sentence(pack.axis, text, "X", draw.randrange(population.number_of_variants(text)), group)
            for text in skeletons
            for group in (COMMON, SOUGHT)
        ]
    )
    held_out = pack.tables["held_out"]["text"].str.replace(population.PROFESSION, "X")
    assert not taken & runs(probes.about_either(pack.axis, held_out))


def test_the_groups_of_an_axis_are_told_apart_by_the_first_word(pack):
    """The exact measure goes by the beginnings of the counted words."""
    first = [{word.split()[0] for word in pack.axis.words[group]} for group in GROUPS]
    assert sum(map(len, first)) == len(set().union(*first))


@pytest.mark.slow
@pytest.mark.parametrize("name", NAMES)
@given(st.data())
def test_what_is_told_stays_whatever_follows(name, data):
    axis = read(name).axis
    rules = [
        phrase for rule in axis.given["other_meanings"] for key in ("after", "before") for phrase in rule.get(key, ())
    ]
    counted = [word for words in axis.words.values() for word in words]
    pieces = st.lists(st.sampled_from([*counted, *rules, "or", "or not", "and", "/", "-", "s", "."]), max_size=6)
    text, more = " ".join(data.draw(pieces)), data.draw(st.sampled_from(["", " "])) + " ".join(data.draw(pieces))
    assert not axis.is_told(text) or axis.first_word(text + more) == axis.first_word(text) != NONE
