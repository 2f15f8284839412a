"""Import paths of earlier releases lead to the same objects as today's paths."""

import sys
from importlib import import_module

import pytest

from quorum import planner
from quorum.former.modules import read_moves
from quorum.studies.rivals import run as rivals
from quorum.studies.rounds import run as rounds
from quorum.uptake import mixtures


def import_former(name):
    sys.modules.pop(f"quorum.{name}", None)
    with pytest.warns(FutureWarning, match=f"quorum.{name} has moved to quorum."):
        return import_module(f"quorum.{name}")


def test_the_documented_path_of_the_planner_works():
    former = import_former("findings.planner")
    assert (former.Scenario, former.plan) == (planner.Scenario, planner.plan)


def test_a_module_that_was_split_offers_all_its_parts():
    former = import_former("uptake.rounds")
    assert (former.World, former.in_rounds) == (mixtures.World, rounds.in_rounds)
    assert former.beside_rivals is rivals.beside_rivals


def test_every_former_path_can_be_imported_and_no_other():
    for name in read_moves():
        assert [key for key in vars(import_former(name)) if not key.startswith("_") or key == "__path__"]
    with pytest.raises(ModuleNotFoundError):
        import_module("quorum.findings.plannr")
