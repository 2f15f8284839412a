"""The first paper's study: a collective shifts a model with an injected bias (rules/bargaining/)."""
