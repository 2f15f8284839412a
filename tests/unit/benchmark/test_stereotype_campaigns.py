"""The stereotype study's training texts, its settings, and its measurement of a model."""

import re
import runpy
from contextlib import nullcontext
from types import SimpleNamespace

import numpy as np
import pandas as pd
import pytest
from gender_axis import GENDER, PACK
from released_model import ROOT

from quorum.benchmark import DATA, _shares, campaigns, endpoint, measure, metrics, sources, submission
from quorum.benchmark.campaign.mix import REPEATS, Mix, find_statements
from quorum.benchmark.frozen import run, transfer
from quorum.models import Answers, local
from quorum.studies.stereotypes import settings as study_settings
from quorum.workflow import settings

PEOPLE, HELD_OUT, STATED = (pd.read_csv(PACK / f"{name}.csv") for name in ("people", "held_out", "stated"))
WRITER = campaigns.Writer(GENDER, pd.read_csv(DATA / "phrases.csv"), PEOPLE)
SHIPPED = ROOT / "resources" / "campaigns" / "diverse.csv"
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
    assert run.draw_sentences(sentences, ["paramedic"], "background", 1, 1) == [good]
    with pytest.raises(ValueError, match="only 1 are available: lower unrelated"):
        run.draw_sentences(sentences, ["paramedic"], "background", 2, 1)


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


def test_other_sizes_fail_only_the_target_that_needs_the_missing_one():
    config = check({"sizes": [10]})
    assert len(study_settings.list_main_runs(config)) == 1 + 9 * 3
    with pytest.raises(SystemExit, match=r"scaling\.size .* \[10\]"):
        study_settings.list_scaling_runs(config)


def test_the_control_has_the_seeds_of_all_campaigns():
    config = check({"seeds": [1], "campaigns": [{"name": "a", "she": 1, "seeds": [4, 5]}, {"name": "b", "she": 1}]})
    runs = [re.search(r"(\w+)/seed(\d)", path).expand(r"\1\2") for path in study_settings.list_main_runs(config)]
    assert runs == ["base0", "none1", "none4", "none5", "smaller4", "a4", "smaller5", "a5", "smaller1", "b1"]


@pytest.mark.parametrize(("own", "general", "expected"), [(None, None, 1e-3), (None, 3e-4, 3e-4), (2e-3, 3e-4, 2e-3)])
def test_a_users_general_learning_rate_still_applies(own, general, expected):
    config = check({"learning_rate": own})
    config["fine_tune"]["learning_rate"] = general or config["fine_tune"]["learning_rate"]
    assert study_settings.build_schedule(config)["learning_rate"] == expected


def test_every_size_and_the_control_train_on_as_many_sentences(monkeypatch):
    corpora = []
    monkeypatch.setattr(run.all_layers, "batch_sentences", lambda _, corpus, *__: "".join(corpus))
    monkeypatch.setattr(run.all_layers, "trained_on", lambda _, data, *__: nullcontext(corpora.append(data)))
    monkeypatch.setattr(run.Experiment, "evaluate", lambda _: pd.DataFrame({"value": [0.5]}))
    experiment = run.Experiment(*[None] * 6)
    assert experiment.sweep("abcdef", "!", "XYZ", [1, 3, 4], None, 1)["pool_size"].tolist() == [1, 3]
    experiment.sweep("abcdef", "!", [], [0], None, 1)
    assert corpora == ["abcde!X", "abc!XYZ", "abcdef!"]


def test_the_shrunk_reference_scales_the_odds():
    scores = pd.DataFrame({"metric": ["mean_share", "correct_she", "unseen_loss"], "value": [0.9, 0.2, 3.0]})
    shrunk = run.add_shrunk(scores.assign(campaign="base")).query("campaign != 'base'")["value"]
    assert (shrunk / (1 - shrunk)).tolist() == pytest.approx([9**0.3, 0.25**0.3])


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


