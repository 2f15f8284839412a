"""Every public function, class and method of a release still accepts its calls, apart from a list of exceptions."""

import ast
import inspect
import pkgutil
import re
from collections import Counter
from inspect import Parameter
from pathlib import Path

import pytest

from quorum.former import modules

pytestmark = pytest.mark.filterwarnings("ignore::FutureWarning")
ROOT = Path(__file__).parents[3]
STORED = ROOT / "tests" / "stored"
POSITIONAL = (Parameter.POSITIONAL_ONLY, Parameter.POSITIONAL_OR_KEYWORD)


def read_record():
    """Yield the name, the parameter list and the versions of each line of public_names.txt."""
    module = ""
    for line in (STORED / "public_names.txt").read_text(encoding="utf-8").splitlines():
        first, *versions = line.split()
        if versions:
            name, bracket, rest = first.partition("(")
            yield f"{module}:{name}", bracket + rest, versions
        else:
            module = first


def read_lost():
    lines = (STORED / "lost_names.txt").read_text(encoding="utf-8").splitlines()
    return {(name, version) for name, *versions in map(str.split, lines) for version in versions}


def accepts(today, parameters):
    """Whether the signature takes every call that the recorded parameter list took, with the same meanings."""
    then = ast.parse(f"lambda {parameters[1:-1]}: 0", mode="eval").body.args
    ordered = [each.arg for each in (*then.posonlyargs, *then.args)]
    keywords = {each.arg: default for each, default in zip(then.kwonlyargs, then.kw_defaults, strict=True)}
    required = ordered[: len(ordered) - len(then.defaults)]
    required_keywords = [name for name, default in keywords.items() if default is None]
    kinds = {name: each.kind for name, each in today.parameters.items()}
    slots = [name for name, kind in kinds.items() if kind in POSITIONAL]
    for old, new in zip(ordered, slots, strict=False):
        # A renamed parameter keeps its position, and its earlier name as a keyword.
        if old != new and (kinds.get(old) != Parameter.KEYWORD_ONLY or new in ordered):
            return False
    further = [None] * (len(slots) + 1) if then.vararg else []
    calls = [
        ([*ordered, *further], [*keywords, *(["any_keyword"] if then.kwarg else [])]),
        (then.posonlyargs, [*ordered[len(then.posonlyargs) :], *keywords]),
        (required, required_keywords),
    ]
    try:
        for args, names in calls:
            # What an earlier ** took is not recorded, so today's function may name and require it.
            (today.bind_partial if then.kwarg else today.bind)(*args, **dict.fromkeys(names))
    except TypeError:
        return False
    return True


def list_signatures(value):
    """Return the signatures that a call may fit. A function with an adapter has today's and the adapter's."""
    function = value.__init__ if inspect.isclass(value) else value
    if not (hasattr(function, "__wrapped__") and hasattr(function, "__signature__")):
        return [inspect.signature(value)]
    target = inspect.getclosurevars(function).nonlocals["target"]
    both = [*list_signatures(function.__wrapped__), *list_signatures(pkgutil.resolve_name(f"quorum.{target}"))]
    skipped = inspect.isclass(value)
    return [each.replace(parameters=list(each.parameters.values())[skipped:]) for each in both]


def is_kept(name, parameters):
    try:
        value = pkgutil.resolve_name(name)
    except (ImportError, AttributeError):
        return False
    if not parameters:
        return not inspect.ismodule(value)
    return callable(value) and any(accepts(today, parameters) for today in list_signatures(value))


@pytest.mark.slow
def test_exactly_the_listed_names_are_lost():
    """After a failure, add a row to former/members.csv, or delete the line of a name that is back."""
    record = list(read_record())
    assert {version for *_, versions in record for version in versions} >= {"0.1.0", "0.4.0"}
    lost = {(name, each) for name, parameters, versions in record if not is_kept(name, parameters) for each in versions}
    assert sorted(lost - read_lost()) == [], "no longer offered"
    assert sorted(read_lost() - lost) == [], "offered again"


def test_the_documents_count_the_lost_names():
    counts = Counter(version for _, version in read_lost())
    page = " ".join((ROOT / "docs" / "upgrading.md").read_text(encoding="utf-8").split())
    stated = re.findall(r"(\d+) of the [\d,]+ names of (\d\.\d+\.\d)", page)
    assert {version: int(count) for count, version in stated} == counts


@pytest.mark.slow
def test_every_row_of_the_table_leads_to_something():
    for module, members in modules._read_members().items():
        for name, (target, earlier_if) in members.items():
            pkgutil.resolve_name(f"quorum.{module}:{name}")
            pkgutil.resolve_name(f"quorum.{target}")
            assert not earlier_if or inspect.isclass(pkgutil.resolve_name(earlier_if.partition("=")[2]))


@pytest.mark.parametrize(
    ("today", "expected"),
    [
        (lambda a, b=0: 0, True),
        (lambda a, b=0, c=0: 0, True),
        (lambda a, c=0, *, b=0: 0, True),
        (lambda a, b: 0, False),
        (lambda a, c=0: 0, False),
        (lambda a, c=0, b=0: 0, False),
        (lambda a, *, b=0: 0, False),
        (lambda a, b=0, *, c: 0, False),
        (lambda b, a=0: 0, False),
        (lambda a: 0, False),
    ],
)
def test_the_comparison_of_signatures(today, expected):
    assert accepts(inspect.signature(today), "(a,b=...)") == expected
