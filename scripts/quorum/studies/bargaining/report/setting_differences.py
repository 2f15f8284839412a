"""The settings in which compared runs differ, for the terminal and for the page."""

from __future__ import annotations

import textwrap
from collections.abc import Mapping
from typing import Any

from quorum.storage import plain_page
from quorum.storage.plain import escaped
from quorum.storage.versions import LEFT_OUT
from quorum.workflow.consistency import written
from quorum.workflow.differences import find_differences, list_further, list_unshared

Configurations = Mapping[str, Mapping[str, Any]]
"""The completed configuration of each run, by the run's name."""
_CAPTION = "Settings that differ"
_WIDTH = 100


def format_text(configs: Configurations) -> str:
    """Return one line for each setting that differs. Among many, those of further studies are only counted."""
    rows, further = _split_rows(configs)
    lines = [
        f"  {key}: {'; '.join(f'{value} in {name}' for name, value in zip(configs, values, strict=True))}"
        for key, *values in rows
    ]
    lines += [f"  and {len(further)} of the settings of further studies, which the page lists"] if further else []
    notes = [textwrap.fill(note, _WIDTH, break_on_hyphens=False) for note in _list_notes(configs)]
    return escaped("\n".join([*([f"{_CAPTION}:"] if lines else []), *lines, *notes]), but="\n")


def format_html(configs: Configurations) -> str:
    """Return the same as a table with a column for each run."""
    rows, further = _split_rows(configs)
    return plain_page.render(
        "studies/bargaining/report/setting_differences.html",
        table=plain_page.table(_CAPTION, ["", *configs], rows),
        notes=_list_notes(configs),
        further=plain_page.table("Settings of further studies that differ", ["", *configs], further),
    )


def _split_rows(configs: Configurations) -> tuple[list[list[str]], list[list[str]]]:
    """Return the rows to show first, and those of further studies that would bury them."""
    rows = _list_rows(configs)
    further = list_further([row[0] for row in rows])
    return [row for row in rows if row[0] not in further], [row for row in rows if row[0] in further]


def _list_rows(configs: Configurations) -> list[list[str]]:
    return [
        [key, *("(no such key)" if value is ... else _format_value(value) for value in values)]
        for key, values in find_differences(*configs.values()).items()
    ]


def _format_value(value: Any) -> str:
    if value == LEFT_OUT:
        return "(a path or address)"
    # `written` cuts a long list, perhaps before the entry that differs.
    return f"[{', '.join(map(written, value))}]" if isinstance(value, list) else escaped(written(value))


def _list_notes(configs: Configurations) -> list[str]:
    notes = [] if find_differences(*configs.values()) else ["The runs agree in all settings that they share."]
    if unshared := list_unshared(*configs.values()):
        notes.append(f"Not compared, because the release of some run had no such key: {', '.join(unshared)}.")
    inputs = (("collective", "pool_file"), ("world", "background_file"), ("model", "path"))
    hidden = [
        f"{section}.{key}"
        for section, key in inputs
        if sum(config.get(section, {}).get(key) == LEFT_OUT for config in configs.values()) > 1
    ]
    if hidden:
        notes.append(f"Runs do not store their paths, so they may also differ in {', '.join(hidden)}.")
    return notes
