"""A job in the fork server ends as it does in a fresh interpreter, so that the server hides no failure."""

import subprocess
import sys

import pytest
import runs

SCRIPT = """import atexit, os, sys
print("torch" in sys.modules, "quorum" in sys.modules, os.getcwd(), os.environ["WORD"], input(), flush=True)
atexit.register(print, "end")
"""


@pytest.mark.parametrize("end", ["", "sys.exit(3)", "sys.exit('bad row')", "1 / 0", "os._exit(1)"])
def test_a_forked_job_has_the_output_and_the_status_of_a_fresh_one(preloaded, tmp_path, end):
    def run(script):
        script.parent.mkdir(parents=True, exist_ok=True)
        script.write_text(SCRIPT + end)
        options = {"cwd": tmp_path, "env": runs.environment(WORD="set"), "input": "typed", "text": True}
        return subprocess.run([sys.executable, script], capture_output=True, check=False, **options)

    fresh, forked = run(tmp_path / "job.py"), run(tmp_path / ".snakemake/scripts/job.py")
    assert forked.stdout.split() == ["True", *fresh.stdout.split()[1:]] and fresh.stdout.startswith("False False")
    assert (forked.returncode, forked.stderr.splitlines()[-1:]) == (fresh.returncode, fresh.stderr.splitlines()[-1:])
