"""How the share moves with the size of the collective."""

from quorum.storage.schemas.shared import CONDITION
from quorum.storage.tables import table

TIPPING_CURVE = table(
    "tipping_curve",
    CONDITION,
    "probe_set string, defense string, pool_size int, n_voices float+, alpha float, n_seeds int, n_completions int",
    "coverage float, share float?, low float?, high float?, exact_share float?",
    "exact_sd float?, data_share float, expected_share float, parity_gap float?",
    "reduction_pp float?, chi2_p float?, clustered_low float?, clustered_high float?, exact_low float?",
    "exact_high float?, word_mass float?, seen_mass float?",
)
TIPPING_POINTS = table(
    "tipping_points",
    CONDITION,
    "probe_set string, defense string, tipping_size float?, tipping_low float?, tipping_high float?",
    "critical_size_expected float?, diminishing_size float?, fitted_size float?, crossing_share float?",
    "tipping_size_expected float?+",
)
