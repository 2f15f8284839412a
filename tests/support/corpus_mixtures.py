"""A hypothesis strategy for the composition of a corpus."""

from __future__ import annotations

from hypothesis import strategies as st

from quorum.studies.bargaining.world import background


def mixtures():
    """Shares of all kinds that add up to 1."""
    parts = st.lists(st.integers(0, 5), min_size=4, max_size=4).filter(any)
    return parts.map(lambda own: dict(zip(background.KINDS, [n / sum(own) for n in own], strict=True)))
