"""Call a user's function that returns a campaign's rows."""

from __future__ import annotations

import json
import os
import re
import subprocess
import sys
import tempfile
from pathlib import Path

from quorum.campaign.row_format import GivenRow
from quorum.storage.home import LIBRARY

_REFERENCE = re.compile(r"(.+\.py)(?::(\w*))?")


def names_function(campaign: str) -> bool:
    """Whether a campaign is given as FILE.py:FUNCTION, or as a Python file that lacks the function's name."""
    return bool(_REFERENCE.fullmatch(campaign))


def call_function(reference: str) -> tuple[list[GivenRow], str]:
    """Run FILE.py:FUNCTION, and return its rows and its name. Raises ValueError with the file and the line."""
    path, name = reference.rsplit(":", 1) if not reference.endswith(".py") else (reference, "")
    if not Path(path).is_file():
        raise ValueError(f"{path}: does not exist; write FILE.py:FUNCTION, with a function that returns the rows")
    if not name:
        raise ValueError(f"{path}: name the function that returns the rows, as in {path}:write")
    # In this process, the file could change the folder, read Quorum's arguments, exit, or keep stale imports.
    variables = {"PYTHONPATH": os.pathsep.join(filter(None, [os.environ.get("PYTHONPATH"), str(LIBRARY)]))}
    with tempfile.TemporaryDirectory() as scratch:
        reply = Path(scratch, "reply.json")
        command = [
            sys.executable,
            "-BPm",
            "quorum.campaign.strategies.function_process",
            os.path.abspath(path),
            name,
            str(reply),
        ]
        status = subprocess.run(command, env=os.environ | variables, check=False).returncode
        if not reply.is_file():
            raise ValueError(f"{reference}: its process ended with status {status}; let the function return the rows")
        found = json.loads(reply.read_bytes())
    if "error" in found:
        raise ValueError(f"{reference}{found['error']}")
    return found["rows"], name
