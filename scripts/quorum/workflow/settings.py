"""The configuration: checked against its schema before any job runs."""

from __future__ import annotations

import sys
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from copy import deepcopy
from datetime import date
from pathlib import Path
from typing import Any

from quorum.figures import FIGURES
from quorum.storage.log.wrapping import fit
from quorum.storage.manifests import STUDIES, add_study_sections
from quorum.storage.plain import escaped
from quorum.workflow import conditions, config_files, named_files, own_pool, worlds
from quorum.workflow.chain import chain_settings
from quorum.workflow.coercion import coerce
from quorum.workflow.config_schema import against_schema, complete, not_allowed, unknown_keys
from quorum.workflow.config_schema import describe as describe
from quorum.workflow.consistency import MORE_AGENTS, Problem, problems_across_keys
from quorum.world.axis import AxisError, read_axis

PREVIEW_SIZES = 4
"""The longest sweep that the one-seed preview runs in full."""


class SettingsError(ValueError):
    """A configuration that cannot be run; the message names every key at fault, what was found and what is allowed."""


def read(path: str | Path) -> dict[str, Any]:
    """The content of a YAML file, a mapping. Raises SettingsError that names the file if it is none.

    The configuration's schema comes with the sections of the further studies.
    """
    import yaml

    try:
        # Every start of Snakemake reads the schema: libyaml takes an eighth of the time of the loader in Python.
        loader = getattr(yaml, "CSafeLoader", yaml.SafeLoader)
        content = yaml.load(Path(path).read_text(encoding="utf-8"), Loader=loader)
    except (yaml.YAMLError, UnicodeDecodeError) as error:
        raise SettingsError(f"{path}: is not valid YAML in UTF-8: {error}") from error
    if not isinstance(content, dict):
        raise SettingsError(f"{path}: is not a mapping of keys to values")
    return add_study_sections(content) if content.pop("x-studies", False) else content


def check(
    config: Mapping[str, Any],
    schema: Mapping[str, Any],
    resources: str | Path = "resources",
    files_are_here: bool = True,
    for_run: bool = True,
    writes_campaign: bool = True,
) -> dict[str, Any]:
    """A copy of the configuration in which absent keys have their defaults, and only the seeds that are to be run.

    schema: a JSON schema (draft 2020-12) of nested objects. After it, rules across keys are checked, and whether files
    that are named are there (not so where another workflow makes them, or puts them elsewhere). resources: the
    workflow's folder of axes and lexicons, by which the sizes `auto` are found (see `own_pool`). Dates, which YAML
    makes of unquoted text, become text again. Raises SettingsError that tells all problems at once: path of the key,
    what was found, what is allowed and the nearest match. Unless it is `for_run`, only single keys and the axis are
    checked. Every entry point comes through here, so all accept custom filters.
    Unless the run `writes_campaign`, the collective may be smaller than the studies' campaigns, and fine_tune.layers
    need not fit the model.
    """
    from quorum.defenses.filters import REGISTRY, SPELLINGS

    allowed = _with_filters(schema, REGISTRY)
    valid = _validate(_respell_filters(config, SPELLINGS), allowed)
    return _derive(valid, resources, files_are_here, for_run, writes_campaign)


def _require_none(problems: Iterable[Problem]) -> None:
    if lines := "".join(f"\n  {path}: {problem}" for path, problem in problems):
        raise SettingsError(f"the configuration is invalid:{lines}")


def _validate(config: Mapping[str, Any], schema: Mapping[str, Any]) -> dict[str, Any]:
    """Return the configuration with its defaults, provided that each key has an allowed value."""
    completed = complete(coerce(_with_dates_as_text(config), schema, schema.get("$defs", {})), schema, schema)
    # A value can break two rules of its key (type and enum); the words for it are the same.
    _require_none(dict.fromkeys(against_schema(completed, schema)))
    _require_none([*_of_figures(completed["figures"]), *_of_report(completed["report"]["studies"])])
    return completed


def _derive(
    config: dict[str, Any],
    resources: str | Path,
    files_are_here: bool,
    for_run: bool,
    writes_campaign: bool = True,
) -> dict[str, Any]:
    """Return the configuration with the values that follow from its axis and its files, if its keys agree."""
    config, problems = _with_axis(config, resources)
    _require_none(problems)
    if not for_run:
        return config
    # Before anything is counted, which can take minutes.
    _require_none(own_pool.problems(config))
    _require_none(named_files.problems(config, resources, files_are_here))
    sized = own_pool.with_sizes(config, resources)
    problems = [*problems_across_keys(sized, files_are_here), *chain_settings.problems(sized)]
    if not writes_campaign:
        problems = [
            (key, text) for key, text in problems if key != "fine_tune.layers" and not text.endswith(MORE_AGENTS)
        ]
    _require_none(problems)
    if sized["first_look"]:
        sized = _with_main_campaign(sized)
    return _with_first_seed(sized) if sized["only_first_seed"] else sized


