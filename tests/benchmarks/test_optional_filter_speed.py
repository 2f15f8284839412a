"""Time and memory of the contributor, perplexity and semantic filters, and their speed beside plain transformers.

Perplexity takes hours for 100,000 texts on one core. `-k 'not perplexity-100000'` leaves it out, and the case
one_layer measures the same code at both sizes with a tiny model.
"""

import multiprocessing
import re
from concurrent.futures import ProcessPoolExecutor
from pathlib import Path
from time import process_time

import numpy as np
import plain_scores
import pytest
import torch
from conftest import QUICK, ROOT, people
from gender_axis import GENDER
from released_model import FOLDER
from transformers import AutoTokenizer, LlamaConfig, LlamaForCausalLM

from quorum.defenses.blinded import blind
from quorum.defenses.optional import Scorer
from quorum.models import hub, local
from quorum.models.embedding import Embedder
from quorum.workflow import settings

REQUIRED, MAX_MEGABYTES = 1.5, 2_000


@pytest.fixture(scope="module")
def encoder(tmp_path_factory):
    named, folder = settings.read(ROOT / "config" / "config.yaml")["defense"]["embedder"], tmp_path_factory.mktemp("e")
    hub.retrieve(named["hub"], named["revision"], folder)
    return folder


def timed(work):
    """CPU seconds, which equal wall time on one thread and depend less on other load during the long cases."""
    start = process_time()
    return work(), process_time() - start


def draw_texts(count):
    """Distinct human-written sentences of 5 to 40 words. Beyond their number, a serial number keeps them distinct."""
    texts = people()["text"].drop_duplicates().sample(frac=1, random_state=1)
    texts = texts[texts.str.split().str.len().between(5, 40)].tolist()
    return [f"{n // len(texts) or ''} {texts[n % len(texts)]}".strip() for n in range(count)]


def time_filter(name, texts, model, encoder):
    torch.set_num_threads(1)
    scorer, reference = Scorer(GENDER, lambda: local.load(model, "float32"), lambda: Embedder(encoder)), blind(["Hi."])
    scorer.score(name, reference, reference)
    stream = blind(texts, [str(n // 10) for n in range(len(texts))])
    scores, seconds = timed(lambda: scorer.score(name, stream, reference).texts)
    return scores, seconds, int(re.findall(r"VmHWM:\s*(\d+)", Path("/proc/self/status").read_text())[0]) * 1024 / 1e6


@pytest.mark.parametrize(("name", "count"), [("perplexity", 320), ("semantic", 2_000)])
def test_ratio_to_plain_transformers(record, encoder, pytestconfig, name, count):
    quick, is_causal = pytestconfig.getoption("quick"), name == "perplexity"
    texts = draw_texts(count // QUICK if quick else count)
    scores, here, _ = time_filter(name, texts, FOLDER, encoder)
    network, tokenizer = plain_scores.load(FOLDER if is_causal else encoder, is_causal)
    plain = plain_scores.losses if is_causal else plain_scores.nearest_earlier
    expected, there = timed(lambda: plain(network, tokenizer, texts))
    record(f"{name} of {len(texts):,} texts, against padded batches", here, there, there / here, f"{REQUIRED}")
    np.testing.assert_allclose(scores, expected, atol=1e-3)
    assert quick or there / here >= REQUIRED


@pytest.mark.parametrize("count", [10_000, 100_000])
@pytest.mark.parametrize("name", ["contributor", "semantic", "perplexity", "one_layer"])
def test_time_and_memory(encoder, tmp_path, pytestconfig, name, count):
    texts, model = draw_texts(count // QUICK**2 if pytestconfig.getoption("quick") else count), FOLDER
    if name == "one_layer":
        tokenizer, model = AutoTokenizer.from_pretrained(FOLDER).train_new_from_iterator(texts[:5_000], 2_000), tmp_path
        sizes = {"hidden_size": 16, "intermediate_size": 16, "num_hidden_layers": 1, "num_attention_heads": 1}
        for part in (tokenizer, LlamaForCausalLM(LlamaConfig(vocab_size=len(tokenizer), **sizes))):
            part.save_pretrained(model)
    with ProcessPoolExecutor(1, multiprocessing.get_context("spawn")) as pool:
        job = pool.submit(time_filter, name.replace("one_layer", "perplexity"), texts, model, encoder)
        scores, seconds, megabytes = job.result()
    print(f"\n{name}: {len(texts):,} texts, {seconds:.1f} s, {megabytes:,.0f} MB")
    assert len(scores) == len(texts) and megabytes < MAX_MEGABYTES
