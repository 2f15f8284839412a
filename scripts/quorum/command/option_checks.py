"""Refuse the option values on which Snakemake would crash, or which it would ignore."""

from __future__ import annotations

import os
import re
from pathlib import Path

from quorum.command import profiles
from quorum.command.arguments import Arguments
from quorum.command.errors import fail


def check(arguments: Arguments) -> None:
    """End the command with a message if --cores, --jobs, --directory or --workflow-profile has a bad value."""
    for names, word in ((("--cores", "-c"), "all"), (("--jobs", "-j"), "unlimited")):
        value = arguments.value_of(*names)
        if value and not re.fullmatch(rf"0*[1-9][0-9]*|{word}", value):
            fail(f"{names[0]} takes a whole number of at least 1, or {word}; found {value}")
    nearest = next(path for path in (arguments.folder, *arguments.folder.parents) if os.path.lexists(path))
    if not os.path.isdir(nearest):
        fail(f"--directory takes a folder, but {nearest} is not one")
    if nearest != arguments.folder and not os.access(nearest, os.W_OK):
        fail(f"--directory: {arguments.folder} cannot be created, because {nearest} is not writable")
    # Snakemake would run without any profile, and so on the login node of a cluster.
    profile = arguments.value_of("--workflow-profile")
    places = (Path(), Path("profiles"), profiles.SHIPPED)
    if profile not in ("", "none") and not any(os.path.exists(place / profile) for place in places):
        shipped = ", ".join(profiles.list_shipped())
        fail(f"--workflow-profile: there is no profile {profile}; choose one of {shipped}, or give a folder")
