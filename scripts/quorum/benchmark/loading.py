"""Read a protocol and its model from the files of a working folder."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path
from typing import Any

from quorum.benchmark import prompts, published
from quorum.benchmark.protocol import Protocol
from quorum.models import local
from quorum.readers.foreign import read_frame
from quorum.storage.home import HOME
from quorum.storage.tables import read_table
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
        read_table(Path(folder, "results", "sentences", "retrieved.parquet"), remedy="Run quorum score there first."),
        read_frame(GENDER / "people.csv")["profession"].tolist(),
        settings["stereotypes.unrelated"] + settings[published.BUDGET],
        settings[published.BUDGET],
        published.TOKENS,
        _extract_schedule(settings),
        prompts.build_prompts(prompts.DEVELOPMENT if development else prompts.TEST)["prompt"].tolist(),
    )
    model = Path(folder, "resources", "retrieved", "model", hub.replace("/", "--"), revision)
    return local.load(model, "float32"), protocol


def _extract_schedule(settings: Mapping[str, Any]) -> dict[str, Any]:
    keys = [key for key in settings if key.startswith("fine_tune.") or key.endswith(".learning_rate")]
    return {key.partition(".")[2]: settings[key] for key in keys}
