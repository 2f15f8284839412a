"""An idle thread of torch gives its core away, unless the user has chosen otherwise."""

import os
import subprocess
import sys

import pytest

from quorum.storage.home import LIBRARY


@pytest.mark.slow
@pytest.mark.parametrize(("chosen", "spins"), [({}, False), ({"OMP_WAIT_POLICY": "ACTIVE"}, True)])
def test_openmp_reports_that_its_threads_do_not_spin(chosen, spins):
    inherited = {name: value for name, value in os.environ.items() if not name.startswith(("OMP_", "GOMP_"))}
    environment = inherited | chosen | {"PYTHONPATH": str(LIBRARY), "OMP_DISPLAY_ENV": "VERBOSE"}
    program = "import quorum.models.local, torch"
    shown = subprocess.run([sys.executable, "-c", program], env=environment, capture_output=True, text=True).stderr
    assert "GOMP_SPINCOUNT" in shown and ("GOMP_SPINCOUNT = '0'" not in shown) == spins
