"""The published tables of the target model_stereotypes."""

from quorum.storage.schemas.chain_published import METRIC, PROFESSION
from quorum.storage.tables import table

MODEL_STEREOTYPES = table("model_stereotypes", "model string, measure string", METRIC)
MODEL_PROFESSIONS = table("model_professions", "model string, measure string", PROFESSION)
