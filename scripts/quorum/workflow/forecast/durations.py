"""How long a run will take, by what its jobs took before: in this folder, or where the table of durations was made."""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Iterable
from pathlib import Path

import numpy as np
import pandas as pd

from quorum.report import words
from quorum.storage.files import atomically
from quorum.workflow import settings
from quorum.workflow.forecast import costs, schedule

FOLDER = "benchmarks"
_BY = ["rule", "background_size"]
LAYERS = 3
"""Trained layers of the trainings in the table of durations."""


def expected(
    benchmarks: Iterable[str | None],
    typical: str | Path,
    background_size: int,
    adjust: Callable[[str, float], float] = lambda path, seconds: seconds,
) -> dict[str, float]:
    """Seconds that jobs will take, by the file under benchmarks/RULE/ that each will write; None is a job without work.

    A job takes what the same one took with other seeds; else what `typical` says of its rule, a CSV with the columns
    rule, background_size (sentences) and seconds, between whose sizes it is interpolated. A training takes as much
    longer as it has more layers than those. Jobs of rules that neither knows are left out. adjust: turns the
    table's seconds of a job into those for its model and this machine.
    """
    known = pd.read_csv(typical).sort_values(_BY)
    measured = {rule: (rows["background_size"], rows["seconds"]) for rule, rows in known.groupby("rule")}
    found = {}
    for path in filter(None, benchmarks):
        if before := _of_other_seeds(Path(path)):
            found[path] = float(np.mean(before))
        elif (rule := _rule(path)) in measured:
            trained = re.search(rf"{FOLDER}/fine_tune/last(\d+)", path)
            deeper = int(trained[1]) / LAYERS if trained else 1.0
            found[path] = adjust(path, deeper * float(np.interp(background_size, *measured[rule])))
    return found


def estimate(jobs: Collection[schedule.Job], unknown: Collection[str], cores: int) -> str:
    """How many jobs there are and about how long they take together, in one line.

    unknown: the rules of which nobody knows how long they take.
    """
    without = f", without {words.listed(sorted(unknown))}, whose time is unknown" if unknown else ""
    seconds = words.seconds(schedule.simulate(jobs, cores))
    return f"{words.counted(len(jobs), 'job')}, about {seconds} on {words.counted(cores, 'core')}{without}"


def _rule(benchmark: str) -> str:
    return benchmark.split(f"{FOLDER}/", 1)[1].split("/")[0]


def _of_other_seeds(path: Path) -> list[float]:
    """Seconds of the jobs that differ from that of the benchmark file by their seed alone, on one thread."""
    name = re.sub(r"seed\d+", "seed*", path.name)
    others = path.parent.glob(name) if name != path.name else []
    frames = [costs.read_benchmark(other) for other in others if other != path]
    return [frame.filter(["s", "cpu_time"]).mean().max() for frame in frames]


def renew(table: str | Path, results: str | Path) -> None:
    """Writes what the rules of a whole run took into the table of `estimate`, in place of what it had for that size.

    results: the folder of the run. Rules that it did not have stay.
    """
    config = settings.read(Path(results, "release", "versions", "configuration.yaml"))
    new = costs.by_rule(Path(results, FOLDER)).rename(columns={"seconds_mean": "seconds"})
    new.loc[new["rule"] == "fine_tune", "seconds"] *= LAYERS / config["fine_tune"]["layers"]
    new = new.assign(background_size=config["world"]["background_size"])[[*_BY, "seconds"]].round(1)
    old = [pd.read_csv(table)] if Path(table).exists() else []
    joined = pd.concat([*old, new]).drop_duplicates(_BY, keep="last").sort_values(_BY)
    atomically(table, lambda path: joined.to_csv(path, index=False))
