"""The figures of the first paper's study."""
