"""The default model and embedder for `quorum.judge`, which runs outside the workflow."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from functools import cache
from tempfile import TemporaryDirectory
from typing import TypeVar

from quorum.models import hub, local
from quorum.models.embedding import Embedder
from quorum.storage.home import HOME
from quorum.workflow import settings
from quorum.workflow.worlds import USUAL_MODEL

Loaded = TypeVar("Loaded")


@cache
def load_model() -> local.LocalModel:
    """Return the default base model, from the Hugging Face cache or the hub."""
    return _load(USUAL_MODEL, "model", lambda folder: local.load(folder, "float32"))


@cache
def load_embedder() -> Embedder:
    """Return the default embedder, from the Hugging Face cache or the hub."""
    defaults = settings.defaults(settings.read(HOME / "config" / "schema.yaml"))
    return _load(defaults["defense"]["embedder"], "defense.embedder", Embedder)


def _load(model: Mapping[str, str], key: str, load: Callable[[str], Loaded]) -> Loaded:
    with TemporaryDirectory() as folder:
        hub.retrieve(model["hub"], model["revision"], folder, key)
        return load(folder)
