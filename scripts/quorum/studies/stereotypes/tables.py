"""The benchmark's published tables, where the manifest and the catalogue look for a study's."""

from quorum.benchmark.tables import *  # noqa: F403
