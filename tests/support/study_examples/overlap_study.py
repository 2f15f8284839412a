"""Example rows for the tables of overlap_study."""

from fake_run import BACKGROUND
from fake_schema import PROBE_SETS, crossed, every


def rows():
    asked = every(probe_set=PROBE_SETS)
    overlaps = crossed(asked, overlap=(0.0, 0.1, 0.25, 1.0), pool_size=(50, 250, 1000))
    bound = (1 - 0.58 * BACKGROUND * overlaps.overlap / overlaps.pool_size).clip(lower=0).where(overlaps.overlap < 1)
    return {"overlap_study": overlaps.assign(hardt_bound=bound, success=(0.1 + 0.8 * bound.fillna(0)))}
