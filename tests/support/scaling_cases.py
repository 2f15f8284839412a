"""A scaling table for tests of the planner."""

import pandas as pd

from quorum.studies.firm_study.tables import FIRM_SCALING

MEASURED = pd.DataFrame(
    [
        ("small", "equal_epochs", 500, 8000, 5, 0.5, 0.25, 0.75),
        ("small", "equal_steps", 500, 8000, 5, 1.0, 0.9, 1.5),
        ("large", "equal_epochs", 500, 1000, 3, 0.1, 0.0, 0.2),
    ],
    columns=[name for name in FIRM_SCALING.names if name != "loss"],
)
