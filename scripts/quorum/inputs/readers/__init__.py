"""Readers of users' files: sentences, vignettes, datasets, ICU records and configurations."""
