"""The built-in axis packs and their corpora."""

from __future__ import annotations

from dataclasses import dataclass
from functools import cache
from pathlib import Path

import pandas as pd

from quorum.studies.bargaining.world import background, grammar
from quorum.world import population, real_text
from quorum.world.axis import Axis, read_axis

AXES = Path(__file__).parents[2] / "resources" / "axes"
NAMES = sorted(path.parent.name for path in AXES.glob("*/axis.yaml"))
SHARES = {"written": 0.6, "reposted": 0.3, "skeletons": 0.1}
SIZE, RUN = 1000, 5


@dataclass(frozen=True)
class Pack:
    axis: Axis
    tables: dict[str, pd.DataFrame]

    def skeletons(self, name: str) -> pd.DataFrame:
        return population.check_skeletons(self.axis, grammar.expand(self.tables[name]), name)


@cache
def read(name: str) -> Pack:
    folder = AXES / name
    return Pack(read_axis(folder / "axis.yaml"), {path.stem: pd.read_csv(path) for path in folder.glob("*.csv")})


def firm(pack: Pack) -> pd.DataFrame:
    people = pd.DataFrame(columns=real_text.COLUMNS, dtype="str")
    tables = {name: pack.tables[name] for name in background.WORDINGS}
    material = background.material(pack.axis, real_text.BACKGROUND, pack.tables["people"], **tables, people=people)
    return background.write_background(material, SHARES, SIZE, pack.axis.given["share"], seed=1)
