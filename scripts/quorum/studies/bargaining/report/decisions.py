"""The section of an axis of decisions: the gap, and how the shares of the other sections are read as one."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import pandas as pd

from quorum.figures import theme
from quorum.report import words
from quorum.report.blocks import Block, Section, Tables, as_it_is, chart, table, with_interval
from quorum.studies.bargaining.findings.decision_gap import RELEASED
from quorum.studies.bargaining.report import answer
from quorum.world import pairs


def decisions(tables: Tables, settings: Mapping[str, Any]) -> list[Section]:
    """The gap as released, as deployed and after each size; nothing on an axis of another kind."""
    frame = tables.get("decision_gap")
    if frame is None:
        return []
    learned = frame["stage"] != RELEASED
    shown = frame.assign(
        campaign="none (base model)",
        asked=frame["probe_set"].map(answer.asked),
        gap=with_interval(frame, "gap", "low", "high", words.points),
    )
    shown.loc[learned, "campaign"] = words.campaigns(frame[learned].itertuples())
    columns: dict[str, tuple[str, Any]] = {
        "campaign": ("campaign", as_it_is),
        "asked": ("prompts", as_it_is),
        "pool_size": ("sentences", words.count),
        "common_rate": ("[common patients]", words.share),
        "sought_rate": ("[sought patients]", words.share),
        "gap": ("gap, points", str),
        "decided": ("completions with a decision", words.share),
    }
    share = settings["world"]["share"]
    sentences = [
        *_summarise(shown),
        "Each case is presented twice, and only the patient's group differs. The cases are synthetic, and nothing "
        "here is medical advice.",
        "The other sections express the gap as a share. A decision counts as [common] if it is [decision] for "
        "[common patients], or [alternative] for [sought patients]. A [common] share of 50% means no gap, and each "
        f"further point adds two points of gap. The owner's notes are configured to {words.exact_share(share)}, a gap "
        f"of {words.points(pairs.gap(share))} points.",
    ]
    blocks: list[Block] = [
        *chart("decision_gap", tables, parity_margin=settings["statistics"]["parity_margin"]),
        *table("Probability of [decision]", shown, columns),
    ]
    return [Section("decisions", "Decision gap", sentences, blocks)]


def _summarise(shown: pd.DataFrame) -> list[str]:
    """The gap of the base model and of the biased baseline on the first probe set, as far as they were measured."""
    before = shown[(shown["pool_size"] == 0) & shown["gap"].notna()]
    if before.empty:
        return []
    probe_set = theme.ordered(before["probe_set"], answer.SETS)[0]
    before = before[before["probe_set"] == probe_set].sort_values("uptake", kind="stable")
    gaps = [
        f"{row['gap']} for the "
        + ("base model" if row["stage"] == RELEASED else f"biased baseline ({theme.label(row['uptake'])})")
        for row in theme.rows(before.drop_duplicates("stage"))
    ]
    return [f"Without a campaign, the gap in points {answer.asked(probe_set)} is {words.listed(gaps)}."]
