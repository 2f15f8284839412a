"""Configuration files, looked at for what YAML reads in another way than it was meant, without a word."""

from __future__ import annotations

import argparse
import json
import re
import unicodedata
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from difflib import get_close_matches
from pathlib import Path
from typing import TYPE_CHECKING, Any

from quorum.workflow import named_files

if TYPE_CHECKING:
    import yaml

MOST_REPEATED = 10_000
"""Values that aliases may add to a file: a few lines of aliases of aliases can stand for billions."""
_MERGE = "tag:yaml.org,2002:merge"
_NUMBERS = ("tag:yaml.org,2002:int", "tag:yaml.org,2002:float")
_OTHER_BASE = re.compile(r".*:.*|[-+]?0[0_]*[1-7]_*[0-7][0-7_]*")
"""Numbers that YAML 1.1 reads in base 60 or 8, and so as another number. 00 to 07 are read as they were meant."""


def defaults_file(home: str | Path, tell: Callable[[str], object] = lambda line: None) -> str:
    """Return the lowest layer of configuration: ./config/config.yaml if it is Quorum's, and otherwise that in `home`.

    Other workflows have a file of that name too. One with keys that are not Quorum's is ignored, with a warning.
    """
    here, shipped = Path("config", "config.yaml"), Path(home, "config", "config.yaml")
    if not here.is_file():
        return str(shipped)
    if here.samefile(shipped):
        return str(here)
    import yaml

    known = yaml.safe_load(shipped.read_bytes())
    try:
        found = dict(yaml.safe_load(here.read_bytes()) or {})
    except (yaml.YAMLError, TypeError, ValueError):
        return str(here)  # `problems` says what is wrong with it.
    # A near miss is more likely a typing error in a file for Quorum, and is then reported as one.
    foreign = [key for key in found if not get_close_matches(str(key), known, cutoff=0.8)]
    foreign += [key for key in found if isinstance(known.get(key), dict) and isinstance(found[key], str | list)]
    if foreign:
        tell(f"warning: {here} is ignored: its key {foreign[0]} suggests that it belongs to another workflow")
        return str(shipped)
    return str(here)


def merge(paths: Iterable[str | Path], pairs: Iterable[str]) -> dict[str, Any]:
    """Return the configuration that Snakemake would build from these files and --config pairs."""
    import yaml
    import yte

    def update(lower: dict[str, Any], upper: Mapping[str, Any]) -> dict[str, Any]:
        for key, value in upper.items():
            both = isinstance(value, Mapping) and isinstance(lower.get(key), dict)
            lower[key] = update(lower[key], value) if both else value
        return lower

    config: dict[str, Any] = {}
    for path in paths:
        text = Path(path).read_text(encoding="utf-8")
        try:
            layer = json.loads(text)
        except ValueError:
            layer = yte.process_yaml(text) if "__use_yte__" in text else yaml.load(text, Loader=_loader())
        update(config, layer)
    for pair in pairs:
        key, _, value = pair.partition("=")
        try:
            update(config, {key: yaml.load(value, Loader=yaml.BaseLoader)})
        except yaml.YAMLError:
            update(config, {key: value})
    return config


def _loader() -> Any:
    import yaml

    return getattr(yaml, "CSafeLoader", yaml.SafeLoader)


def check_or_exit(paths: Iterable[str | Path]) -> None:
    """Ends the program with all `problems` of these files, without a traceback."""
    found = [f"\n  {path}: {problem}" for path in paths for problem in problems(path)]
    if found:
        raise SystemExit(f"error: the configuration is invalid:{''.join(found)}")


def problems(path: str | Path) -> Iterator[str]:
    """Errors of encoding and syntax, keys that stand twice, numbers that are misread, and aliases without end."""
    import yaml

    content = Path(path).read_bytes()
    try:
        text = content.decode("utf-8")
        root = yaml.compose(text, Loader=_loader())
    except UnicodeDecodeError as error:
        line = content.count(b"\n", 0, error.start) + 1
        yield f"line {line}: byte 0x{content[error.start]:02x} is not UTF-8; save the file as UTF-8"
        return
    except (yaml.YAMLError, ValueError) as error:
        yield from [] if _is_json(text) else [_describe_syntax_error(error, text)]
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
        yaml.load(text, Loader=_loader())
    except yaml.YAMLError as error:
        yield _describe_syntax_error(error, text)
    except ValueError as error:  # YAML takes 2024-13-45 for a date.
        yield f"has a value that looks like a date but is not a valid one ({error}); put it in quotation marks"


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


def check_command_or_exit(arguments: Sequence[str]) -> None:
    """`check_or_exit` for the files of a command line of Snakemake, which reads them before the Snakefile.

    It takes all that follows --configfile for such files, and ends with a traceback where one is none. profiles/default
    calls this, since Snakemake reads that first.
    """
    parser = argparse.ArgumentParser(add_help=False, allow_abbrev=False, exit_on_error=False)
    parser.add_argument("--configfile", "--configfiles", nargs="+", default=[])
    try:
        paths = parser.parse_known_args(arguments)[0].configfile
    except argparse.ArgumentError:  # Snakemake says it.
        return
    for path in paths:
        if fault := named_files.unreadable(path):
            raise SystemExit(
                f"error: {fault}. Every argument after --configfile is read as a configuration file: put targets "
                "before it, or after --"
            )
    check_or_exit(paths)
