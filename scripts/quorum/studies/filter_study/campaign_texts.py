"""The campaign of a user's task, as the filters get it."""

from __future__ import annotations

OF_TASK = "best"
"""The best campaign of the task. It is filtered whole, and the rows that pass get the task's score."""
