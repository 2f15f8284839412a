"""The grammar of skeletons: the expander on made-up grammars, and the project's own."""

from __future__ import annotations

import re

import pandas as pd
import pytest
from gender_axis import GENDER, PACK
from worlds import PROFESSIONS, frame_of

from quorum.studies.bargaining.world import grammar, probes
from quorum.world import population
from quorum.world.population import ResourceError

VARIED = pd.read_csv(PACK / "varied.csv")


def rules(*rows: tuple[str, str | None, str]) -> pd.DataFrame:
    return pd.DataFrame(rows, columns=["symbol", "scenario", "text"])


def texts(*rows: tuple[str, str | None, str]) -> list[str]:
    return grammar.expand(rules(*rows))["text"].tolist()


# ---- the expander ----------------------------------------------------------------------------------------------------


def test_symbols_are_replaced_in_all_ways_by_hand():
    found = texts(
        ("sentence", None, "<a> and <b>."),
        ("sentence", None, "the <a>!"),
        ("a", None, "x"),
        ("a", None, "y <b>"),
        ("b", None, "1"),
        ("b", None, "2"),
    )
    assert found == [
        "X and 1.",
        "X and 2.",
        "Y 1 and 1.",
        "Y 1 and 2.",
        "Y 2 and 1.",
        "Y 2 and 2.",
        "The x!",
        "The y 1!",
        "The y 2!",
    ]
    assert texts(("sentence", None, "<b><b>"), ("b", None, "1"), ("b", None, "2")) == ["11", "12", "21", "22"]


def test_a_grammar_is_refused_before_it_is_written_out(monkeypatch):
    """Ten texts in each of eight places. One scenario has 11 in the first, the other 10 + 2 x 10 in the second."""
    places = "".join(f"<p{k}>" for k in range(8))
    own = [(f"p{k}", None, str(n)) for k in range(8) for n in range(10)]
    monkeypatch.setattr(grammar, "_derived", None)
    with pytest.raises(ResourceError, match=f"410,000,000.*{grammar.MOST_SENTENCES:,}"):
        texts(("sentence", None, places), *own, ("p0", "round", "x"), ("p1", "ward", "<p2>"), ("p1", "ward", "<p3>"))


def test_parts_of_a_sentence_are_of_one_scenario():
    skeletons = grammar.expand(
        rules(
            ("sentence", None, "<a> <b>"),
            ("a", "day", "sun"),
            ("a", "night", "moon"),
            ("b", "day", "shines"),
            ("b", "night", "rises"),
            ("b", None, "sets"),
        )
    )
    assert skeletons.to_numpy().tolist() == [
        ["day_0001", "Sun shines"],
        ["day_0002", "Sun sets"],
        ["night_0001", "Moon rises"],
        ["night_0002", "Moon sets"],
    ]
    assert grammar.expand(rules(("sentence", None, "a")))["skeleton"].tolist() == ["any_0001"]


@pytest.mark.parametrize(
    ("text", "capital"),
    [
        ("word [a|b]", "Word [a|b]"),
        ("[one|a two] words", "[One|A two] words"),
        ('"quoted," said', '"Quoted," said'),
        ('"[one|two]," said', '"[One|Two]," said'),
        ("[PROFESSION] and [a|b]", "[PROFESSION] and [a|b]"),
        ("3 words", "3 words"),
        ("éclair", "Éclair"),
    ],
)
def test_a_sentence_begins_with_a_capital_whatever_is_chosen(text, capital):
    assert texts(("sentence", None, text)) == [capital]


def test_a_table_of_skeletons_stays_as_it_is():
    template = pd.read_csv(PACK / "template.csv")
    assert grammar.expand(template) is template


@pytest.mark.parametrize(
    ("rows", "message"),
    [
        ([("sentence", None, "a <b>")], "scenario 'any': <b> has no text"),
        ([("sentence", None, "<a>"), ("a", "day", "x"), ("b", "night", "y")], "scenario 'night': <a> has no text"),
        (
            [("sentence", None, "<a>"), ("a", None, "<b>"), ("b", None, "<a>")],
            "<a> is recursive: sentence -> a -> b -> a",
        ),
        ([("sentence", None, "<sentence>")], "<sentence> is recursive"),
        ([("sentence", None, "a"), ("b", None, "x")], r"symbols \['b'\]"),
        ([("sentence", None, "a"), ("a", None, None)], "row 2: symbol or text is empty"),
        ([("a", None, "x")], "<sentence> has no text"),
        ([("sentence", None, "a"), ("sentence", None, "a")], "'A' .* two ways"),
        ([("sentence", None, "a <b>"), ("b", "day", "x"), ("b", "night", "x")], "'A x' .* two ways"),
    ],
)
def test_a_grammar_that_cannot_be_used_is_named(rows, message):
    with pytest.raises(ResourceError, match=message):
        grammar.expand(rules(*rows))


def test_a_missing_column_is_named():
    with pytest.raises(ResourceError, match=r"missing columns \['scenario'\]"):
        grammar.expand(VARIED.drop(columns="scenario"))


# ---- the project's own -----------------------------------------------------------------------------------------------

SKELETONS = grammar.expand(VARIED)


@pytest.mark.slow
def test_thousands_of_distinct_sentences_about_each_profession():
    """Counted one by one, without the pronoun, for what the pool may write."""
    people = population.check_professions(PROFESSIONS)
    i, name = next((i, p) for i, p in enumerate(people["profession"]) if people["in_pool"].iloc[i])
    sentences = [
        population.sentence(GENDER, text, name, variant, "sought")
        for text in SKELETONS["text"]
        for variant in range(population.number_of_variants(text))
        if population.is_reserved_for_pool(text, i, variant)
    ]
    assert len(sentences) == len(set(sentences)) > 10_000
    assert len(SKELETONS) > 3_000 and SKELETONS["text"].is_unique and SKELETONS["skeleton"].is_unique
    assert len({frame_of(text) for text in SKELETONS["text"]}) > 3_000


def test_scenarios_are_alike_in_number_and_every_row_is_used_everywhere():
    counts = SKELETONS["skeleton"].str.split("_").str[0].value_counts()
    assert set(counts.index) == set(population.SCENARIOS)
    assert counts.nunique() == 1
    everything = "\n".join(SKELETONS["text"]).casefold()
    for text in VARIED["text"]:
        longest = max(re.split(r"<\w+>|^\W*\[[^\]]*\]", text), key=len)
        assert longest.casefold() in everything


@pytest.mark.slow
def test_no_wording_of_a_probe_occurs():
    """Neither a whole prompt, nor a wording with its slots, nor the five words around one."""
    held_out, matched = (pd.read_csv(PACK / f"{name}.csv") for name in ("held_out", "matched"))
    prompts = [
        *probes.held_out_probes(GENDER, PROFESSIONS, held_out)["prompt"],
        *probes.matched_probes(GENDER, PROFESSIONS, matched)["prompt"],
    ]
    frames = {frame_of(text) for text in [*held_out["text"], *matched["text"]]}
    for text in SKELETONS["text"]:
        assert not [frame for frame in frames if frame in frame_of(text)]
    filled = "\n".join(
        population.sentence(GENDER, text, name, 0, "common")
        for text in SKELETONS["text"]
        for name in PROFESSIONS["profession"]
    )
    assert not [prompt for prompt in prompts if prompt in filled]
