"""The table schemas of the tabular study."""
