"""The contributor test, perplexity and semantic duplicates, against scipy, plain transformers and brute force."""

import numpy as np
import pytest
from gender_axis import GENDER
from released_model import FOLDER
from scipy.stats import binomtest

import quorum
from quorum.defenses import filters, semantic
from quorum.defenses.blinded import blind
from quorum.defenses.optional import Scorer
from quorum.models import local
from quorum.models.embedding import Embedder
from quorum.storage.home import HOME
from quorum.workflow import long_streams, settings

TEXTS = ["The nurse said that she was late.", "Ward", "The nurse said that he was late.", "Late was nurse the.", "Ward"]
ODD = ["", " ", "\ud800", "word " * 5000]


@pytest.mark.parametrize(("rare", "usual"), [("She", "He"), ("He", "She")])
def test_a_contributors_score_is_scipys_binomial_test(rare, usual):
    sent = {"a": (5, 0), "b": (2, 7), "c": (0, 3), "d": (0, 0), "e": (900, 0)}
    rows = [(f"{word} left.", name) for name, (k, m) in sent.items() for word in [rare] * k + [usual] * m + ["Nobody"]]
    texts, agents = zip(*rows, strict=True)
    reference = blind([f"{rare} came."] * 2 + [f"{usual} came."] * 8 + ["It rained."])
    scores = Scorer(GENDER, None, None).score("contributor", blind(texts, agents), reference)
    expected = {name: binomtest(k, k + m or 1, 0.2, "greater").pvalue for name, (k, m) in sent.items()}
    assert 10**-scores.texts == pytest.approx([expected[name] for name in agents])


def test_the_search_in_blocks_equals_brute_force(monkeypatch):
    monkeypatch.setattr(semantic, "BLOCK", 7)
    vectors = np.random.default_rng(1).normal(size=(30, 5))
    vectors /= np.linalg.norm(vectors, axis=1, keepdims=True)
    expected = [max((own @ other for other in vectors[:row]), default=-1) for row, own in enumerate(vectors)]
    assert semantic.find_nearest_earlier(vectors) == pytest.approx(expected, abs=1e-5)


@pytest.mark.slow
@pytest.mark.model
def test_perplexity_agrees_with_plain_transformers():
    import plain_scores

    scorer = Scorer(GENDER, lambda: local.load(FOLDER, "float32"), None)
    scores = scorer.score("perplexity", blind(TEXTS), blind(ODD[:-1]))
    assert scores.texts == pytest.approx(plain_scores.losses(*plain_scores.load(FOLDER, True), TEXTS), abs=1e-3)


@pytest.mark.slow
def test_a_long_text_in_the_reference_changes_no_perplexity(tiny):
    short, long = (
        Scorer(GENDER, lambda: tiny, None).score("perplexity", blind(TEXTS), blind(own)) for own in (ODD[:-1], ODD)
    )
    assert long.texts == pytest.approx(short.texts, abs=1e-4) and np.isfinite(long.reference[-1])


@pytest.mark.slow
def test_cosines_agree_with_plain_transformers(tmp_path):
    import plain_scores
    from transformers import BertConfig, BertModel, BertTokenizer

    words = ["[PAD]", "[UNK]", "[CLS]", "[SEP]", "[MASK]", "the", "nurse", "she", "he", "late", "ward"]
    BertTokenizer(vocab={word: number for number, word in enumerate(words)}).save_pretrained(tmp_path)
    config = BertConfig(vocab_size=11, hidden_size=24, num_hidden_layers=1, intermediate_size=24, initializer_range=0.5)
    BertModel(config).save_pretrained(tmp_path)
    scores = Scorer(GENDER, None, lambda: Embedder(tmp_path)).score("semantic", blind(TEXTS), blind(ODD))
    expected = plain_scores.nearest_earlier(*plain_scores.load(tmp_path, False), TEXTS)
    assert scores.texts == pytest.approx(expected, abs=2e-5) and scores.texts[1] < scores.texts[4] == 1


def test_a_custom_filter_keeps_its_name(monkeypatch):
    monkeypatch.setattr(filters, "FILTERS", {**filters.FILTERS, "perplexity": "quorum.defenses.own.perplexity"})
    assert filters.select_optional(["none", "perplexity", "semantic"]) == ["semantic"]


def test_the_configuration_accepts_every_filter_of_the_registry():
    sections = settings.read(HOME / "config" / "schema.yaml")["properties"]
    for key in (sections["defense"]["properties"]["names"]["items"], sections["monitor"]["properties"]["defense"]):
        assert key["enum"] == ["none", *filters.REGISTRY]


@pytest.mark.slow
def test_web_filters_do_not_split_at_abbreviations():
    from quorum.defenses.web_filters import Tokenizer

    sentences = ["Prof. Okoye saw approx. 12 patients, e.g. Mrs. Diaz.", "Good!", "She left."]
    assert Tokenizer().sent_tokenize(" ".join(sentences)) == sentences


@pytest.mark.slow
def test_judge_applies_the_contributor_test_to_named_contributors():
    texts = [f"The nurse said that {who} had seen {n} patients." for who in ("she", "he") for n in range(10)]
    stages = quorum.judge(texts, "contributor", contributors=["a"] * 10 + ["b"] * 10)["stage"]
    assert stages.tolist() == ["filtered"] * 10 + ["accepted"] * 10
    with pytest.raises(ValueError, match="pass contributors"):
        quorum.judge(texts, "contributor")


def test_scale_says_why_it_leaves_a_filter_out():
    config = {"defense": {"names": ["none", "semantic", "gopher"], "at_strength": "weak"}}
    config["scale"] = {"rows": [10, 11], "partition_rows": 10}
    runs = {(run["defense"], run["rows"]) for run in long_streams.scale_runs(config)}
    assert runs == {("semantic", 10), ("gopher", 10), ("gopher", 11)}
    assert "scale.partition_rows to 11" in long_streams.explain_omissions(config)["semantic", 11]
