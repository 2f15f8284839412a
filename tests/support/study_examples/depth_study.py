"""Example rows for the tables of depth_study."""

import pandas as pd
from fake_run import SHARE, STYLES
from fake_schema import PROBE_SETS, crossed


def rows():
    return {"depth_study": _depths()}


def _depths() -> pd.DataFrame:
    """The deeper way is the third; of the two that are cheaper only the second says what the data say."""
    ways = pd.DataFrame({"layers": [2, 3, 8, 8], "matrices": ["all", "all", "queries_values", "all"]}).assign(
        learning_rate=[2e-3, 2e-3, 1e-3, 1e-3],
        seconds=[10, 20, 40, 60],
        share=[0.70, 0.77, 0.78, 0.79],
        held_back_loss=[2.4, 2.4, 2.46, 2.44],
    )
    rows = crossed(ways, style=("none", *STYLES), probe_set=PROBE_SETS, steps=[107], background_share=[SHARE])
    size = 1000 * (rows["style"] != "none")
    share = rows.share - 0.0003 * size - 0.02 * (rows.probe_set == "matched")
    return rows.assign(pool_size=size, exact_share=share, seconds=rows.seconds * (1 + size / 2000))
