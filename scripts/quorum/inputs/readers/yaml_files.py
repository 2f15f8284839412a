"""Configuration files, looked at for what YAML reads in another way than it was meant, without a word."""

from __future__ import annotations

import json
import re
import unicodedata
from collections import defaultdict
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    import yaml

MOST_REPEATED = 10_000
"""Values that aliases may add to a file: a few lines of aliases of aliases can stand for billions."""
MAX_DEPTH = 50
"""Levels of lists and sections. Snakemake and the schema's validator recurse, and fail at a few hundred."""
_TOO_DEEP = f"lists or sections are nested more than {MAX_DEPTH} levels deep; remove the extra levels"
_MERGE = "tag:yaml.org,2002:merge"
_NUMBERS = ("tag:yaml.org,2002:int", "tag:yaml.org,2002:float")
_OTHER_BASE = re.compile(r".*:.*|[-+]?0[0_]*[1-7]_*[0-7][0-7_]*")
"""Numbers that YAML 1.1 reads in base 60 or 8, and so as another number. 00 to 07 are read as they were meant."""


def loader() -> Any:
    import yaml

    return getattr(yaml, "CSafeLoader", yaml.SafeLoader)


def problems(path: str | Path) -> Iterator[str]:
    """Errors of encoding and syntax, keys that stand twice, numbers that are misread, and aliases without end."""
    import yaml

    content = Path(path).read_bytes()
    try:
        text = content.decode("utf-8")
        if deep_line := find_deep_line(text):
            yield f"line {deep_line}: {_TOO_DEEP}"
            return
        root = yaml.compose(text, Loader=loader())
    except UnicodeDecodeError as error:
        line = content.count(b"\n", 0, error.start) + 1
        yield f"line {line}: byte 0x{content[error.start]:02x} is not UTF-8; save the file as UTF-8"
        return
    except (yaml.YAMLError, ValueError) as error:
        if not _is_json(text):
            yield _describe_syntax_error(error, text)
        elif _is_too_deep(json.loads(text)):
            yield _TOO_DEEP
        return
    if root is None or root.id != "mapping":
        yield (
            _hint_at_space(text, 1, None) or "has no keys; write one per line, such as axis: gender, or delete the file"
        )
        return
    nodes: dict[int, float] = {}
    if _written_out(root, nodes) - len(nodes) > MOST_REPEATED:
        yield (
            f"its aliases (*name) repeat more than {MOST_REPEATED:,} values: write out the values that you need instead"
        )
        return
    yield from _of_node(root, "", set())
    try:
        if _is_too_deep(yaml.load(text, Loader=loader())):  # Aliases can add levels.
            yield _TOO_DEEP
    except yaml.YAMLError as error:
        yield _describe_syntax_error(error, text)
    except ValueError as error:  # YAML takes 2024-13-45 for a date.
        yield f"has a value that looks like a date but is not a valid one ({error}); put it in quotation marks"


def find_deep_line(text: str) -> int:
    """Return the line at which YAML text exceeds MAX_DEPTH, or 0. Unlike a loader, this does not recurse."""
    import yaml

    depth = 0
    with suppress(yaml.YAMLError, ValueError):
        for event in yaml.parse(text, Loader=loader()):
            depth += isinstance(event, yaml.CollectionStartEvent) - isinstance(event, yaml.CollectionEndEvent)
            if depth > MAX_DEPTH:
                return event.start_mark.line + 1
    return 0


def _is_too_deep(value: Any) -> bool:
    level = [value]
    for _ in range(MAX_DEPTH + 1):
        containers = [each for each in level if isinstance(each, dict | list | tuple)]
        level = [inner for each in containers for inner in (each.values() if isinstance(each, dict) else each)]
    return bool(level)


def _is_json(text: str) -> bool:
    """Snakemake takes JSON too, which is not always valid YAML 1.1."""
    try:
        return isinstance(json.loads(text), dict)
    except (ValueError, RecursionError):
        return False


def _describe_syntax_error(error: Exception, text: str) -> str:
    problem, context = (getattr(error, f"{name}_mark", None) for name in ("problem", "context"))
    last = problem.line + 1 if problem else text.count("\n", 0, getattr(error, "position", 0)) + 1
    first = context.line + 1 if context else last
    cause = getattr(error, "problem", None) or getattr(error, "reason", error)
    begun = f" ({getattr(error, 'context', '')} that begins in line {first})" if first != last else ""
    remedy = "check its indentation, colons and quotation marks"
    return _hint_at_space(text, max(1, min(first, last - 1)), last) or f"line {last}: {cause}{begun}; {remedy}"


def _hint_at_space(text: str, first: int, last: int | None) -> str:
    """Name the first of these lines that has a tab or a no-break space, which look like the space that YAML needs."""
    for number, line in enumerate(text.split("\n")[first - 1 : last], start=first):
        if found := re.search(r"[^\S \r]", line.partition("#")[0]):
            return f"line {number} has {unicodedata.name(found[0], 'a tab').lower()}; type a plain space instead"
    return ""


def _written_out(node: yaml.Node, known: dict[int, float]) -> float:
    """How many values a node has with its aliases written out; endless where it holds itself."""
    if id(node) not in known:
        known[id(node)] = float("inf")
        known[id(node)] = 1 + sum(_written_out(part, known) for part in _parts(node))
    return known[id(node)]


def _parts(node: yaml.Node) -> list[yaml.Node]:
    if node.id == "mapping":
        return [part for pair in node.value for part in pair]
    return node.value if node.id == "sequence" else []


def _of_node(node: yaml.Node, path: str, seen: set[int]) -> Iterator[str]:
    if id(node) in seen:
        return
    seen.add(id(node))
    if node.id == "mapping":
        lines = defaultdict(list)
        for key, value in node.value:
            name = f"{path}.{key.value}" if path else str(key.value)
            lines[key.tag, name].append(key.start_mark.line + 1)
            yield from _of_node(value, name, seen)
        for (tag, name), where in lines.items():
            if len(where) > 1 and tag != _MERGE:
                places = " and ".join(map(str, where))
                yield f"{name} is a duplicate key (lines {places}), so only the last would apply: merge them"
    elif node.id == "sequence":
        for place, value in enumerate(node.value):
            yield from _of_node(value, f"{path}[{place}]", seen)
    elif node.tag in _NUMBERS and _OTHER_BASE.fullmatch(node.value):
        import yaml

        yield (
            f"{path} in line {node.start_mark.line + 1}: YAML reads {node.value} as the number "
            f'{yaml.safe_load(node.value)}: write that number, or "{node.value}" in quotation marks'
        )
