"""Find the rows in JSON files, JSON Lines files, Inspect archives and folders of them."""

from __future__ import annotations

import json
import re
import shlex
from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from functools import partial
from itertools import count, islice
from pathlib import Path
from typing import Any

from quorum.inputs.readers import foreign, json_stream, limits, text_stream, zip_members
from quorum.inputs.readers.foreign import ForeignTableError, shown
from quorum.inputs.readers.json_stream import Row
from quorum.inputs.readers.reading import list_names, quote
from quorum.studies.decisions.spreadsheet import MAX_ROWS

_WHOLE = "."
_MAX_DEPTH, _MAX_OBJECTS, _MAX_SHOWN = 8, 5_000_000, 10
# For promptfoo and Inspect: the path of the rows, and a key that identifies the tool.
_LOG_ROWS = {"results.results": "vars", "samples": "epoch"}
_PARTS_OF_A_ROW = ("choices", "messages", "content", "contents", "candidates", "parts", "output")


def is_json(path: Path) -> bool:
    """Whether the file's name is that of a format in this module."""
    return bool(re.search(r"\.(?:json|jsonl|ndjson)(?:\.|$)|\.eval$", path.name, re.IGNORECASE))


def list_folder(folder: Path) -> tuple[list[Path], list[str]]:
    """Return the files of answers in a folder and its subfolders, and the names of the other visible files."""
    visible = (path for path in folder.rglob("*") if not any(part[0] == "." for part in path.relative_to(folder).parts))
    files = sorted(filter(Path.is_file, visible))
    # lm-evaluation-harness writes a summary beside its samples, with the same timestamp.
    summaries = {f"results_{path.stem.rpartition('_')[2]}.json" for path in files if path.name.startswith("samples_")}
    kept = {path for path in files if re.search(r"(?i)\.(jsonl?|ndjson|eval)(\.gz)?$", path.name)}
    if not (kept := {path for path in kept if path.name not in summaries}):
        raise ForeignTableError("has no .json, .jsonl or .eval file; give each other table its own --answers")
    return sorted(kept), [str(path.relative_to(folder)) for path in files if path not in kept]


def read(
    path: Path, chosen: str, has_columns: Callable[[Row], bool], is_in_folder: bool
) -> tuple[Iterable[tuple[int, Row]], str]:
    """Return the numbered rows, and the path of their list if it is nested. Raises ForeignTableError.

    chosen: the value of --rows. has_columns: whether a row has the columns that the user named.
    """
    if path.suffix.lower() == ".eval":
        return _read_archive(path), ""
    _check_length(path)
    text = foreign.decoded(path.read_bytes())
    is_lines = ".json" not in map(str.lower, path.suffixes) and not json_stream.spans_lines(text)
    if is_lines or re.match(r"\s*\{[^\r\n]*\}[ \t]*[\r\n]\s*\{", text):
        if chosen not in ("", _WHOLE):
            raise ForeignTableError("is JSON Lines, in which each line is a row; leave out --rows")
        return foreign.json_rows(text.encode(), MAX_ROWS), ""
    whole = _parse(text)
    lists = dict(_find_lists(whole))
    if isinstance(whole, dict):
        lists[_WHOLE] = [whole]
    if not lists:
        raise ForeignTableError("has no list of objects; write one object for each answer")
    name = chosen or _choose_list(lists, has_columns, is_in_folder)
    if name not in lists:
        names = sorted(lists, key=lambda own: -len(lists[own]))[:_MAX_SHOWN]
        raise ForeignTableError(
            f"has no list {quote(chosen)}; "
            * bool(chosen)
            + f"the rows could be in {', '.join(f'{quote(own)} ({len(lists[own]):,})' for own in names)}, where "
            f'"." is the whole file. Choose one, as in --rows {shlex.quote(shown(names[0]))}'
        )
    if len(lists[name]) > MAX_ROWS:
        raise limits.too_many_rows(MAX_ROWS)
    for number, row in enumerate(lists[name], start=1):
        if not isinstance(row, dict):
            raise ForeignTableError(f"row {number} of the list is not a JSON object; correct or delete it")
    return enumerate(lists[name], start=1), "" if name == _WHOLE else name


def _check_length(path: Path) -> None:
    """Refuse too many rows without loading them. The full parse reports any syntax error."""
    rows = 0
    if path.stat().st_size > 2 * MAX_ROWS:
        with path.open(encoding="utf-8-sig", errors="replace") as file, suppress(ForeignTableError):
            values = json_stream.read_values(iter(partial(file.read, text_stream.BLOCK), ""))
            rows = sum(1 for _ in islice(values, MAX_ROWS + 1))
    if rows > MAX_ROWS:
        raise limits.too_many_rows(MAX_ROWS)


def _parse(text: str) -> Any:
    objects = count(1)

    def check_count(value: Row) -> Row:
        if next(objects) > _MAX_OBJECTS:
            raise ForeignTableError(f"has more than {_MAX_OBJECTS:,} JSON objects; keep fewer rows or fields")
        return value

    try:
        return json.loads(text, object_hook=check_count)
    except ForeignTableError:
        raise
    except json.JSONDecodeError as error:
        raise ForeignTableError(
            f"line {error.lineno}, column {error.colno}: is not valid JSON ({error.msg}); correct it, or export the "
            "file again if it was cut off"
        ) from error
    except (ValueError, RecursionError) as error:
        raise ForeignTableError(f"cannot be read as JSON ({error}); export it again") from error


def _find_lists(value: Any, keys: tuple[str, ...] = ()) -> Iterator[tuple[str, list[Any]]]:
    if isinstance(value, list) and any(isinstance(row, dict) for row in value):
        yield ".".join(keys) or _WHOLE, value
        if len(value) == 1 and len(keys) < _MAX_DEPTH:
            yield from _find_lists(value[0], (*keys, "0"))
    elif isinstance(value, dict) and len(keys) < _MAX_DEPTH:
        for key, part in value.items():
            yield from _find_lists(part, (*keys, key))


def _choose_list(lists: dict[str, list[Any]], has_columns: Callable[[Row], bool], is_in_folder: bool) -> str:
    """Return the path of the only list that can hold the rows, or ""."""
    firsts = {name: next(row for row in rows if isinstance(row, dict)) for name, rows in lists.items()}
    known = [name for name, key in _LOG_ROWS.items() if key in firsts.get(name, ())]
    if found := known or [name for name, row in firsts.items() if has_columns(row)]:
        return found[0] if len(found) == 1 else ""
    nested = [name for name in lists if name != _WHOLE]
    if is_in_folder:
        return "" if any(set(name.split(".")).isdisjoint(_PARTS_OF_A_ROW) for name in nested) else _WHOLE
    longest = max([*nested, _WHOLE], key=lambda name: len(lists[name]))
    return longest if len(nested) < 2 or [name for name in nested if "." not in name] == [longest] else ""


def _read_archive(path: Path) -> Iterator[tuple[int, Row]]:
    number = 0
    for number, (name, content) in enumerate(zip_members.read_members(path, r"samples/.*\.json"), start=1):
        if (row := json_stream.parse_line(content.decode(errors="replace"))) is None:
            raise ForeignTableError(f"{list_names([name], 'the sample')} is not a JSON object; copy the log again")
        yield number, row
    if not number:
        raise ForeignTableError("is an Inspect log without samples; run the evaluation without --no-log-samples")
