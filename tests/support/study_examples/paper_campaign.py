"""Example rows for the table of paper_campaign."""

from fake_schema import PROBE_SETS, every


def rows():
    found = every(style=("template", "varied"), strategy=["balanced"], pool_size=(1000, 2000), probe_set=PROBE_SETS)
    return {"paper_campaign": found}
