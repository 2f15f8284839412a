"""The benchmark's intermediate tables, where the catalogue looks for a study's."""

from quorum.storage.schemas.chain import *  # noqa: F403
from quorum.tools.compose.tables import *  # noqa: F403
