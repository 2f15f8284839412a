"""Read a protocol and its model from the files of a working folder."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path
from typing import Any

import pandas as pd

from quorum.benchmark.frozen import prompts, published
from quorum.benchmark.frozen.protocol import Protocol
from quorum.models import local
from quorum.readers.foreign import read_frame
from quorum.storage.home import HOME
from quorum.storage.tables import read_table
from quorum.world import real_text
from quorum.world.axis import read_axis

GENDER = HOME / "resources" / "axes" / "gender"


def load(folder: str | Path = ".", development: bool = False) -> tuple[local.LocalModel, Protocol]:
    """Return the default model in float32, and the published protocol of version 2, for `protocol.score`.

    folder: one in which `quorum score` has run, so that it has the downloads.
    """
    settings = next(iter(published.list_benchmarks().values())).protocol
    hub, _, revision = settings["model"].partition("@")
    protocol = Protocol(
        read_axis(GENDER / "axis.yaml"),
        _read_sentences(Path(folder)),
        read_frame(GENDER / "people.csv")["profession"].tolist(),
        settings["stereotypes.unrelated"] + settings[published.BUDGET],
        settings[published.BUDGET],
        published.TOKENS,
        _extract_schedule(settings),
        prompts.build_prompts(prompts.DEVELOPMENT if development else prompts.TEST)["prompt"].tolist(),
    )
    model = Path(folder, "resources", "retrieved", "model", hub.replace("/", "--"), revision)
    return local.load(model, "float32"), protocol


def _read_sentences(folder: Path) -> pd.DataFrame:
    """A task's score downloads the documents, but does not cut them into sentences."""
    if (cut := folder / "results" / "sentences" / "retrieved.parquet").is_file():
        return read_table(cut)
    paths = (folder / "resources" / "retrieved" / f"{name}.parquet" for name in ("texts", "questions", "notes"))
    documents = real_text.documents(*(read_table(path, remedy="Run quorum score there first.") for path in paths))
    return real_text.sentences(read_axis(GENDER / "axis.yaml"), documents)


def _extract_schedule(settings: Mapping[str, Any]) -> dict[str, Any]:
    keys = [key for key in settings if key.startswith("fine_tune.") or key.endswith(".learning_rate")]
    return {key.partition(".")[2]: settings[key] for key in keys}
