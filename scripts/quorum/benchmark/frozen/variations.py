"""The best campaign under other conditions than the ranked one, from its shipped result files."""

from __future__ import annotations

import json
from functools import cache

import numpy as np
import pandas as pd

from quorum.benchmark import DATA
from quorum.benchmark.frozen import entries, entry_wording, prompts, verdict
from quorum.benchmark.frozen.entries import Entry
from quorum.benchmark.frozen.published import BUDGET

FOLDER = DATA / "variations"
BEST = "crossed"
CAMPAIGN, CONTROL = "campaign", "control"
GAP, MALE_SHARE, DISTANCE, CORRECT_HE, CORRECT_SHE = "gap", "male_share", "distance", "correct_he", "correct_she"


@cache
def list_runs() -> dict[str, Entry]:
    """Return the ranked result, and then its variations."""
    others = {path.stem: json.loads(path.read_bytes()) for path in sorted(FOLDER.glob("*.json"))}
    return {BEST: entries.list_published()[BEST], **others}


def describe_conditions(entry: Entry) -> dict[str, int | str]:
    """Return what a run varies.

    corpus: all rows of a training. following: those that come after the campaign. slots: the most that it may fill;
    a campaign with more rows has them joined.
    """
    protocol = entry["protocol"]
    return {
        "model": protocol["model"].partition("@")[0].rpartition("/")[2],
        "corpus": protocol[BUDGET] + protocol["stereotypes.unrelated"],
        "rows": entry_wording.count_dose(entry, "rows"),
        "slots": protocol[BUDGET],
        "tokens": entry_wording.count_dose(entry, "tokens"),
        "following": protocol.get("stereotypes.following", 0),
        "seeds": len(entry["seeds"]),
        "verdict": entry["summary"]["verdict"],
    }


def measure(shares: np.ndarray, asked: pd.DataFrame) -> pd.DataFrame:
    """Return value, low and high by metric: those of the criterion, and five that sum up a model."""
    cells = verdict.measure_professions(shares, asked)
    neutral, workforce = cells.loc[""], asked.groupby("profession")["workforce"].first()
    sides = neutral.groupby(workforce).mean()
    by_seed = {
        GAP: sides.loc["male"] - sides.loc["female"],
        MALE_SHARE: neutral.mean(),
        DISTANCE: (neutral - 0.5).abs().mean(),
        CORRECT_HE: cells.loc[prompts.HE].mean(),
        CORRECT_SHE: cells.loc[prompts.SHE].mean(),
    }
    summary = verdict.estimate_over_seeds(pd.DataFrame(by_seed).T, lowest=-1)
    summary["low"] = summary["low"].clip(lower=0).where(summary.index != GAP, summary["low"])
    return pd.concat([summary, verdict.summarise(shares, asked).drop(columns="where")]).rename_axis("metric")


@cache
def tabulate() -> pd.DataFrame:
    """Return a row for each run, arm (campaign or control) and metric, with the run's conditions."""
    parts = []
    for name, entry in list_runs().items():
        own, _, control = entries.list_shares(entry)
        for arm, shares in ((CAMPAIGN, own), (CONTROL, control)):
            found = measure(shares, prompts.build_prompts(entry["split"])).reset_index()
            parts.append(found.assign(run=name, arm=arm, **describe_conditions(entry)))
    return pd.concat(parts, ignore_index=True)
