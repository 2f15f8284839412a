"""The configuration: checked against its schema before any job runs, and described from the same schema."""

from __future__ import annotations

import math
import sys
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from copy import deepcopy
from datetime import date
from difflib import get_close_matches
from pathlib import Path
from typing import Any

from quorum.figures import FIGURES
from quorum.former import configuration as former
from quorum.former.defaults import with_former_defaults
from quorum.jobs.wrapping import fit
from quorum.storage.manifests import STUDIES, add_study_sections
from quorum.storage.plain import escaped
from quorum.workflow import conditions, config_files, named_files, own_pool, worlds
from quorum.workflow.coercion import coerce
from quorum.workflow.consistency import MORE_AGENTS, Problem, problems_across_keys, written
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
    tell: Callable[[str], object] = lambda line: None,
    writes_campaign: bool = True,
) -> dict[str, Any]:
    """A copy of the configuration in which absent keys have their defaults, and only the seeds that are to be run.

    schema: a JSON schema (draft 2020-12) of nested objects. After it, rules across keys are checked, and whether files
    that are named are there (not so where another workflow makes them, or puts them elsewhere). resources: the
    workflow's folder of axes and lexicons, by which the sizes `auto` are found (see `own_pool`). Dates, which YAML
    makes of unquoted text, become text again. Raises SettingsError that tells all problems at once: path of the key,
    what was found, what is allowed and the nearest match. Unless it is `for_run`, only single keys and the axis are
    checked. Every entry point comes through here, so all accept the keys of earlier releases and custom filters.
    Unless the run `writes_campaign`, the collective may be smaller than the studies' campaigns.
    """
    from quorum.defenses.filters import REGISTRY

    allowed = _with_filters(schema, REGISTRY)
    today, renamed = former.translated(config, allowed)
    for line in [*(f"configuration: {line}" for line in renamed), *former.left_behind(resources)]:
        tell(line)
    return _derive(
        _validate(today, allowed), resources, files_are_here, for_run, defaults(allowed), tell, writes_campaign
    )


def _require_none(problems: Iterable[Problem]) -> None:
    if lines := "".join(f"\n  {path}: {problem}" for path, problem in problems):
        raise SettingsError(f"the configuration is invalid:{lines}")


def _validate(config: Mapping[str, Any], schema: Mapping[str, Any]) -> dict[str, Any]:
    """Return the configuration with its defaults, provided that each key has an allowed value."""
    completed = _completed(coerce(_with_dates_as_text(config), schema, schema.get("$defs", {})), schema, schema)
    # A value can break two rules of its key (type and enum); the words for it are the same.
    _require_none(dict.fromkeys(_against_schema(completed, schema)))
    _require_none([*_of_figures(completed["figures"]), *_of_report(completed["report"]["studies"])])
    return completed


def _derive(
    config: dict[str, Any],
    resources: str | Path,
    files_are_here: bool,
    for_run: bool,
    today: Mapping[str, Any] | None = None,
    tell: Callable[[str], object] = lambda line: None,
    writes_campaign: bool = True,
) -> dict[str, Any]:
    """Return the configuration with the values that follow from its axis and its files, provided that its keys agree.

    today: the current defaults. If given, those of earlier releases are used where the keys agree only with them.
    """
    config, problems = _with_axis(config, resources)
    _require_none(problems)
    if not for_run:
        return config
    # Before anything is counted, which can take minutes.
    _require_none(own_pool.problems(config))
    _require_none(named_files.problems(config, resources, files_are_here))
    sized = own_pool.with_sizes(config, resources)
    problems = list(problems_across_keys(sized, files_are_here))
    problems = [each for each in problems if writes_campaign or not each[1].endswith(MORE_AGENTS)]
    for earlier, lines in with_former_defaults(config, today) if problems and today else ():
        sized = own_pool.with_sizes(earlier, resources)
        if not any(problems_across_keys(sized, files_are_here)):
            for line in lines:
                tell(f"configuration: {line}")
            break
    else:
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
    return _completed({}, schema, schema)


def describe(schema: Mapping[str, Any]) -> str:
    """All keys of the schema as a Markdown page: meaning, allowed values, default; one heading per section."""
    lines = [
        "# Configuration",
        "",
        "`config.yaml` is the default. `quick.yaml`, `full.yaml` and `paper.yaml` are layered over it, as in",
        "`quorum run --configfile config/full.yaml`. A custom file needs only the keys that differ. A list replaces",
        "the list in the layer below. An unknown key or an invalid value stops the run before its first job.",
        "This page is generated from the `schema.yaml` files by `make config/README.md`; do not edit it.",
        "",
        *_prose(schema["description"]),
    ]
    own = {name: part for name, part in schema["properties"].items() if "properties" not in part}
    lines += ["", "## Top level", "", *_table(own, schema)]
    for name, part in own.items():
        lines += _entries(name, part.get("additionalProperties", {}), schema)
    for name, part in schema["properties"].items():
        if "properties" in part:
            lines += ["", f"## {name}", "", *_prose(part["description"])]
            nested = {key: value for key, value in part["properties"].items() if _is_section(value)}
            flat = {key: value for key, value in part["properties"].items() if key not in nested}
            if flat:
                lines += ["", *_table(flat, schema)]
            for key, value in nested.items():
                lines += ["", f"### {name}.{key}", "", *_prose(value["description"])]
                lines += ["", *_table(value["properties"], schema)]
            for key, value in flat.items():
                lines += _entries(f"{name}.{key}", value.get("items", {}), schema)
    return "\n".join(lines) + "\n"


