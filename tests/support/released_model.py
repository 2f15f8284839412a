"""Where the model of the study lies once it is retrieved."""

from pathlib import Path

from quorum.workflow import settings, worlds

ROOT = Path(__file__).parents[2]
FOLDER = ROOT / worlds.folder_of_model(settings.read(ROOT / "config" / "config.yaml")["model"])
