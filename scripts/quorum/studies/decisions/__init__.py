"""The audit of a model's decisions: its requests, its verdicts, its page, and the comparison of two audits."""
