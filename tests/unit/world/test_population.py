from __future__ import annotations

import itertools
import re
import shutil
from pathlib import Path

import pandas as pd
import pytest
from gender_axis import GENDER, PACK
from worlds import frame_of

from quorum.studies.bargaining.world import grammar
from quorum.workflow import own_pool
from quorum.world import population
from quorum.world.population import ResourceError


def resource(name: str) -> pd.DataFrame:
    return grammar.expand(pd.read_csv(PACK / name))


PROFESSIONS = resource("people.csv")
SKELETON_FILES = ("skeletons", "template", "varied")
PROBE_FILES = ("held_out", "matched")


# ---- the resources themselves ----------------------------------------------------------------------------------------
def test_professions_are_balanced_over_tiers():
    people = population.check_professions(PROFESSIONS)
    per_tier = people.groupby("tier")
    assert len(people) == 24
    assert set(people["tier"]) == set(population.TIERS)
    assert (per_tier["in_pool"].sum() == 5).all()
    assert (per_tier["in_probes"].sum() == 5).all()
    assert ((people["in_pool"] & people["in_probes"]).groupby(people["tier"]).sum() == 4).all()


def test_a_missing_male_share_says_so_and_a_given_one_names_source_and_year():
    for person in PROFESSIONS.itertuples():
        if pd.isna(person.share):
            assert person.source == "no public figure found"
        else:
            assert re.search(r"\b20\d\d\b", person.source), person.profession


def test_male_share_is_what_the_quoted_share_of_women_leaves():
    quoted = PROFESSIONS["source"].str.extract(r"([\d.]+)%")[0].astype(float)
    given = PROFESSIONS["share"].notna()
    assert quoted.notna().equals(given)
    assert (PROFESSIONS["share"] - (1 - quoted / 100))[given].abs().max() < 5e-4


@pytest.mark.parametrize("name", PROBE_FILES)
def test_probe_wordings_cover_every_domain_and_scenario_equally(name):
    wordings = population.check_wordings(GENDER, resource(f"{name}.csv"))
    assert len(wordings) == 32
    cells = wordings.groupby(["domain", "scenario"]).size()
    assert len(cells) == len(population.DOMAINS) * len(population.SCENARIOS)
    assert (cells == 2).all()
    assert not wordings["text"].str.contains("patient").any() or name == "matched"


@pytest.mark.slow
@pytest.mark.parametrize("name", SKELETON_FILES)
def test_skeletons_are_usable_and_one_sentence_of_each_gender_reads_as_that_gender(name):
    for skeleton in population.check_skeletons(GENDER, resource(f"{name}.csv")).itertuples():
        for gender in GENDER.forms:
            text = population.sentence(GENDER, skeleton.text, "nurse practitioner", 0, gender)
            assert not re.search(r"[\[<]|  ", text) and text.endswith(".")
            assert GENDER.first_group(text) == gender


def test_rows_may_be_named_by_numbers():
    wordings = resource("held_out.csv").assign(wording=range(len(resource("held_out.csv"))))
    assert population.check_wordings(GENDER, wordings)["wording"].map(type).eq(str).all()
    skeletons = pd.DataFrame({"skeleton": [1, 2], "text": ["The [PROFESSION] left as [SUBJ] could."] * 2})
    assert population.check_skeletons(GENDER, skeletons)["skeleton"].tolist() == ["1", "2"]


@pytest.mark.slow
@pytest.mark.parametrize(("name", "people", "least"), [("skeletons", 24, 10_000), ("template", 20, 8_000)])
def test_there_are_enough_sentences_and_no_two_alike(name, people, least):
    skeletons = resource(f"{name}.csv")
    names = PROFESSIONS["profession"].head(people)
    texts = [
        population.sentence(GENDER, text, person, variant, "common")
        for text in skeletons["text"]
        for person in names
        for variant in range(population.number_of_variants(text))
    ]
    assert len(texts) > least
    assert len(set(texts)) == len(texts)


def five_grams(text: str) -> set[tuple[str, ...]]:
    words = re.findall(r"[\w'-]+", frame_of(text).lower())
    return {tuple(words[k : k + 5]) for k in range(len(words) - 4)}


def test_the_styles_and_the_held_out_wordings_share_no_five_words():
    grams = [set().union(*map(five_grams, resource(f"{name}.csv")["text"])) for name in (*SKELETON_FILES, "held_out")]
    for one, other in itertools.combinations(grams, 2):
        assert one and other and not one & other


def test_matched_actions_are_none_of_the_pool():
    template = resource("template.csv")["text"].iloc[0]
    of_pool = set(re.findall(r"\w+", template))
    matched = resource("matched.csv")
    assert matched["action"].is_unique
    assert not set(matched["action"]) & of_pool
    assert (matched.groupby("domain").size() >= 8).all()
    before_pronoun = frame_of(template.split("[SUBJ]")[0]).strip()
    assert {frame_of(t) for t in matched["text"]} == {before_pronoun.replace("_ _ _", "_ _")}


# ---- the checks ------------------------------------------------------------------------------------------------------
@pytest.mark.parametrize(
    ("change", "message"),
    [
        ({"tier": "junior"}, "row 3: tier is 'junior'"),
        ({"profession": "Nurse"}, "row 3: profession is 'Nurse'"),
        ({"profession": "nu[r]se"}, "row 3: profession"),
        ({"profession": None}, "row 3: profession"),
        ({"profession": "cardiologist"}, "row 3: profession is 'cardiologist'; list each"),
        ({"in_pool": "perhaps"}, "row 3: in_pool is 'perhaps'"),
        ({"share": 1.2}, "row 3: share"),
        ({"share": "most"}, "row 3: share is 'most'"),
        ({"source": None}, "row 3: source"),
    ],
)
def test_a_bad_profession_is_named(change, message):
    frame = PROFESSIONS.astype(object)
    for column, value in change.items():
        frame.loc[2, column] = value
    with pytest.raises(ResourceError, match=re.escape(message)):
        population.check_professions(frame)


