"""Compose a campaign: choose openings that a trained model gets wrong, and let the base model finish them."""
