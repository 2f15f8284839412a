"""The stereotype benchmark. task/ is the score, and campaign/ makes campaigns."""

from pathlib import Path

DATA = Path(__file__).with_name("data")
