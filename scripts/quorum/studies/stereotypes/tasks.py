"""Whether a configuration asks for a task or for a frozen score."""

from __future__ import annotations

from quorum.benchmark.frozen import published
from quorum.benchmark.task import FROZEN
from quorum.studies.score._plan import FOLDER, TRIAL, Plan, pack, read, unpack
from quorum.studies.stereotypes import settings
from quorum.studies.stereotypes.settings import Config

__all__ = ["FOLDER", "TRIAL", "Plan", "is_frozen", "list_earlier_settings", "pack", "read", "unpack"]


def list_earlier_settings(config: Config) -> list[str]:
    """Return the changed settings that only versions 1 and 2 of the score have."""
    protocol = settings.describe_protocol(config)
    defaults = next(iter(published.list_benchmarks().values())).protocol
    changed = [key for key, value in protocol.items() if key != "model" and value != defaults.get(key)]
    return changed + ["a budget of 0 tokens"] * (config["stereotypes"]["tokens"] == 0)


def is_frozen(config: Config) -> bool:
    """Whether a score is one of version 1 or 2: by that name, or because no task is named and their settings are."""
    name = config["stereotypes"]["task"]
    return name in FROZEN or (not name and bool(list_earlier_settings(config)))
