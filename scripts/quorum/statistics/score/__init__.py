"""A score's result: its estimates, its two verdicts and its file."""
