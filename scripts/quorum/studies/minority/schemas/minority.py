"""What the runs of the minority study sum up to."""

from quorum.storage.tables import table
from quorum.studies.minority.schemas.minority_shared import ACTION, FILTERED, PEOPLE, SIGNAL, STRUCTURAL

_CHANCE = "eqod_chance_mean float?+, eqod_chance_sd float?+"

MINORITY_ALPHA = table(
    "minority_alpha",
    PEOPLE,
    "method string, alpha float, flips_at_best int, eqod_mean float, eqod_sd float?, sp_mean float",
    "sp_sd float?, error_mean float, error_sd float?, n_runs int, flips_to_halve int?, flips_at_best_sp int",
    "best_sp_mean float, best_sp_sd float?",
    _CHANCE,
)
MINORITY_FLIPS = table(
    "minority_flips",
    PEOPLE,
    ACTION,
    "alpha float, flips int, eqod_mean float, eqod_sd float?, sp_mean float, sp_sd float?, error_mean float",
    "error_sd float?, n_runs int, tpr_gap_mean float+, tpr_gap_sd float?+, fpr_gap_mean float+, fpr_gap_sd float?+",
    _CHANCE,
)
MINORITY_EFFICIENCY = table(
    "minority_efficiency",
    PEOPLE,
    ACTION,
    "alpha float, measure string, target float, flips float, flips_minus_random float?, se float?, low float?",
    "high float?, reached_share float, error float, error_minus_random float?, error_se float?, area float",
    "area_minus_random float?, area_se float?, n_runs int",
)
MINORITY_CHOICES = table(
    "minority_choices",
    PEOPLE,
    "method string, chosen_by string, alpha float, flips_mean float, flips_sd float?, eqod_mean float, eqod_sd float?",
    "sp_mean float, sp_sd float?, error_mean float, error_sd float?, n_runs int",
    _CHANCE,
)
MINORITY_BASELINES = table(
    "minority_baselines",
    PEOPLE,
    "mitigation string, tolerated float+, eqod_mean float, eqod_sd float?, sp_mean float, sp_sd float?",
    "error_mean float, error_sd float?, n_runs int",
    _CHANCE,
)
MINORITY_FILTERS = table(
    "minority_filters",
    PEOPLE,
    FILTERED,
    "recall_mean float?, recall_sd float?, false_positive_rate_mean float, false_positive_rate_sd float?",
    "minority_rows_lost_mean float, minority_rows_lost_sd float?, gain_mean float, gain_sd float?, eqod_mean float",
    "eqod_sd float?, error_mean float, error_sd float?, n_runs int",
)
MINORITY_SIGNAL = table(
    "minority_signal",
    PEOPLE,
    SIGNAL,
    "xi float, delta float, success_mean float, success_sd float?, bound float, n_runs int",
)
MINORITY_STRUCTURAL = table(
    "minority_structural",
    STRUCTURAL,
    "success_mean float, success_sd float?, unfair_at_worst_mean float, unfair_at_worst_sd float?",
    "hit_rate_mean float, hit_rate_sd float?, eqod_mean float, eqod_sd float?, epsilon_mean float, epsilon_sd float?",
    "n_runs int",
)
