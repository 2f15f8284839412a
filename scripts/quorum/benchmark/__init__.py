"""The stereotype benchmark: its task, tests, criterion, campaigns and published results."""

from pathlib import Path

DATA = Path(__file__).with_name("data")
