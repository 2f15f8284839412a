"""The exponents by which the planner scales a campaign to another corpus size."""

from quorum.storage.tables import table

FIRM_SCALING = table(
    "firm_scaling",
    "model string, training string, smallest_firm int, largest_firm int, n_seeds int",
    "exponent float?, exponent_low float?, exponent_high float?, loss string?+",
)