def _is_section(part: Mapping[str, Any]) -> bool:
    """Whether a key is a section that is always there; one with a default of its own is a value like any other."""
    return "properties" in part and "default" not in part


def _entries(path: str, part: Mapping[str, Any], schema: Mapping[str, Any]) -> list[str]:
    """The keys of an entry of a list of sections, and of the sections in it."""
    if "properties" not in part:
        return []
    lines = ["", f"### An entry of {path}", "", *_table(part["properties"], schema, part.get("required", ()))]
    for key, value in part["properties"].items():
        if "properties" in value:
            lines += ["", f"### {key} of an entry of {path}", ""]
            lines += _table(value["properties"], schema, value.get("required", ()))
    return lines


def _prose(text: str) -> list[str]:
    return [" ".join(text.split())]


def _table(properties: Mapping[str, Any], schema: Mapping[str, Any], required: Sequence[str] = ()) -> list[str]:
    rows = ["| key | meaning | allowed | default |", "|---|---|---|---|"]
    for key, part in properties.items():
        part = _resolved(part, schema)
        meaning = " ".join(part["description"].split())
        default = "must be given" if key in required else f"`{written(part['default'])}`" if "default" in part else ""
        rows.append(f"| `{key}` | {meaning} | {_allowed(part)} | {default} |")
    return rows


def _resolved(part: Mapping[str, Any], schema: Mapping[str, Any]) -> dict[str, Any]:
    """A part of the schema with its reference into $defs followed."""
    if "$ref" not in part:
        return dict(part)
    return {**schema["$defs"][part["$ref"].removeprefix("#/$defs/")], **part}


def _completed(found: Any, part: Mapping[str, Any], schema: Mapping[str, Any]) -> Any:
    if isinstance(found, list) and "properties" in part.get("items", {}):
        return [_completed(entry, part["items"], schema) for entry in found]
    if "properties" not in part or not isinstance(found, Mapping):
        return deepcopy(found)
    completed = {key: deepcopy(value) for key, value in found.items() if key not in part["properties"]}
    for key, below in part["properties"].items():
        if key in found:
            completed[key] = _completed(found[key], below, schema)
        elif key in part.get("required", ()) or below.get("deprecated"):
            continue
        elif _is_section(below):
            completed[key] = _completed({}, below, schema)
        else:
            completed[key] = deepcopy(_resolved(below, schema)["default"])
    return completed


# ---- one key ---------------------------------------------------------------------------------------------------------


def _is_whole(_: Any, value: Any) -> bool:
    return isinstance(value, int) and not isinstance(value, bool)


def _is_number(_: Any, value: Any) -> bool:
    return isinstance(value, int | float) and not isinstance(value, bool) and math.isfinite(value)


def _against_schema(config: Any, schema: Mapping[str, Any]) -> Iterator[Problem]:
    """Problems that the schema alone finds, in the order of the configuration."""
    from jsonschema import Draft202012Validator
    from jsonschema.validators import extend

    # By the draft 2.0 is an integer, and infinity a number; neither is a size or a share.
    types = Draft202012Validator.TYPE_CHECKER.redefine("integer", _is_whole).redefine("number", _is_number)
    validator = extend(Draft202012Validator, type_checker=types)
    for error in validator(schema).iter_errors(config):
        path = _path(error.absolute_path)
        part = {key: value for key, value in error.schema.items() if key != "$ref"}
        if error.validator == "additionalProperties":
            yield from _unknown_keys(path, error.instance, part["properties"])
        elif error.validator == "required":
            yield path, f"lacks {', '.join(key for key in part['required'] if key not in error.instance)}"
        else:
            yield path or "(top level)", _not_allowed(error.instance, part)


def _of_figures(styles: Mapping[str, Mapping[str, Any]]) -> Iterator[Problem]:
    """Names that no figure has, and keys that the figure of that name does not understand."""
    yield from _unknown_keys("figures", styles, FIGURES)
    for name in styles:
        if name in FIGURES:
            yield from _unknown_keys(f"figures.{name}", styles[name], FIGURES[name].style)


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
            yield f"report.studies[{place}]", _not_allowed(name, {"enum": allowed})


def _path(parts: Sequence[str | int]) -> str:
    path = ""
    for part in parts:
        path += f"[{part}]" if isinstance(part, int) else f".{part}" if path else str(part)
    return path


