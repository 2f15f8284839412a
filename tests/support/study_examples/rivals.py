"""Example rows for the tables of rivals."""

from fake_filters import FILTERS
from fake_run import STYLES
from fake_schema import PROBE_SETS, crossed, every


def rows():
    asked = every(probe_set=PROBE_SETS)
    met = crossed(asked, noise=[0.0], voices=(0, 100), rival_voices=(0, 100), data_share=[0.7])
    return {
        "rivals": met.eval("exact_share = 0.8 - 0.003 * voices + 0.001 * rival_voices"),
        "rival_filters": every(defense=FILTERS, rival_style=STYLES),
    }
