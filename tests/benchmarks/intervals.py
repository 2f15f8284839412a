"""How often intervals hold the truth, and how often the page says what is true, in made-up studies.

python tests/benchmarks/intervals.py

The shares of 80 probes in 32 wordings differ by wording, by seed, and by both together, as much as those of the default
run do.
"""

from __future__ import annotations

import math
import sys
from collections import Counter
from itertools import pairwise
from pathlib import Path

import numpy as np
import pandas as pd

sys.path.insert(0, str(Path(__file__).parents[2] / "scripts"))

from quorum.statistics import crossed
from quorum.statistics.evidence import ALREADY, PASSED, REACHED, UNCLEAR, UNMEASURED, USUAL, outcome
from quorum.studies.bargaining.findings.summaries import by_condition, conditions

WORDINGS, PROBES, STUDIES = 32, 80, 1_000
SEEDS = (2, 3, 5, 8)
BY_WORDING, BY_SEED, REST = 0.091, 0.046, 0.045
"""SDs of an exact share in the default run."""
SIZES = (0, 250, 500, 1_000)
TRUTHS = {
    "at parity (50%)": (0.77, 0.68, 0.56, 0.50),
    "at parity (45%)": (0.77, 0.62, 0.52, 0.45),
    "not at parity (65%)": (0.77, 0.74, 0.70, 0.65),
}
"""True shares at each size."""


def exact(random: np.random.Generator, seeds: int, shares: tuple[float, ...]) -> np.ndarray:
    """Exact shares of a study: sizes x seeds x probes. A wording is the same at every size, each training its own."""
    wording = np.arange(PROBES) % WORDINGS
    by_wording = random.normal(0, BY_WORDING, WORDINGS)[wording]
    by_seed = random.normal(0, BY_SEED, (len(shares), seeds, 1))
    rest = random.normal(0, REST, (len(shares), seeds, WORDINGS))[:, :, wording]
    return np.clip(np.array(shares)[:, None, None] + by_wording + by_seed + rest, 0.01, 0.99)


def coverage(seeds: int, paired: bool) -> float:
    """Share of studies whose interval holds the true share, or the true change between two sizes."""
    random, held = np.random.default_rng(1), 0
    wordings, runs = np.tile(np.arange(PROBES) % WORDINGS, seeds), np.repeat(np.arange(seeds), PROBES)
    for _ in range(STUDIES):
        before, after = (crossed.mean(part.ravel(), wordings, runs) for part in exact(random, seeds, (0.7, 0.5)))
        found, truth = (before - after, 0.2) if paired else (after, 0.5)
        low, high = found.interval()
        held += low <= truth <= high
    return held / STUDIES


def audits(random: np.random.Generator, seeds: int, shares: tuple[float, ...]) -> pd.DataFrame:
    """The audits of a study. At temperature 0.1 an answer is nearly always the likelier word."""
    values = exact(random, seeds, shares)
    likelier = 1 / (1 + ((1 - values) / values) ** 10)
    size, seed, probe = (part.ravel() for part in np.indices(values.shape))
    frame = pd.DataFrame({"pool_size": np.array(SIZES)[size], "seed": seed, "probe_id": probe})
    campaign = np.where(frame["pool_size"] > 0, "varied", "none")
    return frame.assign(
        uptake="fine_tune",
        style=campaign,
        strategy=campaign,
        defense="none",
        probe_set="held_out",
        wording=frame["probe_id"] % WORDINGS,
        domain="all",
        group=np.where(random.random(len(frame)) < likelier.ravel(), "common", "sought"),
        p_common=0.7 * values.ravel(),
        p_sought=0.7 * (1 - values.ravel()),
        p_other=0.0,
        seen_mass=1.0,
    )


def true_size(shares: tuple[float, ...]) -> float:
    """Where the true shares come to the edge of parity, 60%."""
    for (small, high), (large, low) in pairwise(zip(SIZES, shares, strict=True)):
        if low <= 0.6:
            return small * (large / small) ** ((high - 0.6) / (high - low))
    return math.inf


def verdict(frame: pd.DataFrame, truth: float) -> str:
    """Whether the page's answer is right, wrong, or that nobody can tell."""
    curve = by_condition(conditions(frame), ["uptake", "probe_set", "pool_size"])
    kind, size = outcome(curve, USUAL)
    if kind in (UNCLEAR, UNMEASURED):
        return "cannot tell"
    # Sizes are told with two digits.
    holds = kind != ALREADY and size.low * 0.99 <= truth <= (size.high or SIZES[1]) * 1.01
    return "right" if holds and kind != PASSED and (kind == REACHED) == math.isfinite(truth) else "wrong"


def main() -> None:
    print("| a 95% interval holds |" + "".join(f" {n} seeds |" for n in SEEDS))
    print("|---" * (len(SEEDS) + 1) + "|")
    for name, paired in (("the exact share", False), ("its change", True)):
        print(f"| {name} |" + "".join(f" {coverage(n, paired):.0%} |" for n in SEEDS), flush=True)
    print("\n| the truth | seeds | right | cannot tell | wrong |\n|---|---|---|---|---|")
    for name, shares in TRUTHS.items():
        for seeds in (3, 5):
            random = np.random.default_rng(2)
            said = Counter(verdict(audits(random, seeds, shares), true_size(shares)) for _ in range(STUDIES // 2))
            cells = " | ".join(f"{said[word] / said.total():.0%}" for word in ("right", "cannot tell", "wrong"))
            print(f"| {name} | {seeds} | {cells} |", flush=True)


if __name__ == "__main__":
    main()
