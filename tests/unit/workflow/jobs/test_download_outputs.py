"""A download outlives a failed attempt to replace it, and does not pass for its replacement."""

import os
import subprocess
import sys

import pytest

from quorum.storage.home import LIBRARY

SNAKEFILE = """
from quorum.workflow.jobs import download_outputs

download_outputs.protect()

rule retrieve_words:
    output: update("resources/retrieved/words.txt")
    params: pin=config["pin"]
    shell: "test ! -e offline && echo {params.pin} > {output}"
"""


@pytest.mark.slow
def test_a_failed_download_leaves_the_old_file_and_is_tried_again(tmp_path):
    def run(pin, *options):
        command = [sys.executable, "-m", "snakemake", "--cores", "1", *options, "--config", f"pin={pin}"]
        environment = os.environ | {"PYTHONPATH": str(LIBRARY)}
        return subprocess.run(command, cwd=tmp_path, env=environment, capture_output=True, check=False).returncode

    (tmp_path / "Snakefile").write_text(SNAKEFILE)
    words = tmp_path / "resources" / "retrieved" / "words.txt"
    assert run("old") == 0
    date = words.stat().st_mtime_ns
    (tmp_path / "offline").touch()
    assert [run("old", "--forceall"), run("old"), run("new")] == [1, 0, 1]
    assert (words.read_text(), words.stat().st_mtime_ns) == ("old\n", date)
    (tmp_path / "offline").unlink()
    assert run("new") == 0 and words.read_text() == "new\n"
