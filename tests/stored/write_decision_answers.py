"""Store the cache that a release writes when it checks vignettes, using that release's own code.

git worktree add ../old ebfd7e7
python tests/stored/write_decision_answers.py ../old tests/stored/ebfd7e7
"""

import shutil
import sys
import tempfile
from importlib import import_module
from pathlib import Path

import yaml

CHECKOUT, FOLDER = (Path(argument).resolve() for argument in sys.argv[1:3])
sys.path[:0] = [str(CHECKOUT / "scripts"), str(Path(__file__).parents[1] / "support")]
mock, server = import_module("decision_server"), import_module("faulty_server")
check_advice = import_module("quorum.findings.check_advice")
endpoint = import_module("quorum.models.endpoint.model")

# The providers differ in what their server gives: probabilities of both decisions, none, or those of other words.
ORIGINS = {
    "logprobs": mock.TriageOrigin(),
    "sampled": mock.TriageOrigin(tokens=None),
    "uncovered": mock.TriageOrigin(says=("So urgent", "Just routine"), tokens=({"So": 1.0}, {"Just": 1.0})),
}

FOLDER.mkdir(parents=True, exist_ok=True)
file = mock.write_vignettes(FOLDER / "vignettes.csv", 10, "Urgent or routine? The case is")
vignettes = import_module("quorum.world.vignettes").read_vignettes(file)
defaults = yaml.safe_load((CHECKOUT / "config" / "config.yaml").read_text())["endpoint"]
with tempfile.TemporaryDirectory() as scratch:
    cache = Path(scratch, "answers.sqlite")
    for provider, origin in ORIGINS.items():
        with server.FaultyServer(origin).running() as url:
            settings = {"base_url": url, "provider": provider, "mode": "chat", "requests_per_minute": None}
            model = endpoint.EndpointModel("mock", defaults | settings | {"cache_file": str(cache)})
            check_advice.ask(vignettes, model, 3, 1.0, 50)
    shutil.copy(cache, FOLDER / cache.name)
