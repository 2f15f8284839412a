"""Estimate a campaign by a training on the development data, with few measures. See docs/estimating.md."""
