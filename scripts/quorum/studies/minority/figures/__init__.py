"""The figures of the tabular study."""
