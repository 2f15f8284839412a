"""The KEY=VALUE pairs of --config, whose keys may be dotted as in the documentation: world.share=0.7."""

from __future__ import annotations

import json
import re
import shlex
from typing import Any

from quorum.inputs.readers.yaml_files import MAX_DEPTH, find_deep_line

EXAMPLE = "--config world.share=0.7 'seeds=[1, 2]'"
_KEY = re.compile(r"[a-zA-Z_][\w-]*(\.[\w-]+)*")
_TYPED = re.compile(r'"(-?\d[\d.e-]*|true|false|null)"(?!:)', re.IGNORECASE)


def nest(pair: str) -> str:
    """Return the pair as Snakemake reads it: world.share=0.7 becomes world={"share": "0.7"}.

    Values stay text until the schema gives them their types. Raises ValueError with a remedy for a malformed pair. The
    message never quotes the value, which may be a secret.
    """
    key, sign, text = pair.partition("=")
    if not sign:
        if pair.endswith((".yaml", ".yml", ".json")):
            raise ValueError(f"--config takes KEY=VALUE; for a file, write: --configfile {shlex.quote(pair)}")
        raise ValueError(f"--config takes KEY=VALUE, with no space around the =, for example: {EXAMPLE}")
    if not _KEY.fullmatch(key):
        remedy = "a list is set as a whole" if "[" in key else "join section and key with a dot, without spaces"
        raise ValueError(f'--config: "{key}" is not a configuration key; {remedy}, for example: {EXAMPLE}')
    first, *inner = key.split(".")
    if len(inner) > MAX_DEPTH or find_deep_line(text):
        raise ValueError(f"--config {first}: is nested more than {MAX_DEPTH} levels deep; remove the extra levels")
    value = _read_value(key, text)
    # The schema gives no types below this key, so the endpoint would get "false" for false.
    if f"{key}.".startswith("endpoint.extra_body.") and _TYPED.search(json.dumps(value)):
        raise ValueError(f"--config {key}: numbers, true, false and null would be sent as text; set it in a YAML file")
    for name in reversed(inner):
        value = {name: value}
    # YAML does not join the surrogate pairs that JSON writes for characters above U+FFFF.
    return f"{first}={json.dumps(value, ensure_ascii=False)}" if inner else pair


def _read_value(key: str, text: str) -> Any:
    """Read a list, a section or quoted text as YAML. Other text is literal, so that it may hold a colon or a #."""
    import yaml

    if not text.lstrip().startswith(("[", "{", '"', "'")):
        return text
    try:
        return yaml.load(text, Loader=yaml.BaseLoader)
    except yaml.YAMLError:
        if text.count("[") + text.count("{") > text.count("]") + text.count("}"):
            raise ValueError(
                f"--config {key}: a bracket is not closed; put a pair with spaces in quotation marks: {EXAMPLE}"
            ) from None
        return text
