"""Estimates, intervals and tests. score/ applies them to a campaign's measurements."""
