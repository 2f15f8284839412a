"""The rules of a checkout's workflow, read in a process of their own."""

import json
import subprocess
import sys
from pathlib import Path

SCRIPTS = Path(__file__).parents[2] / "scripts"
_SCRIPT = """
import json
from pathlib import Path
from snakemake.api import SnakemakeApi
from snakemake.settings.types import OutputSettings, ResourceSettings

with SnakemakeApi(OutputSettings()) as api:
    rules = api.workflow(ResourceSettings(), snakefile=Path("Snakefile"))._workflow.rules
    print(json.dumps({
        rule.name: {
            "named": {name: str(path) for name, path in rule.output.items()},
            "files": list(map(str, rule.output)),
            "is_target": not rule.has_wildcards(),
        }
        for rule in rules
    }))
"""


def list_job_scripts():
    """Return the scripts of the rules in rules/, and those of the studies."""
    folders = {SCRIPTS / path.name for path in (SCRIPTS.parent / "rules").iterdir() if path.is_dir()}
    folders |= {SCRIPTS / "retrieve", *SCRIPTS.glob("quorum/studies/*/scripts")}
    return sorted(path for folder in folders for path in folder.glob("*.py"))


def read_rules(checkout):
    """Return each rule's named outputs and files, and whether it can be a target."""
    done = subprocess.run([sys.executable, "-c", _SCRIPT], cwd=checkout, capture_output=True, check=True)
    return json.loads(done.stdout)
