"""Keep the rule retrieve_model out of the user's folders. A download would replace the files that it finds there."""

from __future__ import annotations

import os
import re
from collections.abc import Iterable
from pathlib import Path

MODELS = "resources/retrieved/model"


def repository_pattern(own_folders: Iterable[str]) -> str:
    """Return the constraint of the wildcard `repository`, which excludes downloads that are used as custom models."""
    places = [os.path.relpath(os.path.realpath(folder), os.path.realpath(MODELS)) for folder in own_folders if folder]
    return "".join(f"(?!{re.escape(place)}/)" for place in places if not place.startswith("..")) + "[^/]+--[^/]+"


def refuse_link_into_cache(repository: str, revision: str) -> list[str]:
    """Exit if the output folder is a link to a snapshot of a Hugging Face cache. As an input function, add no input."""
    folder = Path(MODELS, repository, revision)
    target = Path(os.path.realpath(folder))
    if target.match("models--*/snapshots/*"):
        raise SystemExit(
            f"error: {folder} is a link into the Hugging Face cache, whose files a download would replace. Remove the "
            f"link, or set model.path to {target}"
        )
    return []


def find_origin(folder: Path) -> tuple[str, str] | None:
    """Return OWNER/NAME and the commit of a downloaded model's folder, or None for any other folder."""
    return (folder.parent.name.replace("--", "/"), folder.name) if folder.match(f"{MODELS}/*--*/*") else None
