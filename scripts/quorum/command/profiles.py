"""Choose Snakemake's profiles, so that the shipped ones work by their names in any folder."""

from __future__ import annotations

import os
from collections.abc import Sequence
from itertools import pairwise
from pathlib import Path

from platformdirs import AppDirs

from quorum.storage.home import HOME

SHIPPED = HOME / "profiles"
SITE = "--profile"
WORKFLOW = "--workflow-profile"
_COPIES = Path("profiles")
"""Where a user keeps an edited copy of a shipped profile."""


def list_shipped() -> list[str]:
    """Return the names of the shipped profiles."""
    return sorted(path.name for path in SHIPPED.iterdir())


def resolve(options: Sequence[str]) -> list[str]:
    """Return the options with the profiles that a run needs, and with the path of each shipped one."""
    words = [part for word in options for part in _split(word)]
    if SITE not in words and (configured := os.environ.get("SNAKEMAKE_PROFILE")):
        words += [SITE, configured]
    words = [_locate(word, option) for option, word in zip(["", *words], words, strict=False)]
    sites = [word for option, word in pairwise(words) if option == SITE and word != "none"]
    if not sites or WORKFLOW in words:
        return words
    # As a workflow profile, profiles/default would be read last and override the site's settings. A shipped profile
    # takes its place.
    is_replaced = any(Path(site).parent in (SHIPPED, _COPIES) and Path(site).name in list_shipped() for site in sites)
    return [WORKFLOW, "none", *([] if is_replaced else [SITE, str(SHIPPED / "default")]), *words]


def _split(word: str) -> list[str]:
    return word.split("=", 1) if word.startswith((f"{SITE}=", f"{WORKFLOW}=")) else [word]


def _locate(name: str, option: str) -> str:
    """Return the path of a shipped profile, unless the user has a profile of that name."""
    if option not in (SITE, WORKFLOW) or name not in list_shipped() or os.path.exists(name):
        return name
    if option == SITE:
        places = AppDirs("snakemake", "snakemake")
        if any(Path(folder, name).exists() for folder in (places.user_config_dir, places.site_config_dir)):
            return name
    return str(_COPIES / name if (_COPIES / name).exists() else SHIPPED / name)
