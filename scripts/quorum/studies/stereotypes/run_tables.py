"""The benchmark's intermediate tables, where the catalogue looks for a study's."""

from quorum.benchmark.campaign._composing.tables import *  # noqa: F403
from quorum.benchmark.run_tables import *  # noqa: F403
