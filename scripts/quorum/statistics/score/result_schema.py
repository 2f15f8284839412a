"""The validator of result.schema.yaml."""

from __future__ import annotations

from collections.abc import Iterator
from functools import cache
from pathlib import Path
from typing import TYPE_CHECKING, Any

import yaml

from quorum.inputs.readers import yaml_files
from quorum.world.task import folder

if TYPE_CHECKING:
    from jsonschema import ValidationError
    from jsonschema.protocols import Validator


@cache
def build_validator() -> Validator:
    """Return the validator of a result file, with the keys of a task's settings."""
    from jsonschema import Draft202012Validator, validators

    schema = yaml.load(Path(__file__).with_name("result.schema.yaml").read_bytes(), Loader=yaml_files.loader())
    settings = folder.read_schema()
    content = schema["properties"]["task"]["properties"]["content"]
    content["required"] += settings["required"]
    content["properties"] = settings["properties"] | content["properties"]
    return validators.extend(Draft202012Validator, {"items": _check_items})(schema)


def _check_items(validator: Any, items: object, values: object, _schema: object) -> Iterator[ValidationError]:
    """Check each distinct value once, since most lists repeat a few codes for a thousand stories."""
    seen = set()
    for place, value in enumerate(values) if isinstance(values, list) else ():
        # The type keeps 1, 1.0 and true apart.
        key = place if isinstance(value, list | dict) else (type(value), value)
        if key not in seen:
            seen.add(key)
            yield from validator.descend(value, items, path=place)
