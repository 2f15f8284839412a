"""The benchmark's published tables, where the manifest and the catalogue look for a study's."""

from quorum.storage.schemas.chain_published import *  # noqa: F403
