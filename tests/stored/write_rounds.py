"""Store a kit of chats with an open second round, and an export, written by a release's own command.

git worktree add ../old eba749ce
python tests/stored/write_rounds.py ../old tests/stored/eba749ce
"""

import os
import shutil
import subprocess
import sys
import tempfile
from importlib import import_module
from pathlib import Path

CHECKOUT, FOLDER = (Path(argument).resolve() for argument in sys.argv[1:3])
sys.path[:0] = [str(CHECKOUT / "scripts"), str(CHECKOUT / "tests" / "support")]
group_chats = import_module("group_chats")


def quorum(*words):
    variables = os.environ | {"PYTHONPATH": str(CHECKOUT / "scripts")}
    subprocess.run([sys.executable, "-P", "-m", "quorum", *map(str, words)], env=variables, check=True)


with tempfile.TemporaryDirectory() as scratch:
    os.chdir(scratch)
    quorum("kit", "kit", "--members", 2, "--sentences-each", 3, "--send-to", "chats@example.org")
    os.chdir("kit")
    group_chats.fill_in("members/member_1.xlsx", "contributions/member_1.xlsx")
    quorum("kit", ".", "--members", 2, "--sentences-each", 2)
    quorum("check", "contributions", "--export", FOLDER / "export", "--licence", "cc0-1.0", "--origin", "A script")
    # The copy of a published result is large, and faffef38 has a sample of it. Git ignores returned sheets.
    left_out = shutil.ignore_patterns("results", ".*", "evidence*.json", "contributions")
    shutil.copytree(".", FOLDER / "kit", ignore=left_out)
