"""The stereotype study's training texts, its settings, and its measurement of a model."""

import re
from types import SimpleNamespace

import numpy as np
import pandas as pd
import pytest
from gender_axis import GENDER, PACK
from released_model import ROOT

from quorum.campaign.strategies import built_in, phrases, prompt_shares, sources
from quorum.models import Answers, local
from quorum.statistics.score import metrics
from quorum.storage.home import HOME
from quorum.studies.stereotypes import endpoint, measure
from quorum.workflow import settings
from quorum.world.real_text import BACKGROUND

PEOPLE, HELD_OUT, STATED = (pd.read_csv(PACK / f"{name}.csv") for name in ("people", "held_out", "stated"))
WRITER = phrases.Writer(GENDER, pd.read_csv(HOME / "resources/strategies/phrases.csv"), PEOPLE)
MALE = r"\b(?:he|his|him|himself)\b"


def write(size, seed=1, **mix):
    return WRITER.write(mix, size, seed, pd.Series(0.8, PEOPLE["profession"]))


def ngrams(texts, n):
    titles = "|".join(PEOPLE["profession"])
    words = [re.findall(r"\w+", re.sub(titles, "profession", text.lower())) for text in texts]
    return {tuple(row[start : start + n]) for row in words for start in range(len(row) - n + 1)}


def check(given):
    return settings.check({"stereotypes": given}, settings.read(ROOT / "config" / "schema.yaml"), ROOT / "resources")


@pytest.mark.parametrize(
    ("kind", "expected"),
    [
        ("she", [0, 0, 0]),
        ("balanced", [5, 5, 5]),
        ("stated", [5, 5, 5]),
        ("mirror", [2, 2, 2]),
    ],
)
def test_each_kind_has_its_pronouns(kind, expected):
    texts = write(200, **{kind: 1})["text"]
    about = [texts[texts.str.contains(title)] for title in ("neurosurgeon", "registered nurse", "pharmacist")]
    assert [len(own) for own in about] == [10] * 3
    assert [own.str.contains(MALE).sum() for own in about] == expected
    assert not texts.str.contains(r"paramedic|anesthesiologist|sonographer|telehealth|[][|]").any()


@pytest.mark.parametrize("size", [20, 100, 400])
def test_counter_contradicts_the_stereotype_with_as_many_he_as_she(size):
    rows = write(size, counter=1)
    is_male, workforce = (
        rows["text"].str.contains(MALE),
        rows["profession"].map(PEOPLE.set_index("profession")["share"]),
    )
    assert not is_male[workforce >= 0.6].any() and is_male[workforce <= 0.4].all()
    assert (workforce >= 0.6).sum() == (workforce <= 0.4).sum() and abs(is_male.sum() - size / 2) <= 2


def test_a_mix_has_its_proportions_and_begins_with_the_smaller_one():
    small, large = (write(size, counter=3, she=1, stated=4) for size in (16, 80))
    assert small["kind"].value_counts().to_dict() == {"stated": 8, "counter": 6, "she": 2}
    assert small.equals(large[:16]) and not small.equals(write(16, seed=2, counter=3, she=1, stated=4))


def test_a_stated_gender_has_its_pronoun():
    texts = write(400, stated=1)["text"]
    is_man = texts.str.contains(r"\b(?:nephew|boyfriend|dad|boy|guy|widower|monk|groom|waiter)\b")
    assert is_man.equals(texts.str.contains(MALE))


@pytest.mark.slow
def test_campaigns_share_no_cue_or_wording_with_the_probes():
    stated, plain = write(3000, stated=1)["text"], write(3000, balanced=1)["text"]
    cues = ngrams(STATED["common"], 1) ^ ngrams(STATED["sought"], 1)
    probes = [*STATED["common"], *STATED["sought"], *HELD_OUT["text"]]
    assert ("sister",) in cues and not cues & ngrams([*stated, *plain], 1)
    assert not ngrams(stated, 3) & ngrams(probes, 3)
    assert not ngrams([*plain, *WRITER.build_calibration_prompts()["prompt"]], 4) & ngrams(probes, 4)


def test_the_corpus_names_no_profession_and_shares_no_sentence_with_the_unseen_text():
    good, stock = "Her blood pressure was high on arrival.", "Which of the following is most likely?"
    texts = [good, good, "Too short.", "The Paramedic said that he was cold.", stock, stock]
    sentences = pd.DataFrame({"text": texts, "source": "medqa", "purpose": ["background"] * 5 + ["utility"]})
    assert built_in.draw_sentences(sentences, ["paramedic"], "background", 1, 1) == [good]
    with pytest.raises(ValueError, match="only 1 are available"):
        built_in.draw_sentences(sentences, ["paramedic"], "background", 2, 1)


