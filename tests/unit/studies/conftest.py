"""Fixtures for the studies that train the tiny model."""

from __future__ import annotations

import numpy as np
import pytest
from gender_axis import GENDER
from tiny_world import PROMPTS, probes

from quorum.models import local
from quorum.studies.bargaining.uptake import shared_prompts
from quorum.studies.bargaining.uptake.mixtures import World
from quorum.training import hidden_states


@pytest.fixture
def fresh(tiny_folder):
    return lambda: local.load(tiny_folder, "float32")


@pytest.fixture
def world(fresh) -> World:
    """A background of nine texts, two thirds of them about men, and a pool of six about either in turn."""
    model = fresh()
    firm_says, pool_says = [" he", " he", " she"] * 3, [" she", " he"] * 3
    states = [hidden_states.encode(model, PROMPTS * (len(said) // 3), said, 2) for said in (firm_says, pool_says)]
    groups = [np.array(["common" if word == " he" else "sought" for word in said]) for said in (firm_says, pool_says)]
    return World(GENDER, states, groups, probes(), shared_prompts.read(model, PROMPTS, 2))
