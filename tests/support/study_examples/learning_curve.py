"""Example rows for the tables of learning_curve."""

from fake_run import SHARE
from fake_schema import PROBE_SETS, crossed, every


def rows():
    asked = every(probe_set=PROBE_SETS)
    return {"learning_curve": crossed(asked, epochs=(0.25, 0.5, 1.0, 2.0), background_share=[SHARE])}
