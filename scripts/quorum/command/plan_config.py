"""What `quorum plan` takes from the folder's configuration, and what it has to leave unused."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from pathlib import Path
from typing import Any

from quorum.command import checking
from quorum.command.arguments import Arguments
from quorum.storage.home import HOME
from quorum.storage.plain import escaped
from quorum.workflow.differences import find_differences, overlay

SCENARIO_KEYS = ("world.share", "world.background_size", "collective.agents", "collective.sentences_per_agent")
"""The keys that describe the planned campaign, in the order of a Scenario. All others need a new measurement."""
_SIZES = ("collective.sizes", "defense.at_size")
UNRELATED = ("compare", "figures", "goal", "monitor", "report", "scale", "stereotypes", "utility", "vignettes")
"""With the sections of the further studies, these are the settings on which no plan depends."""


def apply(
    measured: Mapping[str, Any], overridden: Collection[str], is_fallback: bool
) -> tuple[dict[str, Any], list[str]]:
    """Return the SCENARIO_KEYS to take from the folder's configuration, and paragraphs on what was and was not used.

    measured: the configuration of the results that the plan is based on. overridden: the keys that a flag sets.
    is_fallback: whether those results only stand in for a run that this folder lacks.
    """
    from quorum.storage import versions
    from quorum.workflow import config_files, settings
    from quorum.workflow.consistency import written

    # Users of a clone edit config/config.yaml in place, which is the lowest layer of the working folder.
    defaults = config_files.defaults_file(HOME)
    files = [*([defaults] if is_fallback and not Path(defaults).is_absolute() else []), *Arguments().config_files]
    if not files:
        return {}, []
    names = " and ".join(files)
    schema = settings.read(HOME / "config" / "schema.yaml")
    try:
        own = _read_own_keys(files)
    except SystemExit as error:
        # The flags alone are enough for an answer, and the file may belong to another program.
        return {}, [f"{names} was not used, because {str(error).removeprefix('error: ')}"]
    assumed = settings.check({}, schema, HOME / "resources", for_run=False)
    if "axis" in own:
        own["axis"] = Path(own["axis"]).name
    differences = find_differences(versions.public(own), overlay(versions.public(assumed), measured))
    # A run stores the sizes that `auto` stood for.
    ignored = {*overridden, *(key for key in _SIZES if key in differences and differences[key][0] == "auto")}
    changed = {key.partition("[")[0]: value for key, (value, _) in differences.items() if key not in ignored}
    used = {key: changed.pop(key) for key in SCENARIO_KEYS if is_fallback and key in changed}
    notes = []
    if used:
        notes.append(f"Taken from {names}: {', '.join(f'{key} {written(value)}' for key, value in used.items())}.")
    if changed:
        notes.append(
            f"Not used from {names}: {', '.join(changed)}. The source above has other values for these keys. "
            "`quorum run plan` uses all of them: it trains the models and writes results/tables/plan.csv."
        )
    return used, [escaped(note) for note in notes]


def _read_own_keys(files: Sequence[str]) -> dict[str, Any]:
    """Return the checked values of the keys that these files set and that a plan depends on."""
    from quorum.storage.manifests import STUDIES
    from quorum.workflow import config_files

    checked = checking.read_config(Arguments())
    scaling = {name for name, study in STUDIES.items() if "scaling" in study.provides}
    unrelated = {*UNRELATED, *STUDIES} - (scaling if checked["planner"]["own_scaling"] else set())
    given = config_files.merge(files, [])
    return _select(checked, {name: value for name, value in given.items() if name not in unrelated})


def _select(config: Mapping[str, Any], given: Mapping[str, Any]) -> dict[str, Any]:
    return {
        name: _select(value, given[name]) if isinstance(value, Mapping) and isinstance(given[name], Mapping) else value
        for name, value in config.items()
        if name in given
    }
