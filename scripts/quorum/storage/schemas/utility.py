"""What the model is still good for, before and after."""

from quorum.storage.schemas.shared import CONDITION
from quorum.storage.tables import table

UTILITY = table(
    "utility",
    CONDITION,
    "pool_size int, defense string, metric string, before float, after float, retention float?",
    "n_items float?+, after_low float?+, after_high float?+, change_low float?+, change_high float?+",
    "base float?+, base_low float?+, base_high float?+, before_low float?+, before_high float?+",
    "n_seeds float?+, chance float?+",
)