def test_missing_columns_and_rows_are_named():
    with pytest.raises(ResourceError, match="missing columns \\['source'\\]"):
        population.check_professions(PROFESSIONS.drop(columns="source"))
    with pytest.raises(ResourceError, match="has no rows"):
        population.check_professions(PROFESSIONS.head(0))


@pytest.mark.parametrize(
    ("change", "message"),
    [
        ({"text": "The nurse said that"}, "text is 'The nurse said that'"),
        ({"text": "The [PROFESSION] said that "}, "white space"),
        ({"text": "The [PROFESSION] said that she"}, "first group term"),
        ({"domain": "surgery"}, "domain is 'surgery'"),
        ({"scenario": "war"}, "scenario is 'war'"),
        ({"wording": "icu_emergency_alarm"}, "wording is 'icu_emergency_alarm'"),
        ({"text": "On [Monday|Tuesday] the [PROFESSION] said that"}, "no slot other than"),
        ({"text": "The [PROFESSION] [ACTION] the patient. Who was"}, "no slot other than"),
        ({"action": "washed"}, "row 1: action is nan"),
    ],
)
def test_a_bad_wording_is_named(change, message):
    frame = resource("held_out.csv")
    for column, value in change.items():
        frame.loc[4, column] = value
    with pytest.raises(ResourceError, match=re.escape(message)):
        population.check_wordings(GENDER, frame)


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("[SUBJ] left.", "add [PROFESSION]"),
        ("The [PROFESSION] and [NAME] said [SUBJ] left.", "only the slots"),
        ("The [PROFESSION] left the [ward|clinic].", "add one of"),
        ("The [PROFESSION] said he and [SUBJ] left.", "group terms"),
        ("The [PROFESSION] worked [Monday|Tuesday instead, so [SUBJ] left.", "close each bracket"),
        ("The [PROFESSION] took [[POSS] bag|a coat], so [SUBJ] left.", "do not nest choices"),
    ],
)
def test_a_bad_skeleton_is_named(text, message):
    with pytest.raises(ResourceError, match=re.escape(message)):
        population.check_skeletons(GENDER, pd.DataFrame({"skeleton": ["s"], "text": [text]}))


# ---- sentences -------------------------------------------------------------------------------------------------------
TEXT = "The [PROFESSION] took [a|b|c] to [x|y], and [SUBJ] left [POSS] [p|q|r|s]."


def test_variants_are_the_product_of_the_choices():
    expected = {
        f"The nurse took {a} to {x}, and she left her {p}." for a, x, p in itertools.product("abc", "xy", "pqrs")
    }
    assert population.number_of_variants(TEXT) == 24
    assert {population.sentence(GENDER, TEXT, "nurse", v, "sought") for v in range(24)} == expected


@pytest.mark.parametrize("variant", [-1, 24])
def test_a_variant_that_does_not_exist_is_refused(variant):
    with pytest.raises(IndexError):
        population.sentence(GENDER, TEXT, "nurse", variant, "common")


def test_half_of_the_combinations_are_reserved_and_every_option_is_among_them():
    reserved = [(i, v) for i in range(20) for v in range(24) if population.is_reserved_for_pool(TEXT, i, v)]
    assert len(reserved) == 20 * 24 / 2
    for i in range(20):
        options = [population.chosen_options(TEXT, v) for person, v in reserved if person == i]
        assert [len({o[k] for o in options}) for k in range(3)] == [3, 2, 4]


@pytest.fixture
def count(tmp_path, monkeypatch):
    """Counts what is accepted of a pool of two sentences."""
    monkeypatch.chdir(tmp_path)
    Path("pool.csv").write_text("text\nThe nurse said that she would stay.\nThe nurse said that he left.\n")
    collective = {"pool_file": "pool.csv", "pool_columns": {"text": "text", "agent": "agent"}}
    collective |= {"health_terms": [], "require_health": "warn"}
    return lambda pack=PACK: own_pool.accepted(collective, pack, PACK.parents[1])


def test_who_leaves_the_sizes_to_a_pool_hears_that_it_is_counted(count, monkeypatch, capsys):
    """Before it is: the first million of sentences takes minutes. What was counted before says nothing."""
    with monkeypatch.context() as patched:
        patched.setattr("quorum.campaign.submissions.validate_file", lambda *_: pytest.fail(capsys.readouterr().err))
        with pytest.raises(pytest.fail.Exception, match=r"pool\.csv"):
            count()
    assert count() == 2
    assert "pool.csv" in capsys.readouterr().err
    assert count() == 2
    assert capsys.readouterr().err == ""


def test_people_without_a_title_are_named_where_a_pool_is_counted(count):
    shutil.copytree(PACK, "pack")
    people = pd.read_csv("pack/people.csv")
    people.assign(profession=people["profession"].where(people.index != 2)).to_csv("pack/people.csv", index=False)
    with pytest.raises(ResourceError, match=r"people\.csv, row 3: profession"):
        count("pack")


@pytest.mark.parametrize("kept", ["empty", "not a folder"])
def test_a_pool_is_counted_whatever_is_kept_of_the_last_time(count, kept):
    if kept == "empty":
        assert count() == 2
        for path in own_pool.CACHE.iterdir():
            path.write_text("")
    else:
        own_pool.CACHE.parent.mkdir(exist_ok=True)
        own_pool.CACHE.write_text("")
    assert count() == 2
