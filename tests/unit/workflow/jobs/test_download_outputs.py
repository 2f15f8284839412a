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


UPGRADED = """
from quorum.workflow.jobs import download_outputs

download_outputs.ignore_code()

rule list_downloads:
    input: "resources/retrieved/words.txt"
    output: "resources/retrieved/list.txt"
    script: "{script}"

rule retrieve_words:
    input: {inputs}
    output: update("resources/retrieved/words.txt")
    params: pin="the same"
    script: "{script}"
"""


@pytest.mark.slow
def test_an_upgrade_that_moves_the_scripts_repeats_no_download(tmp_path):
    def run(script, inputs):
        (tmp_path / "Snakefile").write_text(UPGRADED.format(script=script, inputs=inputs))
        (tmp_path / script).write_text(f"open(snakemake.output[0], 'w').write({script!r})\n")
        command = [sys.executable, "-m", "snakemake", "--cores", "1"]
        environment = os.environ | {"PYTHONPATH": str(LIBRARY)}
        subprocess.run(command, cwd=tmp_path, env=environment, capture_output=True, check=True)
        return [(tmp_path / "resources" / "retrieved" / name).read_text() for name in ("words.txt", "list.txt")]

    assert run("old.py", ["old.py"]) == ["old.py", "old.py"]
    assert run("new.py", []) == ["old.py", "new.py"]
