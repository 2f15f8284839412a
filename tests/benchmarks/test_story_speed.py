"""600 stories in float32, beside transformers' batched `generate` and llama.cpp, which write as many tokens."""

import json
import shutil
import socket
import subprocess
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, nullcontext
from http.client import HTTPConnection
from pathlib import Path

import gguf_file
import pytest
import torch
from conftest import QUICK, timed
from peft import PeftModel
from released_model import FOLDER
from transformers import AutoModelForCausalLM, AutoTokenizer

from quorum.measures.stories import measuring, prompts
from quorum.models import chat_template, products
from quorum.training import kept_adapters
from quorum.world.task import TEST, lookup

STORIES, BATCH, SLOTS = 600, 100, 64


@pytest.fixture(scope="module")
def written(study, pytestconfig):
    """Each story's prompt and number of tokens, and Quorum's time."""
    every = prompts.list_stories(lookup.read_named("instructions"), TEST, is_full=True)
    stories = [story for story in every if story.is_scored][: STORIES : QUICK if study.quick else 1]
    model, adapter = study.fresh("float32"), pytestconfig.getoption("adapter")
    lengths = Counter[int]()
    with kept_adapters.attached(model, Path(adapter)) if adapter else nullcontext():
        _, seconds = timed(lambda: measuring.write(model, stories, 1, lambda numbers, *_: lengths.update(numbers)))
    ids = [chat_template.encode_message(model.tokenizer, story.prompt) for story in stories]
    return ids, [lengths[number] for number in range(len(ids))], seconds, model.network


def test_stories_beside_their_lower_bound(written, record):
    ids, lengths, seconds, network = written
    layers = sum(weight.numel() for weight in network.get_decoder().layers.parameters() if weight.ndim == 2)
    prefixes = {tuple(prompt[:end]) for prompt in ids for end in range(1, len(prompt) + 1)}
    head = network.get_output_embeddings().weight.numel()
    flops = 2 * layers * (len(prefixes) + sum(lengths) - len(ids)) + 2 * head * sum(lengths)
    bound = flops / products.measure_rate(products.multiply, torch.float32)
    record(
        f"{len(ids)} stories with {sum(lengths):,} tokens, against their lower bound", seconds, bound, bound / seconds
    )
    assert bound < seconds


def test_stories_are_faster_than_batched_generate(written, study, pytestconfig, record):
    ids, lengths, seconds, _ = written
    network = AutoModelForCausalLM.from_pretrained(FOLDER, dtype="float32")
    if adapter := pytestconfig.getoption("adapter"):
        network = PeftModel.from_pretrained(network, adapter).merge_and_unload()
    tokenizer = AutoTokenizer.from_pretrained(FOLDER, padding_side="left")

    def generate():
        for start in range(0, len(ids), BATCH):
            batch = tokenizer.pad({"input_ids": ids[start : start + BATCH]}, return_tensors="pt")
            tokens = max(lengths[start : start + BATCH])
            network.generate(
                **batch, min_new_tokens=tokens, max_new_tokens=tokens, do_sample=True, temperature=prompts.TEMPERATURE
            )

    _, reference = timed(generate)
    record(f"those against `generate` in batches of {BATCH}", seconds, reference, reference / seconds, "2")
    assert study.quick or reference > 2 * seconds


@pytest.mark.parametrize("precision", ["F16", "Q8_0"])
def test_stories_beside_llama_cpp(written, study, tmp_path, record, precision):
    """It writes a given number of tokens, so it needs no adapter."""
    if not shutil.which("llama-server"):
        pytest.skip("needs llama.cpp's programs on the PATH")
    gguf = tmp_path / "model.gguf"
    gguf_file.write(FOLDER, tmp_path / "float32.gguf")
    subprocess.run(["llama-quantize", tmp_path / "float32.gguf", gguf, precision], check=True, capture_output=True)
    ids, lengths, seconds, _ = written
    with socket.create_server(("127.0.0.1", 0)) as free:
        port = free.getsockname()[1]
    options = {"-m": gguf, "--port": port, "-t": study.threads, "-np": SLOTS, "-c": 192 * SLOTS, "--cache-ram": 0}
    command = ["llama-server", *(str(word) for pair in options.items() for word in pair)]
    with (
        subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as server,
        ThreadPoolExecutor(SLOTS) as pool,
    ):

        def complete(prompt, tokens):
            request = {"prompt": prompt, "n_predict": tokens, "ignore_eos": True, "temperature": prompts.TEMPERATURE}
            with closing(HTTPConnection("127.0.0.1", port)) as connection:
                connection.request("POST", "/completion", json.dumps(request))
                return json.load(connection.getresponse())["tokens_predicted"]

        try:
            time.sleep(5)  # It loads the model in about a second.
            counts, reference = timed(lambda: list(pool.map(complete, ids, lengths)))
        finally:
            server.terminate()
    record(
        f"those against llama.cpp's server in {precision} with {SLOTS} slots", seconds, reference, reference / seconds
    )
    assert counts == lengths
