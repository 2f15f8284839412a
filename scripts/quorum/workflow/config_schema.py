"""What a JSON schema says of the configuration: its defaults, the problems of single keys, and the reference page."""

from __future__ import annotations

import math
from collections.abc import Iterator, Mapping, Sequence
from copy import deepcopy
from difflib import get_close_matches
from typing import Any

from quorum.workflow import own_pool
from quorum.workflow.consistency import Problem, written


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


def complete(found: Any, part: Mapping[str, Any], schema: Mapping[str, Any]) -> Any:
    if isinstance(found, list) and "properties" in part.get("items", {}):
        return [complete(entry, part["items"], schema) for entry in found]
    if "properties" not in part or not isinstance(found, Mapping):
        return deepcopy(found)
    completed = {key: deepcopy(value) for key, value in found.items() if key not in part["properties"]}
    for key, below in part["properties"].items():
        if key in found:
            completed[key] = complete(found[key], below, schema)
        elif key in part.get("required", ()):
            continue
        elif _is_section(below):
            completed[key] = complete({}, below, schema)
        else:
            completed[key] = deepcopy(_resolved(below, schema)["default"])
    return completed


def _is_whole(_: Any, value: Any) -> bool:
    return isinstance(value, int) and not isinstance(value, bool)


def _is_number(_: Any, value: Any) -> bool:
    return isinstance(value, int | float) and not isinstance(value, bool) and math.isfinite(value)


def against_schema(config: Any, schema: Mapping[str, Any]) -> Iterator[Problem]:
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
            yield from unknown_keys(path, error.instance, part["properties"])
        elif error.validator == "required":
            yield path, f"lacks {', '.join(key for key in part['required'] if key not in error.instance)}"
        else:
            yield path or "(top level)", not_allowed(error.instance, part)


def _path(parts: Sequence[str | int]) -> str:
    path = ""
    for part in parts:
        path += f"[{part}]" if isinstance(part, int) else f".{part}" if path else str(part)
    return path


def unknown_keys(path: str, found: Mapping[Any, Any], known: Mapping[str, Any]) -> Iterator[Problem]:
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


def not_allowed(found: Any, part: Mapping[str, Any]) -> str:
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
