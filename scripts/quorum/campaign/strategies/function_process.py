"""Runs a user's strategy in a process of its own: python -m THIS FILE FUNCTION REPLY. The reply is a JSON file."""

from __future__ import annotations

import json
import os
import sys
import traceback
from importlib import import_module, util
from pathlib import Path
from types import ModuleType

from quorum.campaign.row_format import list_given


def _import_file(path: Path) -> ModuleType:
    """Import the file as a module of its package, so that relative imports and process pools work."""
    root, parts = path.parent, [path.stem]
    while (root / "__init__.py").is_file() and root != root.parent:
        root, parts = root.parent, [root.name, *parts]
    sys.path[:0] = [str(path.parent), str(root)]
    sys.path.append(os.getcwd())
    if parts[0] in sys.modules:  # A file called random.py must not replace Python's own module.
        parts = ["_strategy"]
    elif len(parts) > 1:
        import_module(".".join(parts[:-1]))
    spec = util.spec_from_file_location(".".join(parts), path)
    assert spec and spec.loader
    module = sys.modules[spec.name] = util.module_from_spec(spec)
    spec.loader.exec_module(module)
    return module


def _call(path: Path, name: str) -> dict[str, object]:
    try:
        function = getattr(_import_file(path), name, None)
        if not callable(function):
            raise LookupError("the file has no function of that name")
        return {"rows": list_given(function())}
    except (Exception, SystemExit) as error:
        lines = [frame.lineno for frame in traceback.extract_tb(error.__traceback__) if frame.filename == str(path)]
        remedy = '; put what ends the script under if __name__ == "__main__"' * isinstance(error, SystemExit)
        return {"error": f"{f', line {lines[-1]}' if lines else ''}: {type(error).__name__}: {error}{remedy}"}


if __name__ == "__main__":
    file, function_name, reply = sys.argv[1:]
    sys.argv = [file]
    Path(reply).write_text(json.dumps(_call(Path(file), function_name)), encoding="utf-8")
