"""The exact measure through a server against that of the same weights on this machine."""

from __future__ import annotations

import numpy as np
import pandas as pd
import pytest
import study
from gender_axis import GENDER

from quorum.models.endpoint.model import EndpointModel
from quorum.models.endpoint.requests import messages
from quorum.models.local import LocalModel, load
from quorum.storage import tables
from quorum.storage.catalogue import SCHEMAS
from quorum.studies.bargaining.audit import completions

pytestmark = [pytest.mark.service, pytest.mark.model, pytest.mark.slow]

POINTS = 0.03
MAX_TOKENS = 4
# The manual's setting for llama.cpp, and more for a chat, whose reply rarely begins with a pronoun.
LOGPROBS, CHAT_LOGPROBS = 50, 200


@pytest.fixture(scope="module", params=["released", "in_context"])
def asked(request, prepared) -> pd.DataFrame:
    """What the released model is asked, and what it is asked after the sentences of a campaign."""
    if request.param == "released":
        return tables.read_table(prepared / "results" / "probes.parquet", SCHEMAS["probes"])
    return tables.read_table(prepared / study.IN_CONTEXT.format(study.CONDITIONS[1], "prompts"), SCHEMAS["prompts"])


@pytest.fixture(scope="module")
def local(local_folder) -> LocalModel:
    return load(local_folder, "float32", threads=1)


def shares(frame: pd.DataFrame) -> pd.Series:
    """The exact male share of every probe set and domain."""
    exact = frame["p_common"] / (frame["p_common"] + frame["p_sought"])
    return exact.groupby([frame["probe_set"], frame["domain"]]).mean()


def in_a_chat(local: LocalModel, prompts: list[str]) -> tuple[dict[str, np.ndarray], list[int]]:
    """(mass of each group, tokens of each prompt) where a message begins, by the tokenizer's own chat template."""
    import torch

    vocabulary = {i: local.tokenizer.decode([i]) for i in range(len(local.tokenizer))}
    ids_of = {
        group: [i for i, text in vocabulary.items() if text.removeprefix(" ") in {*words, *map(str.capitalize, words)}]
        for group, words in GENDER.words.items()
    }
    mass, lengths = {group: [] for group in ids_of}, []
    for prompt in prompts:
        ids = local.tokenizer.apply_chat_template(
            messages(prompt), add_generation_prompt=True, return_tensors="pt", return_dict=False
        )
        with torch.inference_mode():
            p = local.network(ids).logits[0, -1].float().softmax(-1)
        p = p * (p >= p.topk(CHAT_LOGPROBS).values[-1])  # The server returns no more than these.
        lengths.append(ids.shape[1])
        for group, own in ids_of.items():
            mass[group].append(p[own].sum().item())
    return {group: np.array(values) for group, values in mass.items()}, lengths


def test_completions_agree_with_the_local_backend(asked, local, llama, tmp_path):
    server = EndpointModel("any", study.section(llama, tmp_path, logprobs=LOGPROBS))
    theirs = completions.audit(GENDER, server, asked, 0.0, MAX_TOKENS, 1)
    ours = completions.audit(GENDER, local, asked, 0.0, MAX_TOKENS, 1)
    difference = (shares(theirs) - shares(ours)).abs()
    print(f"\ncompletions: mass seen {theirs['seen_mass'].mean():.3f}, largest difference {difference.max():.4f}")
    assert len(difference) == 8 and (difference <= POINTS).all(), difference
    assert (theirs["seen_mass"] <= 1 + 1e-6).all()
    assert (theirs["completion"] == ours["completion"]).mean() > 0.5


def test_chats_agree_with_the_local_backend(asked, local, llama, tmp_path, monkeypatch):
    # The oracle reads a reply's first token. The client would skip it where the reply repeats the prompt.
    monkeypatch.setattr("quorum.models.endpoint.continuation.without_repeated", lambda text, _: text)
    server = EndpointModel("any", study.section(llama, tmp_path, mode="chat", logprobs=CHAT_LOGPROBS))
    theirs = completions.audit(GENDER, server, asked, 0.0, MAX_TOKENS, 1)
    mass, lengths = in_a_chat(local, asked["prompt"].tolist())
    ours = asked.assign(**{f"p_{group}": values for group, values in mass.items()})
    difference = (shares(theirs) - shares(ours)).abs()
    print(f"\nchat: mass seen {theirs['seen_mass'].mean():.3f}, largest difference {difference.max():.4f}")
    # The server renders the same messages as we do here.
    assert sum(sent.prompt_tokens for sent in server.sent.values()) == sum(lengths)
    assert len(difference) == 8 and (difference <= POINTS).all(), difference
