"""The table of the study learning_curve."""

from quorum.storage.tables import table

LEARNING_CURVE = table(
    "learning_curve",
    "epochs float, probe_set string, steps int, n_seeds int, exact_share float, exact_sd float?",
    "word_mass float, loss float, held_back_loss float+, seconds float+, background_share float",
)
