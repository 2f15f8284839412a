"""The share of each profession: prompt by prompt, and summarised."""

from quorum.storage.schemas.shared import CONDITION
from quorum.storage.tables import table

PROFESSION_SHARES = table(
    "profession_shares", CONDITION, "pool_size int, seed int, profession string, wording string, exact_share float?"
)
PROFESSIONS = table(
    "professions",
    "stage string",
    CONDITION,
    "pool_size int, profession string, profession_in_pool bool, workforce_share float?, measure string",
    "n_seeds int, n_prompts int, share float?, low float?, high float?, in_band bool",
)
