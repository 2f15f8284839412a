"""For each further study: NAME.py builds example tables for its figures, and NAME.yaml has its test-sized settings."""
