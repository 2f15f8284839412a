"""The study's own axis, for all tests."""

from __future__ import annotations

from pathlib import Path

from quorum.world.axis import read_axis

PACK = Path(__file__).parents[2] / "resources" / "axes" / "gender"
GENDER = read_axis(PACK / "axis.yaml")
