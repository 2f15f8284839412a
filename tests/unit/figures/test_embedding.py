"""A page survives a limit on virtual memory, under which the charts' renderer aborts."""

import os
import subprocess
import sys

import pytest

from quorum.storage.home import LIBRARY

PROGRAM = """
import resource, sys
import altair as alt
from quorum import figures
resource.setrlimit(resource.RLIMIT_AS, (int(sys.argv[1]), resource.RLIM_INFINITY))
print(figures.embed(alt.Chart(alt.Data(values=[{}]), title=alt.Title("Dots"), description="One dot").mark_point()))
"""


@pytest.mark.slow
@pytest.mark.parametrize(("limit", "beginnings"), [(4 * 2**30, ("<p>The chart is left out", "<svg")), (2**46, "<svg")])
def test_a_chart_is_drawn_or_left_out(limit, beginnings):
    command, variables = [sys.executable, "-c", PROGRAM, str(limit)], os.environ | {"PYTHONPATH": str(LIBRARY)}
    done = subprocess.run(command, env=variables, capture_output=True, text=True, check=True)
    assert done.stdout.startswith(beginnings)
