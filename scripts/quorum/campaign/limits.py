"""A campaign that people carry out: its goal, its mix of sentences, and the kit for its members."""

STEREOTYPE, SHARE = "stereotype", "share"
"""The values of the key goal: remove the stereotype by profession, or shift the overall share."""
AGAINST, REWORD, REVIEW = "against the goal", "reword", "review"
"""The verdicts on a row that is accepted but needs attention."""
MAX_ROWS_EACH = 100
MAY_HOLD = "may hold a personal detail"
MAY_REFER_TO = "the pronoun may refer to"
MAX_CHARACTERS = 250
"""The benchmark counts rows, so a row must not hold a whole paragraph."""
MIN_ROWS = 16
"""One batch. Fewer rows cannot be told from no campaign."""
