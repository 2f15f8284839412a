"""Rewrites the further studies' sections of config/config.yaml and config/quick.yaml from their folders."""

from __future__ import annotations

import sys
from pathlib import Path

import yaml

ROOT = Path(__file__).parents[2]
sys.path.insert(0, str(ROOT / "scripts"))

from quorum.storage.manifests import STUDIES  # noqa: E402
from quorum.workflow import settings  # noqa: E402

MARKER = "# ---- further studies: `make generated` rewrites all below from scripts/quorum/studies/ ----\n"


def render_files() -> dict[Path, str]:
    """Return the up-to-date text of both files."""
    defaults = settings.defaults(settings.read(ROOT / "config" / "schema.yaml"))
    sections = {
        "config.yaml": {name: defaults[name] for name, study in STUDIES.items() if study.has_settings},
        "quick.yaml": {name: study.quick for name, study in STUDIES.items() if study.quick},
    }
    texts = {}
    for name, values in sections.items():
        path = ROOT / "config" / name
        parts = [
            yaml.safe_dump({key: values[key]}, sort_keys=False, default_flow_style=None, width=116) for key in values
        ]
        texts[path] = "\n".join([path.read_text(encoding="utf-8").partition(MARKER)[0] + MARKER, *parts])
    return texts


if __name__ == "__main__":
    for file, text in render_files().items():
        file.write_text(text, encoding="utf-8")
