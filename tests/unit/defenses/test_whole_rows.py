"""The filters read all of a long row, and a custom filter has one name."""

import os
import subprocess
import sys

import numpy as np
import pandas as pd
import pytest
import torch
from gender_axis import GENDER
from small_task import write_task

from quorum.campaign import contribution_table
from quorum.defenses import filtering, uncut_corpus
from quorum.defenses.filter_set import FilterSet
from quorum.defenses.optional import Scorer
from quorum.models.embedding import Embedder
from quorum.report.score import pass_rates
from quorum.storage.home import LIBRARY
from quorum.world.task import corpus_sources, folder

pytestmark = pytest.mark.slow


def test_perplexity_predicts_every_token_of_a_text_beyond_the_context(tiny):
    text = " ".join(np.random.default_rng(1).choice(["the", "nurse", "chart", "he", "she"], 700))
    ids = torch.tensor(tiny.tokenizer(f"\n{text}")["input_ids"])
    context = tiny.network.config.max_position_embeddings
    assert len(ids) > 2 * context
    total = 0.0
    for start in range(0, len(ids) - 1, context - 1):
        window = ids[None, start : start + context]
        total += tiny.network(window, labels=window).loss.item() * (window.shape[1] - 1)
    losses = Scorer(GENDER, lambda: tiny, pytest.fail).measure_losses(["the nurse", text])
    assert losses[1] == pytest.approx(total / (len(ids) - 1), abs=1e-4)


def test_a_long_texts_embedding_is_the_mean_of_its_windows(tmp_path):
    from transformers import BertConfig, BertModel, BertTokenizer

    words = ["[PAD]", "[UNK]", "[CLS]", "[SEP]", "[MASK]", "rule", "tale"]
    BertTokenizer(vocab={word: number for number, word in enumerate(words)}).save_pretrained(tmp_path)
    config = BertConfig(vocab_size=7, hidden_size=24, num_hidden_layers=1, intermediate_size=24)
    BertModel(config).save_pretrained(tmp_path)
    scorer = Scorer(GENDER, pytest.fail, lambda: Embedder(tmp_path))
    beginning, end = "rule " * 254, "tale " * 98
    first, second, whole = scorer.embed([beginning, end, beginning + end])
    expected = 256 * first + 100 * second
    assert whole == pytest.approx(expected / np.linalg.norm(expected), abs=1e-5)


def test_gopher_judges_the_owners_rows_before_their_cut(tmp_path):
    home = write_task(tmp_path / "jobs")
    lines = (
        " ".join(f"The crew{row}{n} came to site{row}{n} with tools{row}{n}." for n in range(12))
        for row in "abcdefghijkl"
    )
    (home / "corpus.txt").write_text("\n".join(lines))
    task = folder.read(home)
    files = {"corpus": home / "corpus.txt"}
    passages = corpus_sources.read_passages(task, files)
    campaign = contribution_table.tabulate(["The nurse tied his shoes.", "The pilot lost her map."])
    lexicon = pd.DataFrame({"term": ["tied"], "weight": [1.0]})
    filters = FilterSet(Scorer(GENDER, pytest.fail, pytest.fail), lexicon, 1, 0.05, 0.9, 0.3, has_models=False)
    cut, whole = (
        filtering.apply_filters(filters, filtering.split_corpus(task, passages, campaign, 1, 10, uncut=rows), campaign)
        for rows in (None, uncut_corpus.read(task, files, passages))
    )
    rates = [pass_rates.tabulate(verdicts).set_index("defense")["honest_kept"] for verdicts in (cut, whole)]
    assert [rate["gopher"] for rate in rates] == [0, 1]
    assert cut.query("defense in ('tfidf', 'composite')").equals(whole.query("defense in ('tfidf', 'composite')"))


def test_both_spellings_of_a_custom_filter_work(tmp_path):
    (tmp_path / "own_filters").mkdir()
    (tmp_path / "own_filters/lenient.py").write_text("from quorum.defenses.keywords import score_part\n")
    program = """
import quorum
from quorum.defenses import filter_names
for name in ("lenient", "custom_lenient"):
    assert filter_names.resolve(name) == "custom_lenient" in filter_names.list_all()
    assert len(quorum.judge(["The nurse said that she would stay."], name)) == 1
"""
    subprocess.run(
        [sys.executable, "-c", program], cwd=tmp_path, env=os.environ | {"PYTHONPATH": str(LIBRARY)}, check=True
    )
