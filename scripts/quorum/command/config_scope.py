"""Refuse a key of --config that cannot affect what a command runs.

Configuration files are not checked, because one file serves all commands of its folder.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any

import yaml

from quorum.command.arguments import Arguments
from quorum.command.errors import fail
from quorum.inputs.readers import yaml_files
from quorum.storage.home import HOME


@dataclass(frozen=True)
class Scope:
    """The keys and sections that a command reads, apart from the `excepted` keys in them.

    remedies: for another key or section, the setting that does what a user expects of it.
    """

    read: tuple[str, ...]
    remedies: Mapping[str, str] = field(default_factory=dict)
    excepted: tuple[str, ...] = ()

    def covers(self, key: str) -> bool:
        """Whether the command reads this key."""
        return _is_among(key, self.read) and not _is_among(key, self.excepted)

    def widen(self, *keys: str) -> Scope:
        """Return the scope with further keys."""
        return Scope((*self.read, *keys), self.remedies, self.excepted)


def _qualify(section: str, names: str) -> tuple[str, ...]:
    return tuple(f"{section}.{name}" for name in names.split())


_IN_TASK = "in the task.yaml of a copy of the task (quorum new FOLDER --task), and pass --task FOLDER"
_TRAINING = ("model", "fine_tune.dtype", "stereotypes.task")
_SEEDS = ("stereotypes.seeds", "stereotypes.sequential", "only_first_seed", "first_look")
_INTERVALS = _qualify("statistics", "confidence parity_margin")
_FILTERS = (
    *_qualify("defense", "strengths at_strength embedder"),
    *_qualify("filter_study", "cosine perplexity_kept"),
    "collective.sentences_per_agent",
    "stereotypes.model_filters",
)
_TASK_REMEDIES = {
    "axis": "A task measures gender by profession; for another axis, use quorum run --config axis=NAME",
    "world": f"A task has its own corpus: set corpus {_IN_TASK}",
    "fine_tune": f"A task has its own training: set training {_IN_TASK}",
    **{
        f"fine_tune.{name}": f"Set training.{name} {_IN_TASK}"
        for name in ("learning_rate", "matrices", "rank", "alpha", "batch_size", "warmup", "loss")
    },
    "probes": "A task has its own prompts: edit wordings.csv in a copy of the task (quorum new FOLDER --task)",
    "seeds": "Set stereotypes.seeds",
}

SCORE = Scope(
    (
        *_TRAINING,
        *_SEEDS,
        *_INTERVALS,
        *_qualify(
            "stereotypes", "rows filters vary estimated_sweep tokens development campaigns allow_personal_details"
        ),
        "collective.pool_columns",
    ),
    {
        **_TASK_REMEDIES,
        "seeds": "Pass --seeds N, or set stereotypes.seeds",
        "collective.sizes": "Pass --rows N,N,...",
        "defense.names": "Pass --filters NAME,...",
        **dict.fromkeys(_FILTERS, "It applies only with --filters or --pass-rates"),
        **dict.fromkeys(
            ("collective.pool_file", *_qualify("stereotypes", "campaign scored")),
            "Name the campaign after the command: quorum score CAMPAIGN",
        ),
    },
)
FILTERED_SCORE = SCORE.widen(*_FILTERS)
COMPOSE = Scope(
    (*_TRAINING, "stereotypes.composed_rows"),
    {**_TASK_REMEDIES, **dict.fromkeys(("seeds", "stereotypes.seeds"), "Pass --seed N")},
)
_FOLLOWED = ("goal", "axis", *_qualify("stereotypes", "task followed_path"))
CHECK = Scope(
    (
        *_FOLLOWED,
        *_FILTERS,
        *_qualify("collective", "pool_columns require_health health_terms"),
        *_qualify("stereotypes", "filters allow_personal_details"),
        "world.share",
        "model",
        "fine_tune.dtype",
        "seeds",  # Its answer holds for every seed.
    ),
    {"defense.names": "Pass --filters NAME,..."},
)
MONITOR = Scope(
    (
        *_FOLLOWED,
        *("monitor", "world", "collective", "defense", "statistics", "seeds", "model"),
        "fine_tune.dtype",
        "stereotypes.allow_personal_details",
    ),
    {"defense.names": "Set monitor.defense"},
    excepted=("defense.names",),
)
AUDIT = Scope(
    (
        *("vignettes", "model", "endpoint", "uptakes", "fine_tune.dtype", "audit.max_tokens"),
        *_qualify("statistics", "confidence least_coverage"),
    ),
    {
        "axis": "Set vignettes.groups",
        "audit.temperature": "Set vignettes.temperature",
        "statistics.parity_margin": "Set vignettes.margin",
        "fine_tune": "An audit trains nothing; name a trained model with --model",
    },
)
EXPORT = Scope((*_FOLLOWED, "filter_study", "world", "collective", "defense"), {"seeds": "Set filter_study.seeds"})
PIPELINE = EXPORT.widen("model", "fine_tune", "probes", *_SEEDS, *_INTERVALS)
_OWN_CORPUS = (*_qualify("defense", "reference_size embedder"), "scale.partition_rows", "model", "fine_tune.dtype")
RANKING = Scope(_OWN_CORPUS, {"defense.names": "Pass --filters NAME,..."})
DETECTION = RANKING.widen(
    *_qualify("stereotypes", "task followed_path"),
    *_qualify("defense", "strengths at_strength"),
    *_qualify("collective", "sentences_per_agent pool_columns"),
)
COMPARE = Scope(("axis", "statistics"), {"compare": "Name the runs after the command: quorum compare FOLDERS"})
_BEST_CAMPAIGN = Scope(
    (*_TRAINING, *_SEEDS, *_INTERVALS, *_FILTERS, "figures", *_qualify("stereotypes", "campaign followed_path")),
    _TASK_REMEDIES,
)
_BY_TARGET = {
    "best_campaign": _BEST_CAMPAIGN,
    "retrain_best_campaign": _BEST_CAMPAIGN,
    "score": FILTERED_SCORE.widen("collective.pool_file", *_qualify("stereotypes", "scored accepted_file")),
    "sweep": SCORE.widen("collective.pool_file", "stereotypes.accepted_file"),
    "compose": COMPOSE.widen("stereotypes.seeds"),
    "check_pool": CHECK.widen("collective.pool_file"),
    "check_advice": AUDIT,
    "check_stereotype": AUDIT,
    "monitor": MONITOR,
    "export_texts": EXPORT,
    "own_pipeline": PIPELINE,
    "compare": COMPARE.widen("compare"),
}


def require_effect(arguments: Arguments, *scopes: Scope) -> None:
    """End the command if none of the scopes has a key that the user has typed. The schema reports an unknown key."""
    if not arguments.typed_pairs:
        return
    for key in _list_known_keys(arguments.typed_pairs):
        if not any(scope.covers(key) for scope in scopes):
            fail(f"--config {key} has no effect on this command. {_find_remedy(key, scopes[0])}")


def require_effect_on_targets(arguments: Arguments) -> None:
    """As `require_effect`, for `quorum run`. The targets of the studies share too many keys to have a scope."""
    if arguments.targets and set(arguments.targets) <= _BY_TARGET.keys():
        require_effect(arguments, *(_BY_TARGET[target] for target in arguments.targets))


def describe_plan() -> Scope:
    """Return the scope of the table plan, which is that of the first paper's study."""
    from quorum.command.plan_config import UNRELATED
    from quorum.storage.manifests import STUDIES

    studies = [name for name, study in STUDIES.items() if "scaling" not in study.provides]
    return Scope(tuple(section for section in _read_defaults() if section not in (*UNRELATED, *studies)))


def _find_remedy(key: str, scope: Scope) -> str:
    if named := [name for name in scope.remedies if _is_among(key, [name])]:
        return scope.remedies[max(named, key=len)]
    siblings = [name for name in scope.read if name.partition(".")[0] == key.partition(".")[0]]
    return f"Leave it out, or set one of: {', '.join(siblings or dict.fromkeys(scope.read))}"


def _list_known_keys(pairs: Collection[str]) -> Iterator[str]:
    """Yield the keys that the pairs set, as SECTION.KEY or as a name without a section."""
    from quorum.workflow import config_files

    defaults = _read_defaults()
    for name, value in config_files.merge([], pairs).items():
        # The section figures is empty by default, and counts as one key.
        is_section = isinstance(defaults.get(name), Mapping) and defaults[name]
        if is_section and isinstance(value, Mapping):
            yield from (f"{name}.{key}" for key in value if key in defaults[name])
        elif not is_section and name in defaults:
            yield name


def _read_defaults() -> dict[str, Any]:
    return yaml.load((HOME / "config" / "config.yaml").read_bytes(), Loader=yaml_files.loader())


def _is_among(key: str, names: Collection[str]) -> bool:
    return key in names or key.partition(".")[0] in names
