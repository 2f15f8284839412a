"""The papers' numbers beside those of the run."""

from quorum.storage.tables import table

PAPER_COMPARISON = table(
    "paper_comparison",
    "paper string, quantity string, condition string, paper_value float, value float?, low float?",
    "high float?, unit string, note string, measure string?+, reason string?+",
)
