"""How a campaign must grow with the firm."""

from quorum.storage.schemas.scaling import FIRM_SCALING as FIRM_SCALING
from quorum.storage.tables import table

FIRM_STUDY = table(
    "firm_study",
    "model string, training string, background_size int, n_seeds int, n_already int, n_never int",
    "tipping_size float?, tipping_low float?, tipping_high float?",
    "times_first float?, times_first_low float?, times_first_high float?",
    "baseline_share float?+, baseline_low float?+, baseline_high float?+",
)
