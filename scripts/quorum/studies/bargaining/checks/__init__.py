"""Checks of a user's own sentences, vignettes and bias axis."""
