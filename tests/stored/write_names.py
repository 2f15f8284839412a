"""Record a release's public functions, classes and methods: python tests/stored/write_names.py CHECKOUT VERSION

    git worktree add ../old e8fe0b3c
    python tests/stored/write_names.py ../old 0.3.0

The names are merged into public_names.txt, which has one line for each signature and the versions that had it.
tests/unit/former/test_released_names.py checks today's code against that file.
"""

import inspect
import sys
import warnings
from functools import cached_property
from importlib import import_module
from itertools import groupby
from pathlib import Path

RECORD = Path(__file__).with_name("public_names.txt")


def _list_modules(library):
    for path in library.rglob("*.py"):
        parts = path.relative_to(library).with_suffix("").parts
        parts = parts[2:] if parts[:2] == ("api", "former") else parts  # That folder is on the package's path.
        name = ".".join(["quorum", *parts]).removesuffix(".__init__")
        if "scripts" not in parts and "._" not in name:
            yield name


def _format_parameters(value):
    """Return the parameter list without types, and with ... for each default."""
    function = inspect.unwrap(value.__init__ if inspect.isclass(value) else value)
    if inspect.isclass(value) and not inspect.isfunction(function):
        function = value.__new__  # A named tuple; otherwise the class takes what its built-in base takes.
    if not inspect.isfunction(function) or not function.__module__.startswith(("quorum", "namedtuple")):
        return ""
    parameters = [
        each.replace(annotation=each.empty, default=each.empty if each.default is each.empty else ...)
        for each in list(inspect.signature(function).parameters.values())[inspect.isclass(value) :]
    ]
    # A private parameter before a public one decides that one's position.
    while parameters and parameters[-1].name.startswith("_") and parameters[-1].default is ...:
        parameters.pop()
    return str(inspect.Signature(parameters)).replace("Ellipsis", "...").replace(" ", "")


def _list_members(module):
    for name, value in vars(module).items():
        is_definition = inspect.isclass(value) or inspect.isfunction(inspect.unwrap(value))
        if name.startswith("_") or not is_definition or value.__module__ != module.__name__:
            continue
        yield name + _format_parameters(value)
        for key, member in vars(value).items() if inspect.isclass(value) else ():
            if key.startswith("_"):
                continue
            if isinstance(member, property | cached_property):
                yield f"{name}.{key}"
            elif inspect.isfunction(member) or isinstance(member, staticmethod):
                yield f"{name}.{key}{_format_parameters(member)}"
            elif isinstance(member, classmethod):
                bound = _format_parameters(member)
                yield f"{name}.{key}{bound.replace('(cls,', '(').replace('(cls)', '()')}"


def _read_record():
    versions, module = {}, ""
    for line in RECORD.read_text(encoding="utf-8").splitlines() if RECORD.exists() else []:
        first, *rest = line.split()
        if rest:
            versions[module, first] = set(rest)
        else:
            module = first
    return versions


def _write_record(versions):
    lines = []
    for module, keys in groupby(sorted(key for key in versions if versions[key]), key=lambda key: key[0]):
        lines += [module, *(f" {key[1]} {' '.join(sorted(versions[key]))}" for key in keys)]
    RECORD.write_text("\n".join(lines) + "\n", encoding="utf-8")


if __name__ == "__main__":
    scripts, version = Path(sys.argv[1]).resolve() / "scripts", sys.argv[2]
    sys.path.insert(0, str(scripts))
    warnings.simplefilter("ignore", FutureWarning)
    found = [(name, each) for name in _list_modules(scripts / "quorum") for each in _list_members(import_module(name))]
    record = {key: versions - {version} for key, versions in _read_record().items()}
    for key in found:
        record.setdefault(key, set()).add(version)
    _write_record(record)
