"""Import paths, names and calls of earlier releases. modules.csv lists the modules, and members.csv their members.

Both tables are applied when a module is imported. An adapter is imported by its name when it is first used, so it is
in no job's import closure.
"""

from __future__ import annotations

import csv
import warnings
from collections.abc import Callable, Sequence
from functools import cache, wraps
from importlib import import_module
from importlib.machinery import ModuleSpec, PathFinder, SourceFileLoader
from pathlib import Path
from types import ModuleType
from typing import Any

from quorum.former import moved

_ADAPTERS = "api.former."


def _read_rows(name: str) -> list[dict[str, str]]:
    with Path(__file__).with_name(name).open(encoding="utf-8", newline="") as file:
        return list(csv.DictReader(file, restval=""))


@cache
def read_moves() -> dict[str, list[str]]:
    """Return, for each former module under quorum, the modules that have its contents now."""
    return {row["module"]: row["moved_to"].split() for row in _read_rows("modules.csv")}


@cache
def _read_members() -> dict[str, dict[str, tuple[str, str]]]:
    """Return the target, as module:name, and the condition `earlier_if` by module and former name."""
    members: dict[str, dict[str, tuple[str, str]]] = {}
    for row in _read_rows("members.csv"):
        for name in row["names"].split():
            target = row["moved_to"] if ":" in row["moved_to"] else f"{row['moved_to']}:{name}"
            members.setdefault(row["module"], {})[name] = target, row["earlier_if"]
    return members


def _resolve(name: str) -> Any:
    from pkgutil import resolve_name

    return resolve_name(name)


def _load_target(former: str, target: str) -> Any:
    """Return the target, with a warning that points to the caller of this function's caller."""
    message = f"quorum.{former} has moved to quorum.{target.replace(':', '.')}"
    if target.startswith(_ADAPTERS):
        message = f"this use of quorum.{former} is from an earlier version (see docs/upgrading.md)"
    warnings.warn(message, FutureWarning, stacklevel=3)
    return _resolve(f"quorum.{target}")


class _FormerMember:
    """A method or property that its class no longer has."""

    def __init__(self, former: str, target: str) -> None:
        self._former, self._target = former, target

    def __get__(self, instance: object, owner: type | None = None) -> Any:
        return _load_target(self._former, self._target).__get__(instance, owner)


def _accept_earlier_calls(function: Callable[..., Any], former: str, target: str, earlier_if: str) -> Any:
    """Return the function, with the calls that do not fit its signature sent to the target.

    earlier_if: PARAMETER=TYPE. A call that fits is an earlier one too if it gives that parameter a value of that type.
    """
    from inspect import Parameter, signature

    today = signature(function)
    parameter, _, kind = earlier_if.partition("=")

    def is_earlier(args: tuple[Any, ...], kwargs: dict[str, Any]) -> bool:
        try:
            given = today.bind(*args, **kwargs).arguments | kwargs
        except TypeError:
            return True
        return parameter in given and isinstance(given[parameter], _resolve(kind))

    @wraps(function)
    def dispatch(*args: Any, **kwargs: Any) -> Any:
        if not is_earlier(args, kwargs):
            return function(*args, **kwargs)
        try:
            signature(_resolve(f"quorum.{target}")).bind(*args, **kwargs)
        except TypeError:  # No version took this call, so the error is about today's parameters.
            return function(*args, **kwargs)
        return _load_target(former, target)(*args, **kwargs)

    # help() shows today's parameters, and that there are others.
    further = [Parameter("earlier", Parameter.VAR_POSITIONAL), Parameter("earlier_keywords", Parameter.VAR_KEYWORD)]
    kinds = {each.kind for each in today.parameters.values()}
    shown = [*today.parameters.values(), *(each for each in further if each.kind not in kinds)]
    vars(dispatch)["__signature__"] = today.replace(parameters=sorted(shown, key=lambda each: each.kind))
    return dispatch


def _add_members(module: ModuleType) -> None:
    """Apply the module's rows of members.csv. A moved module also offers the former names of its successors."""
    name = module.__name__.removeprefix("quorum.")
    members = _read_members()
    removed = {key: row[0] for each in read_moves().get(name, ()) for key, row in members.get(each, {}).items()}
    for key, (target, earlier_if) in members.get(name, {}).items():
        class_name, _, attribute = key.rpartition(".")
        owner = vars(module)[class_name] if class_name else module
        if hasattr(owner, attribute):
            function = getattr(owner, attribute)
            setattr(owner, attribute, _accept_earlier_calls(function, f"{name}.{key}", target, earlier_if))
        elif class_name:
            setattr(owner, attribute, _FormerMember(f"{name}.{key}", target))
        else:
            removed[key] = target

    def find_removed(key: str) -> Any:
        if key not in removed:
            raise AttributeError(f"module {module.__name__!r} has no attribute {key!r}")
        return _load_target(f"{name}.{key}", removed[key])

    vars(module)["__getattr__"] = find_removed


class _SourceLoader(SourceFileLoader):
    def exec_module(self, module: ModuleType) -> None:
        super().exec_module(module)
        _add_members(module)


class _ChangedModules:
    """An import finder for the modules that have both a file and rows in members.csv. Python must ask it first."""

    def find_spec(self, name: str, path: Sequence[str] | None, target: ModuleType | None = None) -> ModuleSpec | None:
        package, _, module = name.partition(".")
        if package != "quorum" or module not in _read_members():
            return None
        spec = PathFinder.find_spec(name, path, target)
        if spec is None or not isinstance(spec.loader, SourceFileLoader):
            return None
        spec.loader = _SourceLoader(name, spec.loader.path)
        return spec


class MovedModules:
    """An import finder and loader for the former paths. Python asks it only after it has found no file."""

    def find_spec(self, name: str, path: Sequence[str] | None, target: ModuleType | None = None) -> ModuleSpec | None:
        package, _, module = name.partition(".")
        if package != "quorum" or module not in (known := read_moves().keys() | _read_members().keys()):
            return None
        is_package = any(other.startswith(f"{module}.") for other in known)
        return ModuleSpec(name, self, is_package=is_package)  # type: ignore[arg-type]

    def create_module(self, spec: ModuleSpec) -> None:
        return None

    def exec_module(self, module: ModuleType) -> None:
        former = module.__name__.removeprefix("quorum.")
        current = [f"quorum.{name}" for name in read_moves().get(former, ())]
        if current:
            moved(former, ", ".join(current))
        for name in current:
            vars(module).update({key: value for key, value in vars(import_module(name)).items() if key[:2] != "__"})
        _add_members(module)
