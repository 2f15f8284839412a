"""Estimate a campaign from the recorded gradients of its control. docs/estimating.md has the method."""