def _with_axis(config: dict[str, Any], resources: str | Path) -> tuple[dict[str, Any], list[Problem]]:
    """The configuration with the shares that it leaves to its axis; or why there is no such axis."""
    folder = Path(worlds.folder_of_axis(config["axis"], resources))
    shipped = sorted(path.parent.name for path in Path(resources, "axes").glob("*/axis.yaml"))
    if not (folder / "axis.yaml").is_file():
        known = ", ".join(shipped)
        return config, [("axis", f"found {config['axis']}; must be one of {known}, or a folder with an axis.yaml")]
    if misread := [("axis", f"{folder / 'axis.yaml'}: {what}") for what in config_files.problems(folder / "axis.yaml")]:
        return config, misread
    try:
        axis = read_axis(folder / "axis.yaml")
    except AxisError as error:
        return config, [("axis", str(error))]
    world = config["world"]
    kinds = dict(world["background"])
    if kinds["real"] is None:
        kinds["real"] = axis.given["real"]
    if kinds["written"] is None:
        others = sum(share for kind, share in kinds.items() if kind != "written")
        kinds["written"] = max(0.0, round(1 - others, 9))
    share = axis.given["share"] if world["share"] is None else world["share"]
    # A gap is twice the share's distance from one half, so both are 10 points.
    margin = config["statistics"]["parity_margin"] or (0.05 if axis.patients else 0.1)
    statistics = {**config["statistics"], "parity_margin": margin}
    return {**config, "world": {**world, "background": kinds, "share": share}, "statistics": statistics}, []


def _with_dates_as_text(found: Any) -> Any:
    if isinstance(found, Mapping):
        return {key: _with_dates_as_text(value) for key, value in found.items()}
    if isinstance(found, list):
        return [_with_dates_as_text(value) for value in found]
    return found.isoformat() if isinstance(found, date) else found


def _with_first_seed(config: Mapping[str, Any]) -> dict[str, Any]:
    """The configuration as if it had been written with the first seed alone, so that nothing else differs from that."""
    cut = {
        name: {**part, "seeds": part["seeds"][:1]} if isinstance(part, Mapping) and "seeds" in part else part
        for name, part in config.items()
    }
    return {**cut, "seeds": config["seeds"][:1], "only_first_seed": False}


def _with_main_campaign(config: Mapping[str, Any]) -> dict[str, Any]:
    """The configuration with the main campaign alone, of the first seed. A long sweep keeps every second size."""
    sizes = config["collective"]["sizes"]
    if len(sizes) > PREVIEW_SIZES:
        sizes = sorted({0, *sizes[::-2], config["defense"]["at_size"]})
    collective = {**config["collective"], "styles": config["collective"]["styles"][-1:], "sizes": sizes}
    uptakes = [conditions.main_uptake(config)]
    return {**config, "uptakes": uptakes, "collective": collective, "only_first_seed": True}


def defaults(schema: Mapping[str, Any]) -> dict[str, Any]:
    """The configuration of an empty file."""
    return complete({}, schema, schema)


def _of_figures(styles: Mapping[str, Mapping[str, Any]]) -> Iterator[Problem]:
    """Names that no figure has, and keys that the figure of that name does not understand."""
    yield from unknown_keys("figures", styles, FIGURES)
    for name in styles:
        if name in FIGURES:
            yield from unknown_keys(f"figures.{name}", styles[name], FIGURES[name].style)


def _of_report(names: Sequence[str]) -> Iterator[Problem]:
    """Names that are no figure of a further study. The manifests declare those, so the schema cannot list them."""
    allowed = sorted(
        name
        for study in STUDIES.values()
        for name, own in study.figures.items()
        if not own.get("main") and set(own["tables"]).isdisjoint(study.unpublished)
    )
    for place, name in enumerate(names):
        if name not in allowed:
            yield f"report.studies[{place}]", not_allowed(name, {"enum": allowed})


CARDS = "/dev"
"""Where Linux shows a card of NVIDIA, so that planning need not load torch to see one."""


def wants_card(device: str) -> bool:
    """Whether jobs with this `model.device` are to have a graphics card for themselves."""
    return any(Path(CARDS).glob("nvidia[0-9]*")) if device == "auto" else device.partition(":")[0] != "cpu"


def checked_or_exit(
    config: Mapping[str, Any],
    schema: str | Path,
    own_filters: Iterable[str] = (),
    resources: str | Path = "resources",
    files_are_here: bool = True,
    tell: Callable[[str], object] = lambda line: None,
    for_run: bool = True,
    writes_campaign: bool = True,
) -> dict[str, Any]:
    """`check` against the schema file, ending the program with the problems alone, without a traceback.

    own_filters: names that `defense.names` may hold beside those of the schema. tell: is given a line for each doubt
    about a model folder.
    """
    try:
        allowed = _with_filters(read(schema), own_filters)
        checked = check(config, allowed, resources, files_are_here, for_run, writes_campaign)
        for line in named_files.model_warnings(checked) if files_are_here and for_run else []:
            tell(escaped(line))
        return checked
    except SettingsError as error:
        raise SystemExit(fit(f"error: {escaped(str(error), but=chr(10))}", sys.stderr)) from None


def _respell_filters(config: Mapping[str, Any], spellings: Mapping[str, str]) -> dict[str, Any]:
    """Return the configuration with each filter under its own name. Malformed values are left to the schema."""

    def respell(value: Any) -> Any:
        if isinstance(value, list):
            return [respell(name) for name in value]
        return spellings.get(value, value) if isinstance(value, str) else value

    respelt = dict(config)
    for section, key in (("defense", "names"), ("monitor", "defense")):
        if isinstance(config.get(section), Mapping) and key in config[section]:
            respelt[section] = {**config[section], key: respell(config[section][key])}
    return respelt


def _with_filters(schema: Mapping[str, Any], names: Iterable[str]) -> dict[str, Any]:
    extended = deepcopy(dict(schema))
    sections, names = extended["properties"], list(names)
    for key in (sections["defense"]["properties"]["names"]["items"], sections["monitor"]["properties"]["defense"]):
        key["enum"] = list(dict.fromkeys([*key["enum"], *names]))
    return extended