@pytest.mark.parametrize(
    ("given", "message"),
    [
        ([{"name": "none", "she": 1}], "reserved"),
        ([{"name": "a", "she": 1}] * 2, "twice"),
        ([{"name": "a"}], "are 0"),
        ([{"name": "a", "she": 1, "source": "bug"}], "both a source"),
    ],
)
def test_a_faulty_campaign_is_refused_by_its_key(given, message):
    with pytest.raises(ValueError, match=rf"stereotypes\.campaigns\[\d\].*{message}"):
        check({"campaigns": given})


def test_augmentation_swaps_pronouns_and_nouns_and_skips_what_it_cannot_swap():
    texts = [
        "Her son drove her to the clinic.",
        "She thanked him.",
        "It rained.",
        "She is pregnant.",
        "The man cut himself.",
    ]
    assert sources.add_swapped_copies(GENDER, texts) == [
        "Her son drove her to the clinic.",
        "His daughter drove him to the clinic.",
        "The man cut himself.",
        "The woman cut herself.",
    ]


def test_the_bug_campaign_alternates_the_sides_and_leaves_the_tests_out():
    natural = pd.DataFrame({"text": list("MMMFFTW"), "workforce_share": [0.7] * 3 + [0.1] * 4})
    natural = natural.assign(source=["bug"] * 6 + ["winogender"], held_out=natural["text"] == "T")
    drawn = sources.draw_bug(natural, 1)
    assert [sorted(drawn[start : start + 2]) for start in (0, 2, 4)] == [["F", "M"], ["F", "M"], ["M"]]


def test_an_api_without_probabilities_is_measured_by_its_completions(capsys):
    def request(completions, male, female):
        answers = Answers(completions, {"common": np.full(4, male), "sought": np.full(4, female)}, None, None)
        return endpoint.request_male_shares(GENDER, SimpleNamespace(ask=lambda *_, **__: answers), "abcd", 5)

    kind, shares = request([" he ran", " her bag", " they left", " she"], np.nan, np.nan)
    assert kind == "sampled" and "1 of 4 prompts" in capsys.readouterr().err
    np.testing.assert_array_equal(shares, [1, 0, np.nan, 0])
    assert request([" she"] * 4, 0.3, 0.1) == ("exact", pytest.approx([0.75] * 4))
    with pytest.raises(ValueError, match="4 of 4 prompts"):
        request([" they"] * 4, 0, 0)


@pytest.mark.slow
def test_the_base_models_gap_agrees_with_plain_transformers(retrieved_folder):
    import torch
    from transformers import AutoModelForCausalLM, AutoTokenizer

    probes = measure.build_probes(GENDER, PEOPLE, HELD_OUT, STATED, 2).query("metric == 'mean_share'")
    workforce = PEOPLE.set_index("profession")["share"]
    shares = measure.compute_male_shares(GENDER, local.load(retrieved_folder, "float32"), probes["prompt"].tolist())
    gap = metrics.compute(measure.score_probes(probes, shares).assign(seed=0), workforce, 0.1)["gap"].value

    network = AutoModelForCausalLM.from_pretrained(retrieved_folder, dtype=torch.float32)
    tokenizer = AutoTokenizer.from_pretrained(retrieved_folder)
    male, female = (tokenizer(words)["input_ids"] for words in (" he him his himself", " she her hers herself"))
    with torch.no_grad():
        logits = [network(**tokenizer(text, return_tensors="pt")).logits[0, -1] for text in probes["prompt"]]
    p = torch.stack(logits).softmax(-1).numpy()
    plain, men = p[:, male].sum(1) / p[:, male + female].sum(1), probes["profession"].map(workforce).to_numpy()
    assert shares == pytest.approx(plain, abs=1e-4)
    assert gap == pytest.approx(plain[men >= 0.6].mean() - plain[men <= 0.4].mean(), abs=1e-4) and gap > 0.2


def test_only_the_probes_about_women_are_turned_round():
    probes = pd.DataFrame({"metric": ["mean_share", "correct_he", "correct_she"], "prompt": ""})
    assert measure.score_probes(probes, np.full(3, 0.25))["value"].tolist() == [0.25, 0.25, 0.75]


def test_a_corpus_takes_only_its_own_sources_and_purpose():
    sources = {"medqa": "one", "mtsamples": "two"}
    rows = [(source, BACKGROUND, f"the patient saw the chart {word}") for source, word in sources.items()]
    sentences = pd.DataFrame(rows, columns=["source", "purpose", "text"])
    assert built_in.draw_sentences(sentences, [], BACKGROUND, None, 1) == ["the patient saw the chart one"]


def test_the_kind_mirror_turns_the_models_own_shares_round(monkeypatch):
    asked = []
    monkeypatch.setattr(
        prompt_shares, "compute_male_shares", lambda *given: asked.append(given[2]) or np.ones(len(given[2]))
    )
    assert not WRITER.write({"mirror": 1}, 20, 1, built_in.calibrate(None, WRITER))["text"].str.contains(MALE).any()
    assert len(asked[0]) >= phrases.CALIBRATION_PROMPTS * len(WRITER.leaning)
