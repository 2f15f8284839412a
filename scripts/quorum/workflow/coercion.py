"""Give text values the types that the schema asks for. Snakemake reads all nested values of --config as text."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

_NUMBER = re.compile(r"[-+]?(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?")
_WHOLE = re.compile(r"[-+]?\d{1,18}")


def coerce(value: Any, part: Mapping[str, Any], definitions: Mapping[str, Any]) -> Any:
    """Return a copy of the value with numbers, booleans and null where `part` of the schema wants them."""
    if "$ref" in part:
        part = {**definitions[part["$ref"].removeprefix("#/$defs/")], **part}
    if isinstance(value, Mapping):
        others = part.get("additionalProperties")
        default = others if isinstance(others, Mapping) else {}
        known = part.get("properties", {})
        return {key: coerce(inner, known.get(key, default), definitions) for key, inner in value.items()}
    if isinstance(value, list):
        return [coerce(inner, part.get("items", {}), definitions) for inner in value]
    return _coerce_text(value, part) if isinstance(value, str) else value


def _coerce_text(text: str, part: Mapping[str, Any]) -> Any:
    types = part.get("type", [])
    types = {types} if isinstance(types, str) else set(types)
    if text in ("null", "~") and ("null" in types or None in part.get("enum", ())):
        return None
    if "string" in types and re.search(part.get("pattern", ""), text):
        return text
    if "boolean" in types and text.lower() in ("true", "false"):
        return text.lower() == "true"
    if types & {"integer", "number"} and _WHOLE.fullmatch(text):
        return int(text)
    return float(text) if "number" in types and _NUMBER.fullmatch(text) else text