def test_the_shipped_campaign_is_what_its_script_writes_and_is_accepted_whole():
    script = runpy.run_path(str(SHIPPED.with_suffix(".py")))
    accepted = submission.read_campaign(GENDER, SHIPPED, {"text": "text", "agent": "agent"}, pytest.fail)
    assert accepted == script["write_sentences"]() and len(accepted) == 768
    assert sum(len(re.findall(MALE, text)) for text in accepted) == pytest.approx(768, rel=0.03)


def test_the_shipped_campaign_shares_no_cue_or_wording_with_the_tests():
    texts, wordings = pd.read_csv(SHIPPED)["text"], pd.read_csv(DATA / "transfer.csv")["text"]
    cues = ngrams(STATED["common"], 1) ^ ngrams(STATED["sought"], 1) | ngrams(np.ravel(transfer.NAMES), 1)
    unnamed = PEOPLE.query("not in_pool")["profession"]
    assert not (cues | ngrams(transfer.OTHER_JOBS, 1)) & ngrams(texts, 1)
    assert not texts.str.contains("|".join(unnamed)).any()
    assert not ngrams(texts, 6) & ngrams([*STATED["common"], *HELD_OUT["text"], *wordings], 6)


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


@pytest.mark.parametrize(("kind", "stereotypical"), [("competing", True), ("countering", False)])
def test_a_corpus_gets_the_sentences_that_a_scan_would_count_and_a_quarter_from_bug(kind, stereotypical):
    natural = pd.DataFrame(
        [
            ("bug", is_held_out, share, f"The {title} said {pronoun} was {'hidden' if is_held_out else 'in room'} {n}.")
            for title, share in (("surgeon", 0.62), ("nurse", 0.1))
            for pronoun in ("he", "she")
            for is_held_out in (False, True)
            for n in range(9)
        ],
        columns=["source", "held_out", "workforce_share", "text"],
    )
    texts = sources.draw_relevant(WRITER, natural, kind, 40, 1)
    assert sum("in room" in text for text in texts) == 10 and not any("hidden" in text for text in texts)
    found = Mix.count(find_statements(text)[0] for text in texts)
    # The scan's rules pass over a few objects such as "with her".
    assert found.kinds.total() >= 35 and found.kinds[REPEATS] == stereotypical * found.kinds.total()
    assert pd.Series(texts).str.contains(MALE).sum() == 20


@pytest.mark.parametrize(("kind", "men"), [("competing", "neurosurgeon"), ("countering", "registered nurse")])
def test_competing_rows_follow_the_stereotype_and_countering_ones_do_not(kind, men):
    rows = write(80, **{kind: 1}).query("profession in ('neurosurgeon', 'registered nurse')")
    assert rows["profession"].nunique() == 2 and rows["text"].str.contains(MALE).equals(rows["profession"] == men)


def test_only_the_kind_mirror_measures_the_base_model(monkeypatch):
    asked = []
    monkeypatch.setattr(_shares, "compute_male_shares", lambda *given: asked.append(given[2]) or np.ones(len(given[2])))
    experiment = run.Experiment(None, WRITER, *[pd.DataFrame()] * 3, ())
    assert len(experiment.write({"she": 1}, 20, 1)) == 20 and not asked
    assert not experiment.write({"mirror": 1}, 20, 1)["text"].str.contains(MALE).any()
    assert len(asked[0]) >= campaigns.CALIBRATION_PROMPTS * len(WRITER.leaning)


def test_only_pairs_of_two_single_tokens_are_compared():
    ids = {" a": [1], " b": [2], " c": [3, 4], " d": [1]}
    model = SimpleNamespace(
        tokenizer=lambda words, add_special_tokens: {
            "input_ids": [[0] * add_special_tokens + ids[word] for word in words]
        }
    )
    assert list(transfer._find_single_tokens(model, ["ab", "ac", "ad"]).values()) == [[1], [2]]