def _unknown_keys(path: str, found: Mapping[Any, Any], known: Mapping[str, Any]) -> Iterator[Problem]:
    prefix = f"{path}." if path else ""
    for key in found:
        if key not in known and "." in str(key) and str(key).partition(".")[0] in known:
            section, _, inner = str(key).partition(".")
            yield (
                f"{prefix}{key}",
                f"is not a configuration key in a file: write {section}:, and indent {inner} below it",
            )
        elif key not in known:
            near = get_close_matches(str(key), list(known), n=1)
            hint = f"did you mean {prefix}{near[0]}? " if near else ""
            yield f"{prefix}{key}", f"is not a configuration key; {hint}Allowed here: {', '.join(known)}"


def _not_allowed(found: Any, part: Mapping[str, Any]) -> str:
    if isinstance(found, list) and len(found) > part.get("maxItems", len(found)):
        return f"found {len(found):,} entries; allowed: at most {part['maxItems']:,}"
    message = f"found {'a value that is not shown (it may be a secret)' if part.get('writeOnly') else written(found)}"
    message += f"; allowed: {_allowed(part)}"
    if isinstance(found, str) and "enum" in part:
        near = get_close_matches(found, part["enum"], n=1)
        message += f". Did you mean {near[0]}?" if near else ""
    if isinstance(found, bool) and {"on", "off"} & set(part.get("enum", ())):
        message += ". YAML reads a bare on or off as true or false: write it in quotation marks"
    return message


def _types(part: Mapping[str, Any]) -> list[str]:
    types = part.get("type", [])
    return [types] if isinstance(types, str) else list(types)


_TYPE_WORDS = {
    "integer": "whole number",
    "number": "number",
    "string": "text",
    "array": "list",
    "object": "section",
    "boolean": "true or false",
    "null": "null",
}


def _allowed(part: Mapping[str, Any]) -> str:
    """What a part of the schema allows, in words."""
    if "properties" in part:
        empty = " or null" if "null" in _types(part) else ""
        return f"a section with the keys {', '.join(part['properties'])}{empty}"
    if "enum" in part:
        names = ["null" if name is None else name or '""' for name in part["enum"]]
        return f"one of {', '.join(names)}" if len(names) > 1 else f"{names[0]} only"
    if "items" in part:
        words = f"list of {part['minItems']} or more" if part.get("minItems") else "list"
        words += ", no duplicates" if part.get("uniqueItems") else ""
        other = [own_pool.AUTO if name == "string" else name for name in _types(part) if name != "array"]
        return "; or ".join([f"{words}; each: {_allowed(part['items'])}", *other])
    is_auto = part.get("title") == own_pool.AUTO
    words = " or ".join(own_pool.AUTO if is_auto and name == "string" else _TYPE_WORDS[name] for name in _types(part))
    bounds = [
        f"at least {part['minimum']}" if "minimum" in part else "",
        f"more than {part['exclusiveMinimum']}" if "exclusiveMinimum" in part else "",
        f"at most {part['maximum']}" if "maximum" in part else "",
        f"less than {part['exclusiveMaximum']}" if "exclusiveMaximum" in part else "",
        f"a multiple of {part['multipleOf']}" if "multipleOf" in part else "",
        "not empty" if part.get("minLength") else "",
        part["title"] if "pattern" in part and not is_auto else "",
    ]
    return ", ".join([words, *filter(None, bounds)])


CARDS = "/dev"
"""Where Linux shows a card of NVIDIA, so that planning need not load torch to see one."""


def _resolve_device(device: str) -> str:
    """Return cpu for auto without a GPU of NVIDIA, AMD or WSL, so that naming the CPU afterwards reruns nothing."""
    has_gpu = any(path for name in ("nvidia*", "kfd", "dxg") for path in Path(CARDS).glob(name))
    return "cpu" if device == "auto" and not has_gpu else device


def wants_card(device: str) -> bool:
    """Whether jobs with this `model.device` are to have a graphics card for themselves."""
    return device in ("cuda", "mps") or (device == "auto" and any(Path(CARDS).glob("nvidia[0-9]*")))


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

    own_filters: names that `defense.names` may hold beside those of the schema. tell: is given a line for each key that
    is written as in an earlier release, and for each doubt about a model folder.
    """
    try:
        allowed = _with_filters(read(schema), own_filters)
        checked = check(config, allowed, resources, files_are_here, for_run, tell, writes_campaign)
        for line in named_files.model_warnings(checked) if files_are_here and for_run else []:
            tell(escaped(line))
        return checked
    except SettingsError as error:
        raise SystemExit(fit(f"error: {escaped(str(error), but=chr(10))}", sys.stderr)) from None


def _with_filters(schema: Mapping[str, Any], names: Iterable[str]) -> dict[str, Any]:
    extended = deepcopy(dict(schema))
    sections, names = extended["properties"], list(names)
    for key in (sections["defense"]["properties"]["names"]["items"], sections["monitor"]["properties"]["defense"]):
        key["enum"] = list(dict.fromkeys([*key["enum"], *names]))
    return extended
