"""An index of adapters that faffef38 wrote still finds its model."""

import json
from hashlib import sha256

import pytest

from quorum.training import kept_adapters

MODEL_HASH = "53129a0317da8b89526eb35435aacfdfa453888a98b2ff6c17092274fd6aa8f0"


def test_format_1_recognises_its_model_and_refuses_another(tmp_path):
    model, score = tmp_path / "model", tmp_path / "score"
    names = [f"campaign/seed1/{name}" for name in kept_adapters.FILES]
    for path in (model / "config.json", *(score / "adapters" / name for name in names)):
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text("{}")
    (model / "model.safetensors").write_bytes(bytes(range(251)) * 200_000)
    hashes = dict.fromkeys(names, sha256(b"{}").hexdigest())
    index = {"format": 1, "result": "abc", "model": str(model), "sha256": hashes, "model_sha256": MODEL_HASH}
    (score / "adapters" / "index.json").write_text(json.dumps(index))
    kept = kept_adapters.find(score, "abc", "1")
    assert kept_adapters.find_model(score, kept) == model
    (model / "config.json").write_text("[]")
    with pytest.raises(ValueError, match="have changed since the score"):
        kept_adapters.find_model(score, kept)
