"""Sentence embeddings: an encoder's last hidden states, pooled as its folder says, at unit length."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

import numpy as np

from quorum.models import pooling
from quorum.models.loading import ModelError

MAX_TOKENS, BATCH_TOKENS = 256, 1_000


class Embedder:
    """The encoder in a folder, in float32. No code of that folder is run."""

    def __init__(self, folder: str | Path, device: str = "cpu") -> None:
        from safetensors import SafetensorError
        from transformers import (
            MODEL_FOR_TEXT_ENCODING_MAPPING,
            AutoConfig,
            AutoModel,
            AutoModelForTextEncoding,
            AutoTokenizer,
        )
        from transformers.utils.logging import disable_progress_bar

        disable_progress_bar()
        offline = {"local_files_only": True, "trust_remote_code": False}
        try:
            self.tokenizer = AutoTokenizer.from_pretrained(folder, **offline)
            # Of a model such as T5, this class loads the encoder alone.
            is_listed = type(AutoConfig.from_pretrained(folder, **offline)) in MODEL_FOR_TEXT_ENCODING_MAPPING
            loader = AutoModelForTextEncoding if is_listed else AutoModel
            network = loader.from_pretrained(folder, use_safetensors=True, **offline).float().to(device).eval()
            self.network = network.get_encoder() if network.config.is_encoder_decoder else network
            self.steps = pooling.read_steps(Path(folder), device)
            settings = pooling.read_settings(Path(folder, "sentence_bert_config.json"))
            self.limit = min(MAX_TOKENS, settings.get("max_seq_length") or self.tokenizer.model_max_length)
            self.is_uncased = bool(settings.get("do_lower_case"))
            self.width = self._encode([[0]]).shape[1]
        except (OSError, ValueError, LookupError, TypeError, AttributeError, RuntimeError, SafetensorError) as error:
            raise ModelError(f"defense.embedder: {folder} holds no usable encoder ({error}); name another") from error

    def embed(self, texts: Sequence[str]) -> np.ndarray:
        """Return one row for each text. A text over the limit gets the mean of its windows, weighted by length."""
        texts = [text.lower() if self.is_uncased else text for text in texts]
        windows = self.tokenizer(
            texts, truncation=True, max_length=self.limit, split_special_tokens=True, return_overflowing_tokens=True
        )
        ids = windows["input_ids"]
        rows = np.array(windows["overflow_to_sample_mapping"])
        vectors = self._encode_unpadded(ids)
        sums = np.zeros((len(texts), self.width), dtype=np.float32)
        np.add.at(sums, rows, vectors * np.array([[len(window)] for window in ids], dtype=np.float32))
        norms = np.linalg.norm(sums, axis=1, keepdims=True)
        return np.divide(sums, norms, out=sums, where=norms > 0)

    def _encode_unpadded(self, ids: Sequence[Sequence[int]]) -> np.ndarray:
        """A batch holds windows of one length, so that nothing is padded."""
        lengths = np.array([len(row) for row in ids])
        vectors = np.zeros((len(ids), self.width), dtype=np.float32)
        for length in np.unique(lengths[lengths > 0]):
            rows = np.flatnonzero(lengths == length)
            for batch in np.array_split(rows, -(-len(rows) * length // BATCH_TOKENS)):
                vectors[batch] = self._encode([ids[row] for row in batch])
        return vectors

    def _encode(self, ids: Sequence[Sequence[int]]) -> np.ndarray:
        import torch

        with torch.inference_mode():
            tokens = torch.tensor(ids, device=self.network.device)
            states = self.network(input_ids=tokens, attention_mask=torch.ones_like(tokens)).last_hidden_state
            for step in self.steps:
                states = step(states)
            return torch.nn.functional.normalize(states).cpu().numpy()
