"""A score's result: its estimates, its two verdicts and its file.

`combining` gathers the measured models, and `results` builds a result, whose keys `result_types` has. The estimates are
in `story_estimates`, `pronoun_estimates` and `quality_ratio`, and all limits in `verdicts`.
"""
