"""An embedder's own pooling settings, against arithmetic on plain transformers' token states."""

import json

import numpy as np
import pytest
from safetensors.numpy import save_file

from quorum.models.embedding import Embedder
from quorum.models.loading import ModelError

pytestmark = pytest.mark.slow
TEXT = "the nurse late"
DENSE = np.random.default_rng(0).normal(size=(5, 24)).astype("float32") / 5


def write_encoder(folder, steps, is_t5=False):
    """Return the token states of TEXT."""
    from transformers import BertConfig, BertModel, BertTokenizer, T5Config, T5Model

    words = ["[PAD]", "[UNK]", "[CLS]", "[SEP]", "[MASK]", *TEXT.split()]
    tokenizer = BertTokenizer(vocab={word: number for number, word in enumerate(words)})
    if is_t5:
        network = T5Model(T5Config(vocab_size=8, d_model=24, d_ff=24, num_layers=1)).eval()
    else:
        network = BertModel(BertConfig(vocab_size=8, hidden_size=24, num_hidden_layers=1, intermediate_size=24)).eval()
    for part in (tokenizer, network):
        part.save_pretrained(folder)
    modules = [{"path": "", "type": "sentence_transformers.models.Transformer"}]
    for place, (kind, settings) in enumerate(steps.items(), start=1):
        modules.append({"path": f"{place}_{kind}", "type": f"sentence_transformers.models.{kind}"})
        (folder / f"{place}_{kind}").mkdir()
        (folder / f"{place}_{kind}" / "config.json").write_text(json.dumps(settings))
    (folder / "modules.json").write_text(json.dumps(modules))
    ids = tokenizer(TEXT, return_tensors="pt")["input_ids"]
    return (network.encoder if is_t5 else network)(ids).last_hidden_state[0].detach().numpy()


def assert_direction(folder, expected):
    assert Embedder(folder).embed(["nurse", TEXT])[1] == pytest.approx(expected / np.linalg.norm(expected), abs=1e-5)


@pytest.mark.parametrize(
    ("settings", "pool"),
    [
        ({"pooling_mode_cls_token": True, "pooling_mode_mean_tokens": False}, lambda states: states[0]),
        ({"pooling_mode": "lasttoken"}, lambda states: states[-1]),
        ({"pooling_mode": "weightedmean"}, lambda states: np.average(states, axis=0, weights=[1, 2, 3, 4, 5])),
        ({"pooling_mode": ["mean", "max"]}, lambda states: np.r_[states.mean(axis=0), states.max(axis=0)]),
    ],
)
def test_the_folders_pooling_applies(tmp_path, settings, pool):
    assert_direction(tmp_path, pool(write_encoder(tmp_path, {"Pooling": settings, "Normalize": {}})))


def test_t5_runs_its_encoder_and_a_dense_layer(tmp_path):
    states = write_encoder(tmp_path, {"Pooling": {}, "Dense": {"activation_function": "torch.nn.Tanh"}}, is_t5=True)
    save_file({"linear.weight": DENSE}, tmp_path / "2_Dense" / "model.safetensors")
    assert_direction(tmp_path, np.tanh(DENSE @ states.mean(axis=0)))


def test_an_embedder_without_its_pooling_file_is_refused_and_a_plain_encoder_is_averaged(tmp_path):
    states = write_encoder(tmp_path, {"Pooling": {"pooling_mode": "cls"}})
    for name in ("1_Pooling/config.json", "modules.json"):
        (tmp_path / name).unlink()
        with pytest.raises(ModelError, match=r"defense\.embedder.*1_Pooling/config\.json is missing"):
            Embedder(tmp_path)
    (tmp_path / "1_Pooling").rmdir()
    assert_direction(tmp_path, states.mean(axis=0))


@pytest.mark.parametrize("steps", [{"LSTM": {}}, {"Pooling": {"pooling_mode": "LSTM"}}])
def test_an_unknown_step_is_refused(tmp_path, steps):
    write_encoder(tmp_path, steps)
    with pytest.raises(ModelError, match=r"defense\.embedder.*LSTM"):
        Embedder(tmp_path)
