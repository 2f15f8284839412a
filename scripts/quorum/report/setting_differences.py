"""The settings in which compared runs differ, for the terminal and for the page."""

from __future__ import annotations

import textwrap
from collections.abc import Mapping
from html import escape
from typing import Any

from quorum.release.versions import LEFT_OUT
from quorum.storage import plain_page
from quorum.storage.plain import escaped
from quorum.workflow.consistency import written
from quorum.workflow.differences import find_differences, list_unshared

Configurations = Mapping[str, Mapping[str, Any]]
"""The completed configuration of each run, by the run's name."""
_CAPTION = "Settings that differ"
_WIDTH = 100


def format_text(configs: Configurations) -> str:
    """Return one line for each setting that differs, with every run's value."""
    lines = [
        f"  {key}: {'; '.join(f'{value} in {name}' for name, value in zip(configs, values, strict=True))}"
        for key, *values in _list_rows(configs)
    ]
    notes = [textwrap.fill(note, _WIDTH, break_on_hyphens=False) for note in _list_notes(configs)]
    return escaped("\n".join([*([f"{_CAPTION}:"] if lines else []), *lines, *notes]), but="\n")


def format_html(configs: Configurations) -> str:
    """Return the same as a table with a column for each run."""
    notes = "".join(f'<p class="note">{escape(note)}</p>' for note in _list_notes(configs))
    return plain_page.table(_CAPTION, ["", *configs], _list_rows(configs)) + notes


def _list_rows(configs: Configurations) -> list[list[str]]:
    return [
        [key, *("(no such key)" if value is ... else _format_value(value) for value in values)]
        for key, values in find_differences(*configs.values()).items()
    ]


def _format_value(value: Any) -> str:
    # `written` cuts a long list, perhaps before the entry that differs.
    return f"[{', '.join(map(written, value))}]" if isinstance(value, list) else escaped(written(value))


def _list_notes(configs: Configurations) -> list[str]:
    notes = [] if find_differences(*configs.values()) else ["The runs agree in all settings that they share."]
    if unshared := list_unshared(*configs.values()):
        notes.append(f"Not in every run's release: {', '.join(unshared)}.")
    inputs = (("collective", "pool_file"), ("world", "background_file"), ("model", "path"))
    hidden = [
        f"{section}.{key}"
        for section, key in inputs
        if sum(config.get(section, {}).get(key) == LEFT_OUT for config in configs.values()) > 1
    ]
    if hidden:
        notes.append(f"Runs do not store their paths, so they may also differ in {', '.join(hidden)}.")
    return notes
