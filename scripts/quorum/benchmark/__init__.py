"""The stereotype benchmark. task/ is the score, campaign/ makes campaigns, and frozen/ has the two earlier scores."""

from pathlib import Path

DATA = Path(__file__).with_name("data")
