"""What the profiles run before Snakemake reads its options, where a mistake would otherwise end in a traceback."""

from __future__ import annotations

import os
import re
import shlex
import sys
from collections.abc import Sequence

from quorum.storage.log.wrapping import fit
from quorum.storage.plain import escaped
from quorum.workflow import config_files, config_pairs, remembered
from quorum.workflow.jobs import user_cache


def prepare(arguments: Sequence[str]) -> list[str]:
    """Check the configuration on Snakemake's command line, and give Snakemake a cache folder that it can write.

    Returns the default of --configfile.
    """
    try:
        _check_pairs(arguments)
    except ValueError as error:
        raise SystemExit(fit(f"error: {escaped(str(error))}", sys.stderr)) from None
    config_files.check_command_or_exit(arguments)
    os.environ.update(user_cache.choose_variables())
    return remembered.find(arguments)


def _check_pairs(arguments: Sequence[str]) -> None:
    pairs: list[str] = []
    is_pair = False
    for word in arguments:
        if word.startswith("-"):
            is_pair = word in ("--config", "-C")
            pairs += [word.removeprefix("--config=")] if word.startswith("--config=") else []
        elif is_pair and pairs and "=" not in word:
            raise ValueError("every argument after --config is read as KEY=VALUE: put targets before it, or after --")
        elif is_pair:
            config_pairs.nest(word)
            pairs.append(word)
    for pair in pairs:
        if len(key := re.split("[.=]", pair)[0]) == 1:  # Snakemake refuses a key of one letter with a traceback.
            raise ValueError(f"--config: {key} is not a configuration key; config/README.md lists the keys")
    nested = [config_pairs.nest(pair) for pair in pairs]
    # Snakemake refuses such a key before it reads the Snakefile, and has no documented way to change its options.
    if nested != pairs:
        raise ValueError(
            f"only the quorum command takes dotted keys; for snakemake, write: --config {shlex.join(nested)}"
        )
