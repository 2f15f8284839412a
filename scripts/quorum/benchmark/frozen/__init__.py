"""Versions 1 and 2 of the score, and the tables and keys in their form. Live code never imports this package."""
