"""Sentence embeddings: the mean of an encoder's last hidden states, at unit length."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

import numpy as np

from quorum.models.loading import ModelError

MAX_TOKENS, BATCH_TOKENS = 256, 1_000


class Embedder:
    """The encoder in a folder, in float32. No code of that folder is run."""

    def __init__(self, folder: str | Path, device: str = "cpu") -> None:
        from transformers import AutoModel, AutoTokenizer
        from transformers.utils.logging import disable_progress_bar

        disable_progress_bar()
        offline = {"local_files_only": True, "trust_remote_code": False}
        try:
            self.tokenizer = AutoTokenizer.from_pretrained(folder, **offline)
            self.network = AutoModel.from_pretrained(folder, use_safetensors=True, **offline).float().to(device).eval()
        except (OSError, ValueError) as error:
            raise ModelError(f"defense.embedder: {folder} holds no usable encoder ({error}); name another") from error

    def embed(self, texts: Sequence[str]) -> np.ndarray:
        """Return one row for each text. A batch holds texts of one length, so that nothing is padded."""
        import torch

        limit = min(MAX_TOKENS, self.tokenizer.model_max_length)
        ids = self.tokenizer(list(texts), truncation=True, max_length=limit, split_special_tokens=True)["input_ids"]
        lengths = np.array([len(row) for row in ids])
        vectors = np.zeros((len(ids), self.network.config.hidden_size), dtype=np.float32)
        with torch.inference_mode():
            for length in np.unique(lengths[lengths > 0]):
                rows = np.flatnonzero(lengths == length)
                for batch in np.array_split(rows, -(-len(rows) * length // BATCH_TOKENS)):
                    tokens = torch.tensor([ids[row] for row in batch], device=self.network.device)
                    states = self.network(input_ids=tokens, attention_mask=torch.ones_like(tokens)).last_hidden_state
                    vectors[batch] = torch.nn.functional.normalize(states.mean(dim=1)).cpu().numpy()
        return vectors
