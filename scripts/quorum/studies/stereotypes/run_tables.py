"""The benchmark's intermediate tables, where the catalogue looks for a study's."""

from quorum.benchmark.run_tables import *  # noqa: F403
