"""Let slow pure functions compute each answer once per process. Hundreds of tests give them the same arguments."""

import pickle
from functools import wraps
from hashlib import sha256

import yaml

from quorum import figures
from quorum.measures.stories import reading, side_effects
from quorum.planner import needs
from quorum.statistics import evidence
from quorum.statistics.score import pronoun_estimates, result_files, story_estimates, verdicts
from quorum.studies.bargaining.report import planning
from quorum.workflow import settings

FUNCTIONS = (
    (evidence, "judged"),
    (evidence, "outcome"),
    (figures, "bundle_scripts"),
    (needs, "judged"),
    (needs, "outcome"),
    (planning, "plan"),
    (pronoun_estimates, "compute"),
    (reading, "read"),
    (result_files, "validate"),
    (settings, "_validate"),
    (settings, "_with_filters"),
    (side_effects, "read_side_effects"),
    (story_estimates, "compare"),
    (verdicts, "list_checks"),
    (yaml, "load"),
)


def remember(function):
    """Return the function with a cache by the content of its arguments. Each caller gets a copy of its own."""
    results = {}

    @wraps(function)
    def look_up(*arguments, **options):
        try:
            key = sha256(pickle.dumps((arguments, options))).digest()
        except (TypeError, AttributeError, pickle.PicklingError):  # An open file, or a local class.
            return function(*arguments, **options)
        if key in results:
            return pickle.loads(results[key])
        result = function(*arguments, **options)
        results[key] = pickle.dumps(result)
        return result

    return look_up


def patch_all(patch):
    for module, name in FUNCTIONS:
        patch.setattr(module, name, remember(getattr(module, name)))
